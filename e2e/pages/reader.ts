/** Page object for the lesson player. */
import { expect, type Locator, type Page } from "@playwright/test";
import { readLessonFile } from "../../tools/vite/lessons.ts";
import type { PageState } from "../../src/ui/app/page-object.ts";
import type { SceneLesson } from "../../src/sdk/teaching/scenes.ts";
import { createRename } from "../../src/sim/text/rename.ts";

/** Parses a lesson's `lesson.md` and returns its scenes. */
export function scenesOf(lesson: string): SceneLesson {
  const file = `src/lessons/${lesson}/lesson.md`;
  return readLessonFile(file);
}

export class Reader {
  constructor(readonly page: Page) {}

  get caption(): Locator {
    return this.page.locator("main").getByRole("status").last();
  }

  get text(): Locator {
    return this.page.getByRole("complementary", { name: "Explanation" });
  }

  button(name: string): Locator {
    return this.page.getByRole("button", { name });
  }

  async setLevel(name: string): Promise<void> {
    await this.page.getByRole("radio", { name }).check();
  }

  /** Returns a text from `lesson.md` as the page shows it, with display names in place of node IDs. */
  async named(text: string): Promise<string> {
    const names = await this.page.evaluate(() => window.netsplit?.state().names ?? {});
    return createRename(new Map(Object.entries(names)))(text);
  }

  /** Waits for the lesson step (beat) with this caption to finish playing. Returns the simulation's time and hash. */
  async waitForBeat(caption: string): Promise<Pick<PageState, "time" | "hash">> {
    // The names are known only once the run has opened.
    await expect(async () => {
      await expect(this.caption).toHaveText(await this.named(caption), { timeout: 1_000 });
    }).toPass({ timeout: 15_000 });
    await expect(this.caption).toHaveAttribute("aria-busy", "false");
    const { time, hash, playing } = await this.page.evaluate(() => window.netsplit.state());
    expect(playing).toBe(false);
    return { time, hash };
  }

  /** Returns the sorted IDs of the nodes on the canvas. A node that is in two runs is listed once. */
  async nodeIds(): Promise<string[]> {
    const ids = await this.page
      .locator("[data-node]")
      .evaluateAll((all) => all.map((one) => (one as HTMLElement).dataset["node"]!));
    return [...new Set(ids)].toSorted();
  }
}
