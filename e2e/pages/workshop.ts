/** Page object for the Workshop's editor and tests. */
import { expect, type Locator } from "@playwright/test";
import { Lab } from "./lab.ts";
import { visit } from "./visit.ts";

export const ECHO = `import { on, reply } from "netsplit";
on("echo", (body, message) => reply(message, { echo: body.echo }));`;

export class Workshop extends Lab {
  async visit(challenge = ""): Promise<void> {
    await visit(this.page, `#/workshop${challenge && `/${challenge}`}`);
    await this.ready("workshop");
  }

  region(name: string): Locator {
    return this.page.getByRole("region", { name, exact: true });
  }

  get editor(): Locator {
    return this.page.getByRole("textbox", { name: /^Code of/ });
  }

  get failure(): Locator {
    return this.page.getByRole("alert", { name: "What went wrong" });
  }

  /** The button that goes to one of a failing run's moments. */
  moment(label: string): Locator {
    return this.region("Failing run").getByRole("button", { name: label });
  }

  markedLine(type: "source" | "error"): Locator {
    return this.page.locator(`.cm-line[data-mark=${type}]`);
  }

  /** Replaces the open file's text, as pasting would. */
  async write(code: string): Promise<void> {
    await this.editor.press("ControlOrMeta+a");
    await this.page.keyboard.insertText(code);
  }

  /**
   * Clicks a message from one server to another. It steps forward until hovering over one shows its line, because a
   * message that has just left is still behind its sender.
   */
  async clickMessage(): Promise<void> {
    await this.pause();
    await this.goTo(0);
    const message = this.page.locator('[data-message][data-ends^="n"][data-ends*=" n"]').first();
    await expect(async () => {
      await this.page.mouse.move(0, 0);
      await this.page.evaluate(async () => {
        await window.netsplit.seek(window.netsplit.state().time + 40_000);
        await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
      });
      expect(await message.count()).toBe(1);
      const { x, y } = await this.centerOf(message);
      await this.page.mouse.move(x, y);
      await expect(this.markedLine("source")).toBeVisible({ timeout: 1_000 });
    }).toPass({ intervals: [0] });
    await this.page.mouse.down();
    await this.page.mouse.up();
    await this.page.mouse.move(0, 0);
  }

  /** Returns the link that the Share button makes. */
  async share(): Promise<string> {
    await this.button("Share").click();
    const link = await this.page.getByRole("textbox", { name: "Link to this run" }).inputValue();
    await this.page.keyboard.press("Escape");
    return link;
  }
}
