/**
 * Tests settings and scenarios that restart the run: the number of servers, their initial logs, and the Raft paper's
 * figures.
 */
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { expect, test, type Page } from "@playwright/test";
import { Lab } from "./pages/lab.ts";
import { axeViolations, PANELS } from "./pages/scan.ts";

const intervene = (page: Page, script: string) =>
  page.evaluate((line) => window.netsplit.do(line), script);

test.describe("start-time settings", () => {
  let lab: Lab;
  test.beforeEach(async ({ page }) => {
    lab = new Lab(page);
    await lab.open("raft-replication");
  });
  test.afterEach(() => {
    expect(lab.consoleErrors).toEqual([]);
  });

  const ids = async () => (await lab.state()).nodes.map(({ id }) => id).join(" ");

  test("changing the number of servers restarts the run, and going back restores the previous one", async ({
    page,
  }) => {
    await lab.goTo(4);
    await intervene(page, "crash n5");
    await lab.inspect(lab.node("n5"));
    await lab.goTo(5);
    const { hash } = await lab.state();
    await lab.openPanel("Settings");
    const settings = page.getByRole("region", { name: "Settings" });
    const servers = settings.getByRole("textbox", { name: "Servers" });
    await expect(settings).toContainText("Changing it starts a new run with the same seed.");
    await expect(settings.getByRole("img", { name: "Starts a new run" })).toHaveCount(3);
    expect(await axeViolations(page, { within: PANELS })).toEqual([]);
    await servers.fill("3");
    await servers.press("Enter");
    await expect(lab.toast).toContainText("Started a new run (Servers: 3). Undo takes you back.");
    await expect.poll(ids).toBe("n1 n2 n3 c1 c2");
    await expect(lab.node("n5")).toHaveCount(0);
    await expect(lab.node("n3")).toBeVisible();
    await expect(page.locator('[data-link="n3-n5"]')).toHaveCount(0);
    await lab.pause();
    await lab.goTo(0);
    expect(await lab.script()).toContain("set servers 3");

    await page.goBack();
    await expect.poll(ids).toBe("n1 n2 n3 n4 n5 c1 c2");
    await expect.poll(async () => (await lab.state()).hash).toBe(hash);
    await expect(lab.node("n5")).toHaveAccessibleName(/down/);
    await page.goForward();
    await expect.poll(ids).toBe("n1 n2 n3 c1 c2");
    await page.reload();
    await lab.ready("raft-replication");
    expect(await ids()).toBe("n1 n2 n3 c1 c2");
  });

  test("Figure 7 opens from the scenario list, and its link works in another page and in the CLI", async ({
    page,
    browser,
  }) => {
    await lab.openPanel("Faults");
    const setUps = page.getByRole("region", { name: "Scenarios" });
    await expect(setUps).toContainText("restarts the simulation");
    expect(await axeViolations(page, { within: PANELS })).toEqual([]);
    await setUps.getByRole("button", { name: /Figure 7/ }).click();
    await expect.poll(ids).toBe("n1 n2 n3 n4 n5 n6 n7 c1 c2");
    await expect(lab.toast).toContainText("Started a new run (Figure 7).");
    await lab.pause();
    await lab.goTo(12);
    await intervene(page, "crash n7");
    await lab.goTo(13);
    const { hash } = await lab.state();
    const address = await lab.copyLink();
    const context = await browser.newContext();
    const fresh = new Lab(await context.newPage());
    await fresh.page.goto(address.replace("?run=", "?embed=1&run="));
    await fresh.ready("raft-replication");
    await expect.poll(async () => (await fresh.state()).hash).toBe(hash);
    await expect(fresh.node("n7")).toHaveAccessibleName(/down/);
    expect(fresh.consoleErrors).toEqual([]);
    await context.close();
    const root = fileURLToPath(new URL("..", import.meta.url));
    const words = ["tools/scripts/netsplit.mjs", "replay", address, "--json"];
    const replayed = execFileSync("node", words, { cwd: root, encoding: "utf8" });
    expect(JSON.parse(replayed)).toMatchObject({ hash, hashMatches: true });
  });

  test("a single key or a link in the text opens a figure", async ({ page }) => {
    await page.keyboard.press("7");
    await expect.poll(ids).toContain("n7");
    await lab.pause();
    await page.getByRole("radio", { name: "Expert" }).check();
    await page.getByRole("article").getByRole("link", { name: "Figure 8", exact: true }).click();
    await expect.poll(ids).toBe("n1 n2 n3 n4 n5 c1 c2");
    await lab.pause();
    await lab.goTo(0);
    expect(await lab.script()).toContain("set start figure-8");
  });

  test("a script line can change one too, but is rejected with a message if it's timed mid-run", async ({
    page,
  }) => {
    await lab.run("set servers 3");
    await expect.poll(ids).toBe("n1 n2 n3 c1 c2");
    await expect(intervene(page, "at 5s set servers 5")).rejects.toThrow(
      /servers is chosen before the run starts; write “set servers 5” before the first “at”/,
    );
    await expect(intervene(page, "set servers 10")).rejects.toThrow(
      /from 3 to 9; the nearest valid value is 9/,
    );
    await expect(intervene(page, "crash n5")).rejects.toThrow(/there is no node “n5”/);
    expect(await ids()).toBe("n1 n2 n3 c1 c2");
  });

  test("three servers can be compared with five", async ({ page }) => {
    await lab.moreTools();
    await lab.button("Compare two runs").click();
    await page.getByRole("dialog").getByRole("button", { name: "Servers: 3" }).click();
    const left = page.getByRole("region", { name: "Servers: 5" });
    const right = page.getByRole("region", { name: "Servers: 3" });
    await lab.goTo(3);
    await expect(left.getByRole("button", { name: /^Node E, / })).toBeAttached();
    await expect(right.getByRole("button", { name: /^Node C, / })).toBeAttached();
    await expect(right.getByRole("button", { name: /^Node E, / })).toHaveCount(0);
    await intervene(page, "crash n2");
    for (const side of [left, right])
      await expect(side.getByRole("button", { name: "Node B, down" })).toBeAttached();
  });
});
