/** Tests branching a simulation run and comparing two runs side by side. */
import { expect, test, type Page } from "@playwright/test";
import { Lab } from "./pages/lab.ts";

const intervene = (page: Page, script: string) =>
  page.evaluate((line) => window.netsplit.do(line), script);

test.describe("branches", () => {
  test("can be named, switched to, and deleted, and each keeps its own end time", async ({
    page,
  }) => {
    const lab = new Lab(page);
    await lab.open("raft-election");
    await lab.goTo(8);
    const first = (await lab.state()).hash;
    await lab.goTo(4);
    await intervene(page, "crash n1");
    await lab.goTo(8);
    const second = (await lab.state()).hash;
    expect(second).not.toBe(first);

    await lab.moreTools();
    await lab.button("Branches (2)").click();
    const dialog = page.getByRole("dialog", { name: "Branches" });
    const name = dialog.getByRole("textbox", { name: "Branch name: before you crash A" });
    await name.fill("nobody falls");
    await name.press("Enter");
    const named = dialog.getByRole("listitem", { name: "nobody falls" });
    await expect(named).toContainText("played to 8.000 s");
    await named.getByRole("button", { name: "Switch to branch" }).click();
    await expect.poll(async () => (await lab.state()).hash).toBe(first);
    await expect(page.getByRole("list", { name: "Other branches" })).toContainText(
      "after you crash A",
    );

    await lab.button("Branches (2)").click();
    await dialog.getByRole("button", { name: /^Delete branch/ }).click();
    await expect(dialog.getByRole("listitem")).toHaveCount(1);
    await page.keyboard.press("Escape");
    await expect(lab.button("Branches (2)")).toBeHidden();
    expect(lab.consoleErrors).toEqual([]);
  });

  test("can be compared side by side on one clock", async ({ page }) => {
    const lab = new Lab(page);
    await lab.open("raft-election");
    await lab.goTo(8);
    await lab.goTo(4);
    await intervene(page, "crash n1");
    await lab.goTo(7);
    await lab.moreTools();
    await lab.button("Branches (2)").click();
    await page.getByRole("dialog").getByRole("button", { name: "Compare" }).click();
    const left = page.getByRole("region", { name: "this branch" });
    const right = page.getByRole("region", { name: "before you crash A" });
    await expect(left.getByRole("button", { name: "Node A, down" })).toBeAttached();
    await expect(right.getByRole("button", { name: /^Node A, (leader|follower)/ })).toBeAttached();
    // A new intervention, such as this crash, applies only to the current branch of the run.
    await intervene(page, "crash n2");
    await expect(left.getByRole("button", { name: "Node B, down" })).toBeAttached();
    await expect(right.getByRole("button", { name: /^Node B, (leader|follower)/ })).toBeAttached();
    await lab.button("Stop comparing").first().click();
    await expect(right).toBeHidden();
    expect(lab.consoleErrors).toEqual([]);
  });
});

test.describe("two runs of the same script", () => {
  test("comparing CP with AP applies every intervention to both, and the metrics differ @fast", async ({
    page,
  }) => {
    const lab = new Lab(page);
    await lab.open("cap");
    await lab.moreTools();
    await lab.button("Compare two runs").click();
    await page.getByRole("dialog").getByRole("button", { name: "AP", exact: true }).click();
    const [left, right] = [
      page.getByRole("region", { name: "CP", exact: true }),
      page.getByRole("region", { name: "AP", exact: true }),
    ];
    await expect(lab.button("More tools")).toHaveAttribute("aria-expanded", "false");
    await lab.goTo(3);
    await intervene(page, "partition n1 n2 c1 | n3 n4 n5 c2");
    await lab.goTo(9);
    for (const side of [left, right])
      await expect(side.getByRole("button", { name: "Link A to C, cut" })).toBeAttached();
    const table = page.getByRole("region", { name: "Two runs compared" });
    const cells = async (run: string) =>
      await table
        .getByRole("row", { name: new RegExp(`^${run} `) })
        .getByRole("cell")
        .allInnerTexts();
    // In the comparison table, column 3 counts answered requests, column 5 counts rejected requests, and column 7
    // reports violated guarantees.
    await expect
      .poll(async () => Number((await cells("AP"))[3]))
      .toBeGreaterThan(Number((await cells("CP"))[3]));
    await expect.poll(async () => (await cells("AP"))[5]).toBe("0");
    expect(Number((await cells("CP"))[5])).toBeGreaterThan(0);
    expect((await cells("CP"))[7]).toContain("none violated");

    // Undo applies to both runs, and their clocks stay in sync.
    await page.keyboard.press("Control+z");
    for (const side of [left, right])
      await expect(side.getByRole("button", { name: "Link A to C", exact: true })).toBeAttached();
    await lab.button("Stop comparing").last().click();
    await expect(table).toBeHidden();
    expect(lab.consoleErrors).toEqual([]);
  });

  test("the keyboard alone can start and stop comparing Raft with and without pre-vote", async ({
    page,
  }) => {
    const lab = new Lab(page);
    await lab.open("raft-election");
    await lab.goTo(5);
    const { hash } = await lab.state();
    await lab.button("More tools").press("Enter");
    await lab.button("Compare two runs").focus();
    await page.keyboard.press("Enter");
    const choice = page.getByRole("dialog").getByRole("button", { name: "without pre-vote" });
    await choice.focus();
    await page.keyboard.press("Enter");
    const right = page.getByRole("region", { name: "without pre-vote" });
    await expect(right.getByRole("button", { name: /^Node A, / })).toBeAttached();
    // The second run's canvas is read-only, so pressing Enter on one of its nodes only selects that node.
    await right.getByRole("button", { name: /^Node C, / }).focus();
    await page.keyboard.press("Enter");
    await lab.run("Go to Inspector");
    await expect(
      page.getByRole("region", { name: "Inspector" }).getByRole("heading").first(),
    ).toContainText(/C(?![a-z])/);
    expect((await lab.state()).hash).toBe(hash);
    await lab.button("Stop comparing").first().focus();
    await page.keyboard.press("Enter");
    await expect(right).toBeHidden();
  });

  test("a phone shows both runs and Play together, with the table before the explanation", async ({
    page,
  }) => {
    await page.setViewportSize({ width: 360, height: 740 });
    const lab = new Lab(page);
    await lab.open("cap");
    await lab.moreTools();
    await lab.button("Compare two runs").click();
    await page.getByRole("dialog").getByRole("button", { name: "AP", exact: true }).click();
    const region = (name: string) => page.getByRole("region", { name, exact: true });
    for (const part of [region("AP"), region("CP"), lab.button("Play")])
      await expect(part).toBeInViewport({ ratio: 0.99 });
    const table = await lab.centerOf(region("Two runs compared"));
    expect(table.y).toBeLessThan((await lab.centerOf(lab.rightNow)).y);
  });

  test("comparing with a lesson that has different nodes is rejected with a message", async ({
    page,
  }) => {
    const lab = new Lab(page);
    await lab.open("cap");
    await lab.goTo(2);
    await intervene(page, "crash n1; client c2 read x");
    await lab.moreTools();
    await lab.button("Compare two runs").click();
    await page.getByRole("dialog").getByRole("button", { name: "Raft: leader election" }).click();
    await expect(page.getByText(/Couldn’t show the second run: .*c2/)).toBeVisible();
    await expect(page.getByRole("region", { name: "Two runs compared" })).toBeHidden();
  });
});
