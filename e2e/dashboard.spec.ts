/** Tests the observability lab, where the learner studies a dashboard and then picks the faulty service in Settings. */
import { expect, test } from "@playwright/test";
import { Lab } from "./pages/lab.ts";
import { axeViolations } from "./pages/scan.ts";

test("a case is solved from the dashboard, and the next seed begins unsolved", async ({ page }) => {
  const lab = new Lab(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await lab.open("observability");
  await lab.goTo(15.1);
  await lab.openView("Dashboard");
  await lab.openPanel("Settings");
  const dashboard = page.getByRole("tabpanel", { name: "Dashboard" });
  const culprit = page
    .getByRole("region", { name: "Settings" })
    .getByRole("combobox", { name: "Culprit" });
  await expect(dashboard).toContainText("A bad order: trace");
  await culprit.selectOption("db");
  await expect(dashboard).toContainText("No, Database has no bug.");
  await culprit.selectOption("cart");
  await expect(dashboard).toContainText("Right:");
  expect(await axeViolations(page)).toEqual([]);

  await page.getByLabel(/^seed/i).fill("2");
  await page.keyboard.press("Enter");
  await expect(culprit).toHaveValue("unknown");
  await expect(dashboard).not.toContainText("Your answer");
});
