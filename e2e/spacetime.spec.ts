import { expect, test } from "@playwright/test";
import { readFile } from "node:fs/promises";
import { Lab } from "./pages/lab.ts";
import { whilePainting } from "./pages/painting.ts";
import { SpacetimeView } from "./pages/spacetime.ts";
import { axeViolations } from "./pages/scan.ts";

/** Injects a crash, a partition, and a heal. The seed is fixed, so every test gets the same run. */
async function faults(lab: Lab): Promise<void> {
  await lab.goTo(4);
  await lab.page.evaluate(() => window.netsplit.do("crash n1"));
  await lab.goTo(5);
  await lab.page.evaluate(() => window.netsplit.do("restart n1"));
  await lab.goTo(5.5);
  await lab.page.evaluate(() => window.netsplit.do("partition n1 n2 | n3 n4 n5"));
  await lab.goTo(8);
  await lab.page.evaluate(() => window.netsplit.do("heal"));
  await lab.goTo(9);
}

test.describe("the space-time diagram", () => {
  let lab: Lab;
  let view: SpacetimeView;
  test.beforeEach(async ({ page }) => {
    lab = new Lab(page);
    view = new SpacetimeView(lab);
    await lab.open("raft-election");
  });
  test.afterEach(() => {
    expect(lab.consoleErrors).toEqual([]);
  });

  test("shows the run: states as bands, messages as lines, losses where they happened", async ({
    page,
  }) => {
    await lab.goTo(2);
    await view.open();
    expect((await view.viewport()).lost).toBe(0);
    const bands = (await view.viewport()).bands;
    expect(bands).toBeGreaterThanOrEqual(6);
    await faults(lab);
    await expect.poll(async () => (await view.viewport()).lost).toBeGreaterThan(3);
    const sight = await view.viewport();
    expect(sight.messages).toBeGreaterThan(40);
    await view.tool("Zoom to fit").click();
    await expect.poll(async () => (await view.viewport()).bands).toBeGreaterThan(bands);
    await view.tool("Follow").click();
    await page.evaluate(() => window.netsplit.do("hold all"));
    await lab.goTo(10);
    await expect.poll(async () => (await view.viewport()).held).toBeGreaterThan(0);
    // Rewinding and then crashing a node starts a new branch of the run, so the old branch's messages should disappear.
    await lab.goTo(3);
    await page.evaluate(() => window.netsplit.do("crash n2"));
    await expect.poll(async () => (await view.viewport()).held).toBe(0);
  });

  test("shares its playhead with the playback bar, so dragging either one moves both", async ({
    page,
  }) => {
    await lab.goTo(6);
    await view.open();
    const from = await view.playheadHandleAt(6);
    const to = await view.playheadHandleAt(2.5);
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move((from.x + to.x) / 2, from.y, { steps: 4 });
    await page.mouse.move(to.x, from.y, { steps: 4 });
    await page.mouse.up();
    const near = (seconds: number) => async () =>
      Math.abs((await lab.state()).time / 1_000_000 - seconds);
    await expect.poll(near(2.5)).toBeLessThan(0.02);
    await lab.goTo(4);
    await expect(view.playhead).toHaveAttribute("aria-valuenow", "4000");
    await view.playhead.focus();
    await page.keyboard.press("ArrowRight");
    await expect.poll(near(4.1)).toBeLessThan(0.001);
    await page.keyboard.press("Home");
    await expect.poll(async () => (await lab.state()).time).toBe(0);
  });

  test("pans by dragging and zooms with the wheel or buttons, without affecting the run", async ({
    page,
  }) => {
    await lab.goTo(12);
    await view.open();
    const { hash } = await lab.state();
    const before = await view.viewport();
    const body = await view.pointAt(before.from / 1_000_000 + 2, "D");
    await page.mouse.move(body.x, body.y + 13);
    await page.mouse.down();
    await page.mouse.move(body.x + 150, body.y + 13, { steps: 5 });
    await page.mouse.up();
    await expect.poll(async () => (await view.viewport()).from).toBeLessThan(before.from);
    await expect(view.tool("Follow")).toHaveAttribute("aria-pressed", "false");
    await page.mouse.wheel(0, 200);
    await expect.poll(async () => (await view.viewport()).span).toBeGreaterThan(before.span);
    const wide = (await view.viewport()).span;
    await view.tool("Zoom in").click();
    await expect.poll(async () => (await view.viewport()).span).toBeLessThan(wide);
    await view.tool("Zoom to fit").click();
    await expect.poll(async () => (await view.viewport()).from).toBe(0);
    const all = (await view.viewport()).span;
    expect(all).toBeGreaterThanOrEqual(12_000_000);
    await view.line("A").focus();
    await page.keyboard.press("+");
    await expect.poll(async () => (await view.viewport()).span).toBeLessThan(all);
    const { from } = await view.viewport();
    await page.keyboard.press("Shift+ArrowLeft");
    await expect.poll(async () => (await view.viewport()).from).toBeLessThan(from);
    await page.keyboard.press("0");
    await expect.poll(async () => (await view.viewport()).span).toBe(all);
    expect((await lab.state()).hash).toBe(hash);
    expect((await lab.state()).time).toBe(12_000_000);
  });

  test("keeps the playhead in view", async () => {
    await lab.goTo(1);
    await view.open();
    const { from } = await view.viewport();
    await lab.goTo(20);
    await expect.poll(async () => (await view.viewport()).from).toBeGreaterThan(from);
    const { time } = await lab.state();
    const sight = await view.viewport();
    expect(time).toBeGreaterThanOrEqual(sight.from);
    expect(time).toBeLessThanOrEqual(sight.from + sight.span);
    await lab.goTo(2);
    await expect.poll(async () => (await view.viewport()).from).toBeLessThanOrEqual(2_000_000);
  });

  test("highlights and describes an event's causal cone: what happened before, after, and concurrently", async ({
    page,
  }) => {
    await faults(lab);
    await view.open();
    await view.enter();
    for (let i = 0; i < 12; i++) await page.keyboard.press("ArrowLeft");
    const name = (await view.event.getAttribute("aria-label"))!;
    expect(name).toMatch(/^([A-E]|Alice), .+, at \d+\.\d{3} s$/);
    const id = Number(await view.event.getAttribute("data-event"));
    await page.keyboard.press("Enter");
    await expect(view.eventDescription).toHaveText(
      /: \d+ events? happened before, .+ happened after, .+ concurrent\.$/,
    );
    // The event that is selected in the diagram is also selected in the event log.
    await lab.tab("Event log").click();
    await expect(page.locator('[data-selected="true"]')).toBeVisible();
    await lab.tab("Space").click();
    await expect(view.eventDescription).toContainText("happened before");
    // Clicking the event's position in the diagram selects the same event.
    await page.keyboard.press("Escape");
    await expect(view.eventDescription).toContainText("Select an event");
    await view.enter();
    expect(Number(await view.event.getAttribute("data-event"))).toBe(id);
    for (let i = 0; i < 3; i++) await page.keyboard.press("ArrowLeft");
    const at = (await view.event.boundingBox())!;
    const chosen = (await view.event.getAttribute("aria-label"))!;
    await page.mouse.click(at.x + at.width / 2, at.y + at.height / 2);
    await expect(view.eventDescription).toContainText("happened before");
    const node = chosen.split(",")[0]!;
    await expect(view.eventDescription).toContainText(node);
  });

  test("supports keyboard navigation along a timeline, between timelines, to a cause, and to an event's time", async ({
    page,
  }) => {
    await faults(lab);
    await view.open();
    await view.enter();
    const name = async () => (await view.event.getAttribute("aria-label"))!;
    const here = await name();
    await page.keyboard.press("ArrowLeft");
    expect((await name()).slice(0, 2)).toBe(here.slice(0, 2));
    const back = await name();
    await page.keyboard.press("ArrowRight");
    expect(await name()).not.toBe(back);
    await page.keyboard.press("Home");
    const first = await name();
    await page.keyboard.press("ArrowLeft");
    expect(await name()).toBe(first);
    await page.keyboard.press("End");
    const line = (await name()).slice(0, 2);
    await page.keyboard.press(line === "A," ? "ArrowDown" : "ArrowUp");
    expect((await name()).slice(0, 2)).not.toBe(line);
    await page.keyboard.press("Enter");
    await view.tool("Jump to event").click();
    const { time } = await lab.state();
    await expect(page.getByRole("status").filter({ hasText: "happened before" })).toBeVisible();
    expect(time).toBeLessThanOrEqual(9_000_000);
    await view.event.focus();
    await page.keyboard.press("w");
    await expect(lab.tab("Event log")).toHaveAttribute("aria-selected", "true");
    await expect(page.getByText("this is where the chain starts")).toBeVisible();
  });

  test("hovering over an item in one view highlights it in the others", async ({ page }) => {
    await faults(lab);
    await view.open();
    const stage = lab.canvas.locator("canvas");
    const drawn = async () => Number(await stage.getAttribute("data-draws"));
    const before = await drawn();
    await view.line("C").hover();
    await expect.poll(drawn).toBeGreaterThan(before);
    await lab.node("n2").hover();
    await expect(view.line("B")).toHaveAttribute("data-pointed", "");
    await expect(view.line("C")).not.toHaveAttribute("data-pointed");
    await lab.tab("Event log").click();
    await lab.node("n2").hover();
    await expect(page.locator('[data-pointed="true"]').first()).toContainText(/B(?![a-z])/);
    await expect(page.locator('[data-pointed="true"]').filter({ hasText: /^C\b/ })).toHaveCount(0);
  });

  test("can be saved as a standalone image", async ({ page }) => {
    await faults(lab);
    await view.open();
    const download = page.waitForEvent("download");
    await view.tool("Export SVG").click();
    const file = await download;
    expect(file.suggestedFilename()).toMatch(/^raft-election-1-at-9s\.space-time\.svg$/);
    const text = await readFile(await file.path(), "utf8");
    const found = await page.evaluate((svg) => {
      const parsed = new DOMParser().parseFromString(svg, "image/svg+xml");
      const words = [...parsed.querySelectorAll("text")].map((item) => item.textContent);
      return {
        error: parsed.querySelector("parsererror")?.textContent ?? null,
        paths: parsed.querySelectorAll("path").length,
        words,
        foreign: svg.includes("var(--") || svg.includes("light-dark("),
      };
    }, text);
    expect(found.error).toBeNull();
    expect(found.foreign).toBe(false);
    expect(found.paths).toBeGreaterThan(20);
    for (const word of ["A", "E", "Alice", "leader", "down"]) expect(found.words).toContain(word);
  });
});

for (const lesson of ["cap", "raft-election"]) {
  test(`${lesson}: a fixed run matches the approved screenshot`, async ({ page }) => {
    await page.emulateMedia({ colorScheme: "dark", reducedMotion: "reduce" });
    const lab = new Lab(page);
    const view = new SpacetimeView(lab);
    await lab.open(lesson);
    await faults(lab);
    await view.open();
    await page.evaluate(() => document.fonts.ready);
    await whilePainting(page, () =>
      expect(view.diagram).toHaveScreenshot(`spacetime-${lesson}.png`),
    );
  });
}

test("a highlighted causal cone has no accessibility violations", async ({ page }) => {
  const lab = new Lab(page);
  const view = new SpacetimeView(lab);
  await lab.open("raft-election");
  await lab.goTo(4);
  await view.open();
  await view.enter();
  await page.keyboard.press("Enter");
  await expect(view.eventDescription).toContainText("happened before");
  const within = 'section[aria-label="Other views of the run"]';
  expect(await axeViolations(page, { within })).toEqual([]);
});
