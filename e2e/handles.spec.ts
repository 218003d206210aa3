/** Tests acting directly on a picture: dragging a handle, carrying a token, and typing an answer. */
import { expect, test, type Page } from "@playwright/test";
import { centerOf, dragWithMouse } from "./pages/drag.ts";
import { openUnlocked } from "./pages/final-challenge.ts";
import { Lab } from "./pages/lab.ts";
import { Reader } from "./pages/reader.ts";
import { axeViolations } from "./pages/scan.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

const thumbOf = (page: Page, setting: string) =>
  centerOf(page.locator(`[data-setting="${setting}"] circle`).first());

test("a toy's handle shows each value's outcome during the drag", async ({ page }) => {
  const lab = new Lab(page);
  await page.goto("./#/clock-skew?scene=3.4");
  const top = page.locator("[data-run=top]");
  const slider = page.getByRole("slider", { name: "Clock skew", exact: true });
  await expect(top).toContainText("Lost updates: 1");
  const thumb = await thumbOf(page, "set skew");
  await dragWithMouse(page, thumb, { x: thumb.x - 200, y: thumb.y + 40 });
  await expect(top).toContainText("Lost updates: 0");
  await expect(slider).toHaveAttribute("aria-valuetext", "0 s");

  await page.keyboard.press("Escape");
  await page.mouse.up();
  await expect(slider).toHaveAttribute("aria-valuetext", "1 s");
  await expect(top).toContainText("Lost updates: 1");

  await page.getByRole("slider", { name: "Clock skew, in the picture" }).press("ArrowLeft");
  await expect(slider).toHaveAttribute("aria-valuetext", "990 ms");
  await expect(page).toHaveURL(/scene=3\.4$/);
  expect(await axeViolations(page)).toEqual([]);
  expect(lab.consoleErrors).toEqual([]);
});

test("in an exercise, a drag is one move, which can fail or win", async ({ page }) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  await page.goto("./#/clock-skew?scene=1.exercise");
  const moves = reader.text.getByRole("button", { name: /You set .* clock/ });
  const windAndFinish = async (by: number): Promise<void> => {
    const thumb = await thumbOf(page, "clock n2");
    await dragWithMouse(page, thumb, { x: thumb.x + by, y: thumb.y });
    await expect(moves).toHaveCount(0);
    await page.mouse.up();
    await expect(moves).toHaveCount(1);
    await page.evaluate(() => window.netsplit.seek(6_800_001));
  };
  // Restarting the exercise in the middle of a drag discards that drag.
  const held = await thumbOf(page, "clock n2");
  await dragWithMouse(page, held, { x: held.x + 50, y: held.y });
  await page.keyboard.press("t");
  await page.evaluate(() => window.netsplit.ready);
  await page.mouse.up();
  await page.evaluate(() => window.netsplit.ready);
  await expect(moves).toHaveCount(0);

  await windAndFinish(-25);
  await expect(reader.caption).toContainText("A slow clock is the right idea");
  await reader.button("Rewind").click();
  await expect(moves).toHaveCount(0);
  await windAndFinish(-90);
  await expect(reader.caption).toHaveText("Solved!");
  await expect(page.locator("[data-setting]")).toHaveCount(0);
  expect(lab.consoleErrors).toEqual([]);
});

test("a token makes the choice that it's dropped on, and otherwise goes back", async ({ page }) => {
  const reader = new Reader(page);
  await page.goto("./#/causal-broadcast?scene=4.exercise");
  const token = page.locator("[data-token] rect").first();
  const home = await centerOf(token);
  await dragWithMouse(page, home, { x: home.x - 120, y: home.y + 200 });
  await page.mouse.up();
  await expect.poll(() => centerOf(token)).toEqual(home);
  await expect(reader.caption).toContainText("Drag it");

  await dragWithMouse(page, home, await centerOf(reader.button("Choose Hold it back")));
  await page.mouse.up();
  await expect(reader.caption).toContainText("nothing to wait for");
  await expect.poll(() => centerOf(token)).toEqual(home);
  await dragWithMouse(page, home, await centerOf(reader.button("Choose Deliver it")));
  await page.mouse.up();
  await expect(reader.button("Continue")).toBeVisible();
});

