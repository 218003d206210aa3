import { expect, test } from "@playwright/test";
import { Lab } from "./pages/lab.ts";
import { SearchPanel } from "./pages/search.ts";

test("on a phone, the user can turn off a rule and watch the counterexample", async ({ page }) => {
  const lab = new Lab(page);
  const search = new SearchPanel(lab);
  await lab.open("raft-election");
  await lab.button("More tools").tap();
  await lab.button("Settings").tap();
  await page.getByRole("button", { name: "See what breaks: one vote per term" }).tap();
  await search.searchButton.tap();
  await expect(search.found).toBeVisible({ timeout: 90_000 });
  const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  expect(wide).toBeLessThanOrEqual(0);
  const last = search.found.getByRole("listitem").last().getByRole("button");
  expect((await last.boundingBox())?.height).toBeGreaterThanOrEqual(44);
  await last.tap();
  // The search panel, which covers the canvas on a phone, closes so that the canvas is visible.
  await expect(page.getByRole("dialog")).toBeHidden();
  await expect(page.getByRole("region", { name: "What happens" })).toContainText(
    "Guarantee violated",
  );
  // One tap reopens the counterexample's steps.
  await lab.button("Counterexamples").tap();
  await expect(last).toHaveAttribute("aria-current", "step");
});
