import { expect, test } from "@playwright/test";
import { Lab } from "./pages/lab.ts";

test.describe("the CAP lesson", () => {
  let lab: Lab;
  test.beforeEach(async ({ page }) => {
    lab = new Lab(page);
  });
  test.afterEach(() => {
    expect(lab.consoleErrors).toEqual([]);
  });

  test("it opens already running, with messages in flight @fast", async ({ page }) => {
    await page.goto("./#/cap/lab");
    await lab.ready("cap");
    await expect.poll(async () => (await lab.state()).playing).toBe(true);
    await expect.poll(async () => (await lab.state()).time).toBeGreaterThan(700_000);
    expect((await lab.state()).nodes.map((node) => node.id)).toEqual([
      "n1",
      "n2",
      "n3",
      "n4",
      "n5",
      "c1",
      "c2",
    ]);
    await lab.pause();
    // There might be no message in flight between two operations, so step forward until there is one.
    const message = page.getByRole("button", { name: /^Message m\d+/ }).first();
    await expect(async () => {
      await page.keyboard.press(".");
      await expect(message).toBeAttached({ timeout: 400 });
    }).toPass();
  });

  test("in CP mode, the minority side of a mouse-drawn partition rejects requests and says so @fast", async ({
    page,
  }) => {
    await lab.open("cap");
    await lab.goTo(3);
    await lab.drawPartition(["n1", "n2", "c1"], ["n3", "n4", "n5", "c2"]);
    await expect(lab.link("n1", "n3")).toHaveAccessibleName(/cut/);
    await lab.goTo(15);
    const history = await page.evaluate(() => window.netsplit.history());
    const late = history.filter(
      (operation) => operation.called > 3_000_000 && operation.returned !== null,
    );
    const answered = (client: string, outcome: string) =>
      late.filter((operation) => operation.client === client && operation.outcome === outcome)
        .length;
    expect(answered("c1", "ok")).toBe(0);
    expect(answered("c1", "fail")).toBeGreaterThan(0);
    expect(answered("c2", "ok")).toBeGreaterThan(3);
    expect(
      (await lab.state()).verdicts.find((verdict) => verdict.name === "linearizable")?.verdict,
    ).toBe("holds");
    await lab.openView("Event log");
    await expect(page.getByRole("list", { name: "Events" })).toContainText(/failed|timed out/);
    await lab.button("Heal all").click();
    await expect(lab.link("n1", "n3")).not.toHaveAccessibleName(/cut/);
  });

  test("in AP mode, both sides respond, stale reads are marked, and the replicas converge after the heal @fast", async ({
    page,
  }) => {
    await lab.open("cap");
    await lab.goTo(2);
    await lab.chooseMainSetting("AP");
    await lab.drawPartition(["n1", "n2", "c1"], ["n3", "n4", "n5", "c2"]);
    await lab.goTo(14);
    const history = await page.evaluate(() => window.netsplit.history());
    for (const client of ["c1", "c2"]) {
      const late = history.filter(
        (operation) =>
          operation.client === client &&
          operation.called > 2_500_000 &&
          operation.returned !== null,
      );
      expect(late.length).toBeGreaterThan(5);
      expect(late.every((operation) => operation.outcome === "ok")).toBe(true);
    }
    expect(
      (await lab.state()).verdicts.find((verdict) => verdict.name === "linearizable")?.verdict,
    ).toBe("violated");
    await lab.openView("Event log");
    await expect(page.getByRole("list", { name: "Events" })).toContainText(/stale/);
    await page.evaluate(() => window.netsplit.do("set workload off"));
    await lab.button("Heal all").click();
    await lab.goTo(26);
    expect(
      (await lab.state()).verdicts.find((verdict) => verdict.name === "eventual")?.verdict,
    ).toBe("holds");
  });

  test("the keyboard alone can partition, crash, restart, switch the mode, and heal", async ({
    page,
  }) => {
    await lab.open("cap");
    await lab.goTo(2);
    await page.keyboard.press("p");
    const dialog = page.getByRole("dialog");
    await expect(dialog).toBeVisible();
    // The dialog initially groups the nodes by their position on the canvas. Use the arrow keys to move n3 to the left
    // group and back.
    await dialog
      .getByRole("group", { name: "Group for C" })
      .getByRole("radio", { name: "Group 2" })
      .focus();
    await page.keyboard.press("ArrowLeft");
    await expect(dialog).toContainText("partition n1 n2 n3 c1 | n4 n5 c2");
    await page.keyboard.press("ArrowRight");
    await expect(dialog).toContainText("partition n1 n2 c1 | n3 n4 n5 c2");
    await page.keyboard.press("Enter");
    await expect(lab.link("n1", "n3")).toHaveAccessibleName(/cut/);
    await page.keyboard.press("h");
    await expect(lab.link("n1", "n3")).not.toHaveAccessibleName(/cut/);
    await lab.node("n5").focus();
    await page.keyboard.press("Enter");
    await expect
      .poll(async () => (await lab.state()).nodes.find((node) => node.id === "n5")?.status)
      .toBe("crashed");
    await expect(lab.node("n5")).toHaveAccessibleName(/down/);
    await page.keyboard.press("c");
    await expect
      .poll(async () => (await lab.state()).nodes.find((node) => node.id === "n5")?.status)
      .toBe("up");
    await page.getByRole("radio", { name: "CP" }).focus();
    await page.keyboard.press("ArrowRight");
    await expect(page.getByRole("radio", { name: "AP" })).toBeChecked();
  });

  test("the metrics show CP's latency cost compared to AP, even without faults", async ({
    page,
  }) => {
    await lab.open("cap");
    await lab.goTo(8);
    await lab.chooseMainSetting("AP");
    await lab.goTo(16);
    await lab.openPanel("Checks");
    const terms = page.getByRole("region", { name: "All metrics" }).locator("dt");
    await expect(terms.first()).toBeVisible();
    const metricValues = await terms.evaluateAll((all) =>
      all.map(
        (term) =>
          [
            term.firstChild?.textContent,
            (term.parentElement?.querySelector("dd") ?? term.nextElementSibling)?.textContent,
          ] as const,
      ),
    );
    const value = (name: string) =>
      Number.parseFloat(metricValues.find(([term]) => term === name)?.[1] ?? "NaN");
    expect(value("CP")).toBeGreaterThan(4 * value("AP"));
  });

  test("the user can send reads and writes from the inspector", async ({ page }) => {
    await lab.open("cap");
    await page.evaluate(() => window.netsplit.do("set workload off"));
    await lab.goTo(1);
    await lab.inspect(lab.node("c1"));
    const form = page.getByRole("region", { name: "Inspector" });
    await form
      .getByRole("button", { name: /send|ask|write/i })
      .first()
      .click();
    await lab.goTo(3);
    const history = await page.evaluate(() => window.netsplit.history());
    expect(
      history.some(
        (operation) =>
          operation.client === "c1" && operation.called >= 1_000_000 && operation.outcome === "ok",
      ),
    ).toBe(true);
  });

  test("the inspector sets a link's latency and loss, controls one direction, and pauses a node", async ({
    page,
  }) => {
    await lab.open("cap");
    await lab.goTo(1);
    await lab.moreTools();
    await lab.inspect(lab.link("n1", "n3"));
    const pane = page.getByRole("region", { name: "Inspector" });
    await expect(pane).toContainText("A → C");
    await pane
      .getByLabel(/^Latency/)
      .first()
      .fill("500ms");
    await page.keyboard.press("Enter");
    await expect(page.getByRole("button", { name: /latency A>C 500ms/ }).first()).toBeAttached();
    await lab.goTo(1.5);
    await pane
      .getByLabel(/Loss rate/)
      .first()
      .fill("40%");
    await page.keyboard.press("Enter");
    await expect(page.getByRole("button", { name: /loss A>C 40%/ }).first()).toBeAttached();
    await lab.goTo(2);
    await pane
      .getByRole("button", { name: /^Cut \w+ → / })
      .first()
      .click();
    await expect(lab.link("n1", "n3")).toHaveAccessibleName(/cut from A to C only/);
    await lab.inspect(lab.node("n4"));
    await pane.getByRole("button", { name: "Pause", exact: true }).click();
    await expect(lab.node("n4")).toHaveAccessibleName(/paused/);
    await lab.goTo(3);
    await pane.getByRole("button", { name: "Resume", exact: true }).click();
    await expect(lab.node("n4")).not.toHaveAccessibleName(/paused/);
  });
});
