/** Tests the Sandbox's challenges. */
import { expect, test } from "@playwright/test";
import { SandboxEditor } from "./pages/sandbox-editor.ts";
import { axeViolations } from "./pages/scan.ts";

/** Grading competes with other tests for the CPU. */
const LONG_TIMEOUT = { timeout: 60_000 };

test("a visitor fails the payments challenge, replays the loss, and then solves it", async ({
  page,
}) => {
  test.slow();
  const sandbox = new SandboxEditor(page);
  const pane = page.getByRole("region", { name: "Challenge" });
  const status = pane.getByRole("status");
  const goal = (text: string) =>
    pane.getByRole("list", { name: "Goals" }).getByRole("listitem").filter({ hasText: text });
  const choose = (name: string, label: string) =>
    sandbox.details.getByRole("combobox", { name }).selectOption({ label });
  const select = (part: string) =>
    page.getByRole("button", { name: new RegExp(`^${part}`) }).press("Enter");
  const statusOf = async (node: string) =>
    (await sandbox.state()).nodes.find(({ id }) => id === node)?.status;

  await sandbox.visit();
  await sandbox.button("Challenges").click();
  await page.getByRole("link", { name: /^Payments/ }).click();
  await expect(goal("Budget")).toContainText("Your design costs $13 per hour");
  await sandbox.button("Show a hint").click();
  await expect(pane.getByRole("list", { name: "Hints" }).getByRole("listitem")).toHaveCount(1);

  await sandbox.button("Test my design").click();
  await expect(status).toContainText("met 2 of 4 goals", LONG_TIMEOUT);
  await expect(goal("charged twice")).toContainText(/Missed.*\d+ duplicates/);
  await expect(pane.getByRole("link", { name: /^Lesson:/ })).toHaveAttribute(
    "href",
    "#/exactly-once",
  );
  await expect(pane).toContainText("Bank charged the same request a second time.");
  await goal("order is lost").getByRole("button", { name: "replay it" }).click();
  await expect.poll(() => statusOf("db.1"), LONG_TIMEOUT).toBe("crashed");
  await expect(status).toContainText("met 2 of 4 goals");

  await select("Node Customers");
  await expect(
    sandbox.details.getByRole("img", { name: "Locked by the challenge" }).first(),
  ).toBeVisible();
  await expect(sandbox.field("Traffic")).toHaveCount(0);
  await select("Wire from Customers to Balancer");
  await choose("Idempotency key", "On");
  // The edit leaves the graded run, so its faults are gone.
  await expect.poll(() => statusOf("db.1")).toBe("up");
  await expect(sandbox.metric("goodput")).toHaveText(/^\d{3}\/s$/);
  await select("Wire from Checkout to Bank");
  await choose("Idempotency key", "On");
  await select("Node Orders 1");
  await choose("Replication", "Semi-synchronous");
  await sandbox.type("Replicas", "2");
  await expect.poll(() => sandbox.nodeIds()).toContain("db.3");
  await sandbox.details.getByRole("button", { name: /^Close/ }).click();

  await expect(status).toContainText("out of date");
  await sandbox.button("Test my design").evaluate((button) => button.scrollIntoView());
  await sandbox.button("Test my design").click();
  await expect(status).toContainText("Solved!", LONG_TIMEOUT);
  await expect(goal("charged twice")).toBeInViewport();
  expect(await axeViolations(page)).toEqual([]);

  await pane.getByRole("link", { name: "Next challenge: News feed" }).click();
  await expect(pane.getByRole("heading", { level: 2 })).toContainText("feed");
  await page.evaluate(() => window.netsplit.do("unwire api db"));
  await expect(status).toContainText("must go through Feed, then Posts");
  await expect(sandbox.button("Test my design")).toBeDisabled();

  await page.reload();
  await sandbox.button("Challenges").click();
  await expect(page.getByRole("link", { name: /^Payments/ })).toContainText("Solved");
  expect(sandbox.consoleErrors).toEqual([]);
});