test("a vector of single digits can be typed without pressing Tab", async ({ page }) => {
  await page.goto("./#/vector-clocks?scene=6.exercise");
  await expect(page.getByRole("textbox").first()).toBeFocused();
  await page.keyboard.type("0, 12");
  await expect(page.getByRole("textbox", { name: "Number 3 of 3" })).toHaveValue("2");
});

test("a typed answer plays out as the choice that has its numbers", async ({ page }) => {
  const reader = new Reader(page);
  const choices = page.getByRole("group", { name: "Choices" });
  await page.goto("./#/clock-skew?scene=5.exercise");
  await choices.getByRole("button", { name: "6.1 s" }).click();
  await reader.button("Continue").click();
  const answer = async (...numbers: string[]): Promise<void> => {
    for (const [i, number] of numbers.entries())
      await page.getByRole("textbox", { name: `Number ${i + 1} of 2` }).fill(number);
    await page.keyboard.press("Enter");
  };
  await expect(page.getByRole("textbox").first()).toBeFocused();
  expect(await axeViolations(page)).toEqual([]);

  // The digit keys must not pick a choice that is hidden.
  await reader.text.press("3");
  await answer("6.1", "1");
  await expect(reader.caption).toContainText("That only ties");
  await answer("6.1", "4");
  await expect(reader.caption).toContainText("What’s its stamp?");
  await expect(choices).toContainText("Not quite");
  await answer("1.8", "1");
  await expect(page.locator("[data-violation]")).toBeVisible();
  await reader.button("Try again").click();
  await answer("6,1", "5");
  await expect(reader.button("Continue")).toBeVisible();
});

test("moving a snapshot's cut changes only the picture, with the mouse or the keyboard", async ({
  page,
}) => {
  const lab = new Lab(page);
  await page.goto("./#/global-snapshot?scene=2.3");
  const picture = page.locator("#stage [data-illustration]");
  await expect(picture).toContainText("Inconsistent cut");
  await expect(page.locator("main [role=status][aria-busy=false]")).toBeVisible();
  const { hash } = await lab.state();
  const cut = page.getByRole("slider", { name: "The cut on timeline 2" });
  const from = await centerOf(cut.locator("circle").first());
  await dragWithMouse(page, from, { x: 0, y: from.y });
  await expect(picture).toContainText("✓ Consistent cut");
  await page.keyboard.press("Escape");
  await page.mouse.up();
  await expect(picture).toContainText("Inconsistent cut");
  await cut.press("Home");
  await expect(picture).toContainText("✓ Consistent cut");
  expect((await lab.state()).hash).toBe(hash);
  expect(lab.consoleErrors).toEqual([]);
});

test("a click on a handle's track moves the handle there", async ({ page }) => {
  await openUnlocked(page, "microservices");
  const handle = page.locator('[data-setting="set bulkhead-size"]');
  await expect(handle).toHaveAttribute("aria-valuetext", "No limit");
  const { x, y, height } = (await handle.locator("polyline").boundingBox())!;
  // A canceled drag that ends on the track isn't a click.
  await dragWithMouse(page, await thumbOf(page, "set bulkhead-size"), { x: x + 2, y });
  await page.keyboard.press("Escape");
  await page.mouse.up();
  await expect(handle).toHaveAttribute("aria-valuetext", "No limit");

  await page.mouse.click(x + 2, y + height / 2 + 5);
  await expect(handle).toHaveAttribute("aria-valuetext", "1");
});

test("after a click in the picture, Space plays the run instead of clicking again", async ({
  page,
}) => {
  const lab = new Lab(page);
  await page.goto("./#/session-guarantees?scene=4.exercise");
  await page.locator('#stage [data-subject^="node"][role=button]').first().click();
  await expect(page.locator("#stage :focus")).toHaveCount(0);
  const { time } = await lab.state();
  await page.keyboard.press("Space");
  await expect.poll(async () => (await lab.state()).time).toBeGreaterThan(time);
});
