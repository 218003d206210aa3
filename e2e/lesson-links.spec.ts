/** Tests that a link into a lesson works wherever the learner already is. */
import { expect, test } from "@playwright/test";
import { Reader } from "./pages/reader.ts";

test.use({ reducedMotion: "reduce" });

test("the same link works again after the learner has moved on", async ({ page }) => {
  const reader = new Reader(page);
  const tools = reader.text.getByRole("group", { name: "Tools" });
  await page.goto("./#/raft-reads?scene=1.1");
  await expect(reader.text.getByText("Scene 1 of")).toBeVisible();
  for (let visit = 0; visit < 2; visit++) {
    await reader.goTo("raft-reads", "2.1");
    await expect(reader.text.getByText("Scene 2 of")).toBeVisible();
    await page.evaluate(() => window.netsplit.ready);
    await page.keyboard.press("ArrowLeft");
    await expect(page).toHaveURL(/scene=1\./);
  }
  for (let visit = 0; visit < 2; visit++) {
    await reader.goTo("raft-reads", "4.exercise");
    await page.evaluate(() => window.netsplit.ready);
    await expect(tools).toBeAttached();
    await reader.button("Back to lesson").click();
  }
});
