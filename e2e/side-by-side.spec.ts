/** Tests links in lesson text that open two runs side by side. */
import { expect, test } from "@playwright/test";
import { Lab } from "./pages/lab.ts";

test("one click compares two-phase and three-phase commit under the same partition", async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/three-phase-commit?scene=6.3");
  await page.getByRole("link", { name: "Watch both side by side" }).click();
  const table = page.getByRole("region", { name: "Two runs compared" });
  await expect(table).toBeVisible();
  await new Lab(page).goTo(3.2);
  await expect(table.getByRole("row", { name: /^Two phases/ })).toContainText("none violated");
  await expect(table.getByRole("row", { name: /^Three phases/ })).toContainText(
    "violated, but not guaranteed: ",
  );
});

test("both runs play at the lab's speed, not the beat's", async ({ page }) => {
  await page.goto("./#/three-phase-commit?scene=6.3");
  await page.waitForFunction(() => "netsplit" in window && window.netsplit.state().playing);
  await page.getByRole("link", { name: "Watch both side by side" }).click();
  await expect(page.getByRole("combobox", { name: "Speed" })).toHaveValue("0.5");
});
