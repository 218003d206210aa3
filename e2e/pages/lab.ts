/** Page object for the lab. */
import { expect, type Locator, type Page } from "@playwright/test";
import type { PageState } from "../../src/ui/app/page-object.ts";
import { skipPainting } from "./painting.ts";
import { visit } from "./visit.ts";

const SECOND = 1_000_000;

/** A point in client coordinates. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export class Lab {
  /** The console errors, console warnings, and uncaught exceptions that the page has produced. */
  readonly consoleErrors: string[] = [];

  /** @param offline Whether to allow the service worker. Most tests don't need it. */
  constructor(
    readonly page: Page,
    { offline = false }: { readonly offline?: boolean } = {},
  ) {
    void skipPainting(page);
    if (!offline) {
      void page.addInitScript(() => {
        Reflect.deleteProperty(Navigator.prototype, "serviceWorker");
      });
    }
    page.on("console", (message) => {
      if (message.type() === "error" || message.type() === "warning")
        this.consoleErrors.push(message.text());
    });
    page.on("pageerror", (error) => this.consoleErrors.push(error.message));
  }

  /** Opens a lesson's lab and pauses it at time 0, so that the test doesn't depend on the machine's speed. */
  async open(lesson: string): Promise<void> {
    await visit(this.page, `#/${lesson}/lab`);
    await this.ready(lesson);
    await this.pause();
    await this.goTo(0);
  }

  /** Opens a lesson's lab as `open` does, and switches to its illustration. */
  async openPicture(lesson: string): Promise<void> {
    await this.open(lesson);
    await this.button("Show picture").click();
    await expect(this.picture).toHaveCount(1);
  }

  /** The illustration that is shown in place of the canvas. */
  get picture(): Locator {
    return this.page.locator("#stage > * [data-illustration]:visible");
  }

  async statusOf(id: string): Promise<string | undefined> {
    return (await this.state()).nodes.find((node) => node.id === id)?.status;
  }

  async ready(lesson: string): Promise<void> {
    await expect.poll(async () => (await this.state())?.scenario).toBe(lesson);
    await this.page.evaluate(() => window.netsplit.ready);
  }

  /** Returns `window.netsplit.state()`, or undefined if `window.netsplit` doesn't exist yet. */
  async state(): Promise<PageState> {
    return await this.page.evaluate(() => window.netsplit?.state());
  }

  node(id: string): Locator {
    return this.page.locator(`[data-node="${id}"]`);
  }

  link(a: string, b: string): Locator {
    return this.page.locator(`[data-link="${a}-${b}"]`);
  }

  message(id: number): Locator {
    return this.page.locator(`[data-message="${id}"]`);
  }

  /** Returns the IDs of a message's sender and receiver. */
  async endsOf(id: number): Promise<string[]> {
    return ((await this.message(id).getAttribute("data-ends")) ?? "").split(" ");
  }

  /** Returns the sorted IDs of the in-flight messages that the user can drag. */
  async messages(): Promise<number[]> {
    const ids = await this.page
      .locator("[data-message]")
      .evaluateAll((all) => all.map((one) => Number((one as HTMLElement).dataset["message"])));
    return ids.sort((a, b) => a - b);
  }

  button(name: string | RegExp): Locator {
    return this.page.getByRole("button", { name, exact: typeof name === "string" });
  }

  // ── Time ──────────────────────────────────────────────────────────────────────────────────────────────────

  async play(): Promise<void> {
    await this.page
      .getByRole("region", { name: "Playback controls" })
      .getByRole("button", { name: "Play", exact: true })
      .click();
  }

  /**
   * Pauses the run. It first waits for loading to finish, because a run that's still loading would start playing
   * afterward.
   */
  async pause(): Promise<void> {
    await expect(this.page.locator("#stage")).toHaveAttribute("aria-busy", "false");
    if ((await this.state()).playing)
      await this.page
        .getByRole("region", { name: "Playback controls" })
        .getByRole("button", { name: "Pause", exact: true })
        .click();
    await expect.poll(async () => (await this.state()).playing).toBe(false);
  }

  /** Seeks to a time in simulated seconds, as the timeline does. */
  async goTo(seconds: number): Promise<void> {
    await this.page.evaluate(
      (micros) => window.netsplit.seek(micros),
      Math.round(seconds * SECOND),
    );
    await expect.poll(async () => (await this.state()).time).toBe(Math.round(seconds * SECOND));
  }

  /** Drags the playhead to a fraction of the timeline's width. */
  async scrubTo(fraction: number): Promise<void> {
    const box = await boxOf(this.page.getByRole("slider", { name: "Time" }));
    await this.page.mouse.move(box.x + box.width * 0.9, box.y + box.height / 2);
    await this.page.mouse.down();
    await this.page.mouse.move(box.x + box.width * 0.6, box.y + box.height / 2, { steps: 4 });
    await this.page.mouse.move(box.x + box.width * fraction, box.y + box.height / 2, { steps: 4 });
    await this.page.mouse.up();
  }

  // ── Canvas interactions ───────────────────────────────────────────────────────────────────────────────────

  /** Partitions the network by dragging a vertical line across the canvas, between two groups of nodes. */
  async drawPartition(left: readonly string[], right: readonly string[]): Promise<void> {
    const stage = await boxOf(this.canvas);
    const boxes = (ids: readonly string[]) => Promise.all(ids.map((id) => boxOf(this.node(id))));
    const x =
      (Math.max(...(await boxes(left)).map((box) => box.x + box.width)) +
        Math.min(...(await boxes(right)).map((box) => box.x))) /
      2;
    // Start the drag at the bottom, because the control for the lab's main setting may cover the canvas's top edge.
    await this.page.mouse.move(x, stage.y + stage.height - 8);
    await this.page.mouse.down();
    await this.page.mouse.move(x, stage.y + 8, { steps: 12 });
    await this.page.mouse.up();
  }

  /** Returns the center of an element on the canvas, in client coordinates. */
  async centerOf(locator: Locator): Promise<Point> {
    const box = await boxOf(locator);
    return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  }

  /**
   * Returns a point `forward` pixels ahead of a message and `right` pixels to its right. Both offsets are relative to
   * the message's direction of travel, and can be negative.
   */
  async pointNearMessage(id: number, forward: number, right: number): Promise<Point> {
    const [from = "", to = ""] = await this.endsOf(id);
    const [a, b] = [await this.centerOf(this.node(from)), await this.centerOf(this.node(to))];
    const here = await this.centerOf(this.message(id));
    const length = Math.hypot(b.x - a.x, b.y - a.y);
    const [dx, dy] = [(b.x - a.x) / length, (b.y - a.y) / length];
    return { x: here.x + dx * forward - dy * right, y: here.y + dy * forward + dx * right };
  }

  /** Returns the point on a message's link that is `pixels` pixels before the receiving node. */
  async pointBeforeReceiver(id: number, pixels: number): Promise<Point> {
    const [, to = ""] = await this.endsOf(id);
    const here = await this.centerOf(this.message(id));
    const { x, y, width, height } = await boxOf(this.node(to));
    const middle = { x: x + width / 2, y: y + height / 2 };
    const distance = Math.hypot(middle.x - here.x, middle.y - here.y) - width / 2;
    return await this.pointNearMessage(id, distance - pixels, 0);
  }

  /** Drags a message to a point and releases it. Returns the action that the canvas previewed just before the release. */
  async drag(id: number, to: Point, key?: "Alt" | "Control"): Promise<string> {
    const { mouse, keyboard } = this.page;
    const from = await this.centerOf(this.message(id));
    await mouse.move(from.x, from.y);
    await mouse.down();
    await mouse.move((from.x + to.x) / 2, (from.y + to.y) / 2, { steps: 3 });
    await mouse.move(to.x, to.y, { steps: 3 });
    if (key) await keyboard.down(key);
    const intent = await this.canvas.getAttribute("data-hand");
    await mouse.up();
    if (key) await keyboard.up(key);
    return intent ?? "";
  }

  get canvas(): Locator {
    return this.page.getByRole("group", { name: "Canvas", exact: true });
  }

  /** Returns a message's arrival time in simulated seconds, as shown in the inspector. */
  async arrivalOf(id: number): Promise<number> {
    await this.message(id).focus();
    await this.page.keyboard.press("Enter");
    const pane = this.page.getByRole("region", { name: "Inspector" });
    await expect(pane).toContainText(`m${id}`);
    const arrivalText = await pane
      .locator("dl > div", { hasText: "arrives" })
      .locator("dd")
      .textContent();
    return Number.parseFloat(arrivalText ?? "");
  }

  /** Returns the script that reproduces the run up to the current time, as shown in the share dialog. */
  async script(): Promise<string> {
    await this.button("Share").click();
    const dialog = this.page.getByRole("dialog");
    const text = await dialog.locator("pre").first().textContent();
    await this.page.keyboard.press("Escape");
    await expect(dialog).toBeHidden();
    return text ?? "";
  }

  /** Opens the inspector on a node, link, or message through its context menu. */
  async inspect(target: Locator): Promise<void> {
    await target.focus();
    await this.page.keyboard.press("ContextMenu");
    await this.page.getByRole("menuitem", { name: "Inspect" }).press("Enter");
    await expect(this.page.getByRole("region", { name: "Inspector" })).toBeVisible();
  }

  /** Chooses a value for the lab's main setting, which is the control shown on top of the canvas. */
  async chooseMainSetting(value: string): Promise<void> {
    const radio = this.page.locator("[data-main-setting]").getByRole("radio", { name: value });
    await radio.check();
    await expect(radio).toBeChecked();
  }

  /** Opens “More tools” unless it's open already. */
  async moreTools(): Promise<void> {
    const button = this.button("More tools");
    if ((await button.getAttribute("aria-expanded")) === "false") await button.click();
    await expect(this.page.getByRole("region", { name: "Tools", exact: true })).toBeVisible();
  }

  /**
   * Opens a panel under “More tools,” such as Faults or Settings. On a phone, the panel opens as a sheet (a dialog).
   */
  async openPanel(name: string): Promise<void> {
    await this.moreTools();
    const tools = this.page.getByRole("region", { name: "Tools", exact: true });
    await this.tab(name)
      .or(tools.getByRole("button", { name, exact: true }))
      .first()
      .click();
  }

  /** Opens a view of the run, such as the event log, by clicking its tab under “More tools.” */
  async openView(name: string): Promise<void> {
    await this.moreTools();
    const sheet = this.button(/^(Panels|Dashboard)$/);
    await expect(sheet.or(this.tab(name))).toBeVisible();
    if (await sheet.isVisible()) await sheet.click();
    await this.tab(name).click();
  }

  get rightNow(): Locator {
    return this.page.getByRole("region", { name: "Right now" });
  }

  get metrics(): Locator {
    return this.page.getByLabel("Headline metrics");
  }

  /** Runs a script command, such as `crash n2`, by typing it into the command palette. */
  async run(line: string): Promise<void> {
    await this.page.keyboard.press("Control+k");
    const field = this.page.getByRole("dialog").getByRole("combobox");
    await field.fill(line);
    await this.page.keyboard.press("Enter");
    await expect(field).toBeHidden();
  }

  tab(name: string): Locator {
    return this.page.getByRole("tab", { name: new RegExp(`^${name}`) });
  }

  get caption(): Locator {
    return this.page.getByRole("region", { name: "What happens" });
  }

  // ── Files and sharing ─────────────────────────────────────────────────────────────────────────────────────

  /** Drops a file on the page. */
  async drop(name: string, content: string): Promise<void> {
    await this.dropAll({ [name]: content });
  }

  /** Drops several files together. `files` maps each name to its content. */
  async dropAll(files: Record<string, string>, target = this.page.locator("body")): Promise<void> {
    await target.evaluate((element, entries) => {
      const dataTransfer = new DataTransfer();
      for (const [name, text] of entries) dataTransfer.items.add(new File([text], name));
      for (const kind of ["dragenter", "dragover", "drop"])
        element.dispatchEvent(
          new DragEvent(kind, { dataTransfer, bubbles: true, cancelable: true }),
        );
    }, Object.entries(files));
  }

  /** The toast message shown over the canvas. */
  get toast(): Locator {
    return this.page.locator("#stage").getByRole("status").last();
  }

  /** Clicks “Share” and returns the link from the dialog. It doesn't read the clipboard, which parallel tests share. */
  async copyLink(): Promise<string> {
    await this.page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await this.button("Share").click();
    await expect(this.page.getByText(/^Copied\. The link opens/)).toBeVisible();
    return await this.page.getByRole("textbox", { name: "Link to this run" }).inputValue();
  }
}

async function boxOf(
  locator: Locator,
): Promise<{ x: number; y: number; width: number; height: number }> {
  const box = await locator.boundingBox();
  if (!box) throw new Error(`${String(locator)} is not on the page`);
  return box;
}
