/** Tests a picture's handles and tokens with a finger. */
import { expect, test } from "@playwright/test";
import { centerOf, swipe } from "./pages/drag.ts";
import type { Point } from "./pages/lab.ts";
import { Reader } from "./pages/reader.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

test("a finger can set a clock", async ({ page }) => {
  await page.goto("./#/clock-skew?scene=1.exercise");
  const thumb = await centerOf(page.locator('[data-setting="clock n2"] circle').first());
  await swipe(page, thumb, { x: thumb.x - 70, y: thumb.y - 30 });
  await expect(new Reader(page).text).toContainText("You set B’s clock 3 s behind.");
});

test("a tap right after a quick drag isn't ignored", async ({ page }) => {
  await page.goto("./#/observability?scene=4.exercise");
  const reader = new Reader(page);
  const thumb = await centerOf(page.locator("#stage [data-setting] circle").first());
  const play = await centerOf(reader.button("Play"));
  const session = await page.context().newCDPSession(page);
  // The timestamps make these a flick and a quick tap, however slow the machine is.
  let timestamp = Date.now() / 1_000;
  const touch = (type: "touchStart" | "touchMove" | "touchEnd", ...touchPoints: Point[]) =>
    session.send("Input.dispatchTouchEvent", { type, touchPoints, timestamp: (timestamp += 0.01) });
  await touch("touchStart", thumb);
  for (const dx of [25, 50, 75, 100]) await touch("touchMove", { ...thumb, x: thumb.x + dx });
  await touch("touchEnd");
  await expect(reader.caption).toContainText(/press Play/i);
  await touch("touchStart", play);
  await touch("touchEnd");
  await expect(reader.caption).not.toContainText(/press Play/i);
});

test("a tap at the edge of a timeline's mark goes to just after its event", async ({ page }) => {
  await page.goto("./#/two-phase-commit?scene=1.exercise");
  const mark = page.getByRole("slider", { name: "Time" }).locator("[data-state]").nth(1);
  await expect(mark).toHaveAttribute("data-state", "upcoming");
  const { x, y } = await centerOf(mark);
  await page.touchscreen.tap(x - 6, y);
  await expect(mark).toHaveAttribute("data-state", "happened");
});

test("a finger can carry a token to a choice", async ({ page }) => {
  const reader = new Reader(page);
  await page.goto("./#/causal-broadcast?scene=4.exercise");
  const token = await centerOf(page.locator("[data-token] rect").first());
  await swipe(page, token, await centerOf(reader.button("Choose Deliver it")));
  await expect(reader.button("Continue")).toBeVisible();
});
