/** Tests a picture's handles and tokens with a finger. */
import { expect, test } from "@playwright/test";
import { centerOf, swipe } from "./pages/drag.ts";
import { Reader } from "./pages/reader.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

test("a finger can set a clock", async ({ page }) => {
  await page.goto("./#/clock-skew?scene=1.exercise");
  const thumb = await centerOf(page.locator('[data-setting="clock n2"] circle').first());
  await swipe(page, thumb, { x: thumb.x - 70, y: thumb.y - 30 });
  await expect(new Reader(page).text).toContainText("B’s clock is now 3.0 s behind.");
});

test("a finger can carry a token to a choice", async ({ page }) => {
  const reader = new Reader(page);
  await page.goto("./#/causal-broadcast?scene=4.exercise");
  const token = await centerOf(page.locator("[data-token] rect").first());
  await swipe(page, token, await centerOf(reader.button("Choose Deliver it")));
  await expect(reader.button("Continue")).toBeVisible();
});
