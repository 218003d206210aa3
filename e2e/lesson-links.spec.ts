/** Tests that a link into a lesson works wherever the learner already is. */
import { expect, test } from "@playwright/test";
import { Reader, scenesOf } from "./pages/reader.ts";

test.use({ reducedMotion: "reduce" });

test("the same link works again after the learner has moved on", async ({ page }) => {
  const reader = new Reader(page);
  const tools = reader.text.getByRole("group", { name: "Tools" });
  const [first, second] = scenesOf("cap").scenes[0]!.parts.filter((part) => part.type === "beat");
  await page.goto("./#/cap?scene=1.1");
  await reader.waitForBeat(first!.caption);
  // Both beats are in the same run, so moving between them doesn't render the router.
  await page.keyboard.press("Space");
  await reader.waitForBeat(second!.caption);
  await reader.goTo("cap", "1.1");
  await reader.waitForBeat(first!.caption);
  for (let visit = 0; visit < 2; visit++) {
    await reader.goTo("raft-reads", "4.exercise");
    await page.evaluate(() => window.netsplit.ready);
    await expect(tools).toBeAttached();
    await reader.button("Back to lesson").click();
  }
});
