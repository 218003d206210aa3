/** Tests the puzzles that are solved inside a beat's picture. */
import { expect, test } from "@playwright/test";
import { SCREENS } from "./pages/legibility.ts";

test("a puzzle keeps the focus between moves, and keeps its solution after a resize", async ({
  page,
}) => {
  const picture = page.locator("#stage [data-illustration]");
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/peer-to-peer?scene=9.4");
  for (const peer of [32, 48, 51]) {
    await picture.getByRole("button", { name: `peer ${peer}` }).press("Space");
    await expect(picture.locator(":focus")).toHaveCount(1);
  }
  await expect(page.getByRole("alert").filter({ hasText: "Solved!" })).toBeAttached();
  await expect(page.getByRole("button", { name: "Replay slowly" })).toBeDisabled();

  await page.setViewportSize(SCREENS.phone);
  await expect(picture).toHaveAttribute("viewBox", "0 0 370 330");
  await expect(picture).toContainText(/Found\s*in\s*3\s*hops/);
});
