/**
 * Tests the counterexample search. Every counterexample must be replayable, and a search that finds none must not claim
 * that the protocol is correct.
 */
import { expect, test, type Page } from "@playwright/test";
import { Lab } from "./pages/lab.ts";
import { SearchPanel } from "./pages/search.ts";
import { axeViolations, PANELS } from "./pages/scan.ts";

/** A counterexample search uses all but one CPU core, so it needs a long timeout when other tests are running. */
const LONG_TIMEOUT = { timeout: 90_000 };

async function opened(page: Page): Promise<{ lab: Lab; bad: SearchPanel }> {
  const lab = new Lab(page);
  await lab.open("raft-election");
  return { lab, bad: new SearchPanel(lab) };
}

test("with a rule turned off, the search finds a counterexample that shows why the rule is needed @fast", async ({
  page,
}) => {
  const { lab, bad } = await opened(page);
  await lab.goTo(3);
  const own = await lab.state();
  await lab.openPanel("Settings");
  const rules = page.getByRole("region", { name: "Protocol rules" });
  await expect(rules).toContainText("In 2020, a Zeebe follower");
  await expect(rules).toContainText("A server grants at most one vote per term");
  await rules.getByRole("button", { name: "See what breaks: one vote per term" }).click();
  await expect(bad.searchButton).toBeVisible();
  await lab.openPanel("Settings");
  await expect(rules.getByRole("switch", { name: "one vote per term" })).not.toBeChecked();
  await bad.open();
  await bad.searchButton.click();
  await expect(bad.found).toBeVisible(LONG_TIMEOUT);
  await expect(bad.found).toContainText("Guarantee violated: Election Safety");
  const verdict = (await bad.found.locator("p").first().textContent()) ?? "";
  expect(verdict).toMatch(/term \d+/);
  const steps = bad.found.getByRole("listitem");
  await expect(steps.last()).toContainText("Guarantee violated");

  // The replay should stop at the violation, and the counterexample's description should match what happens.
  await bad.found.getByRole("button", { name: "Replay", exact: true }).click();
  await page.getByRole("combobox", { name: "Speed" }).selectOption("2");
  const breakReason = page.getByRole("alert").filter({ hasText: "Election Safety" });
  await expect(breakReason).toBeVisible(LONG_TIMEOUT);
  const state = await lab.state();
  expect(state.playing).toBe(false);
  expect(state.verdicts.find(({ name }) => name === "election-safety")?.verdict).toBe("violated");
  await expect(steps.last().getByRole("button")).toHaveAttribute("aria-current", "step");

  // Clicking a step of the counterexample moves the simulation to the time of that step.
  const first = steps.first();
  const at = Number.parseFloat((await first.locator("time").textContent()) ?? "");
  await first.getByRole("button").click();
  await expect.poll(async () => Math.abs((await lab.state()).time / 1e6 - at)).toBeLessThan(0.01);

  // The run that the user had open before replaying the counterexample can be restored.
  await bad.found.getByRole("button", { name: "Back to my run" }).click();
  await expect.poll(async () => (await lab.state()).time).toBe(own.time);
  expect((await lab.state()).seed).toBe(own.seed);
  expect(lab.consoleErrors).toEqual([]);
});

test("a counterexample that's exported as a link or script violates the guarantee again", async ({
  page,
}) => {
  // Intercept clipboard writes, because parallel tests share the real clipboard.
  await page.addInitScript(() => {
    const write = async ([item]: ClipboardItem[]): Promise<void> => {
      document.documentElement.dataset["copied"] = await (await item!.getType("text/plain")).text();
    };
    Object.defineProperty(navigator, "clipboard", { value: { write } });
  });
  const { lab, bad } = await opened(page);
  const broken = async () =>
    (await lab.state()).verdicts.find(({ name }) => name === "election-safety")?.verdict;
  await lab.run("rule one-vote-per-term off");
  await page.keyboard.press("b");
  await bad.searchButton.click();
  await expect(bad.found).toBeVisible(LONG_TIMEOUT);
  await bad.found.getByRole("button", { name: "Copy link" }).click();
  await expect(bad.found).toContainText("Copied. The link opens");
  const link = (await page.locator("html").getAttribute("data-copied"))!;
  const download = page.waitForEvent("download");
  await bad.found.getByRole("button", { name: "Save script" }).click();
  const saved = await (await download).createReadStream();
  let script = "";
  for await (const chunk of saved) script += String(chunk);
  expect(script).toContain("rule one-vote-per-term off");
  await page.evaluate((text) => window.netsplit.open(text), script);
  await expect.poll(broken).toBe("violated");
  await page.goto("about:blank");
  await page.goto(link);
  await lab.ready("raft-election");
  await expect.poll(broken).toBe("violated");
});

test("a search that's stopped early keeps its statistics and makes no claims", async ({ page }) => {
  const { bad } = await opened(page);
  await bad.open();
  await bad.searchButton.click();
  await expect.poll(async () => await bad.count("runs"), LONG_TIMEOUT).toBeGreaterThan(3);
  const seen = await bad.count("runs");
  await bad.stop.click();
  await expect(bad.explored).toBeVisible(LONG_TIMEOUT);
  expect(await bad.runsExplored()).toBeGreaterThanOrEqual(seen);
  await expect(bad.explored).toContainText("Stopped before finding a counterexample.");
  await expect(bad.panel).not.toContainText(/correct|safe\b|proved/i);
});

test("with all rules on, a small search finds nothing and reports what it explored", async ({
  page,
}) => {
  const { bad } = await opened(page);
  await bad.open();
  await expect(bad.panel).toContainText("All protocol rules are on");
  await bad.set("Strategy", "Time limit", "2");
  await bad.set("Allowed faults", "Crashes", "1");
  await bad.searchButton.click();
  await expect(bad.explored).toBeVisible(LONG_TIMEOUT);
  await expect(bad.explored).toContainText("No counterexample was found in 2 s.");
  await expect(bad.explored).toContainText("at most 1 crash,");
  expect(await bad.runsExplored()).toBeGreaterThan(0);
  await expect(bad.explored).toContainText("This isn’t a proof");
});

test("invalid numbers are rejected with a message, and the form keeps its values", async ({
  page,
}) => {
  const { bad } = await opened(page);
  await bad.open();
  await bad.set("Allowed faults", "Crashes", "many");
  await bad.searchButton.click();
  await expect(bad.panel.getByRole("alert")).toContainText("Crashes: “many” isn’t a whole number");
  await bad.set("Allowed faults", "Crashes", "-2");
  await bad.searchButton.click();
  await expect(bad.panel.getByRole("alert")).toContainText("“-2” is not a valid limit");
  await bad.set("Allowed faults", "Crashes", "2");
  await bad.set("Strategy", "Time limit", "0");
  await bad.searchButton.click();
  await expect(bad.panel.getByRole("alert")).toContainText("Time limit: “0” isn’t valid");
  await bad.set("Strategy", "Time limit", "1");
  await bad.searchButton.click();
  await expect(bad.explored).toContainText("at most 2 crashes", LONG_TIMEOUT);
  await expect(bad.panel.getByRole("alert")).toHaveCount(0);
});

test("a search from the current time keeps the earlier interventions in its counterexample", async ({
  page,
}) => {
  const { lab, bad } = await opened(page);
  await lab.run("rule one-vote-per-term off");
  await lab.goTo(4);
  await lab.run("crash n5");
  await bad.open();
  await bad.panel.getByRole("radio", { name: "From current time" }).check({ force: true });
  await bad.searchButton.click();
  await expect(bad.found).toBeVisible(LONG_TIMEOUT);
  await expect(bad.found.getByRole("listitem").filter({ hasText: "E crashes" })).toHaveCount(1);
  const times = await bad.found.getByRole("listitem").locator("time").allTextContents();
  expect(Number.parseFloat(times.at(-1)!)).toBeGreaterThan(4);
});

test("workers share the search, and if one crashes, the page shows a message and the others continue", async ({
  page,
}) => {
  await page.addInitScript(() => {
    Object.defineProperty(navigator, "hardwareConcurrency", { value: 4 });
  });
  const { bad } = await opened(page);
  await bad.open();
  await bad.searchButton.click();
  await expect(bad.progress).toContainText("3 workers");
  await expect.poll(async () => await bad.count("runs"), LONG_TIMEOUT).toBeGreaterThan(3);
  const searchers = page.workers().filter((worker) => worker.url().includes("search.worker"));
  expect(searchers).toHaveLength(3);
  await searchers[0]!.evaluate(() => {
    setTimeout(() => {
      throw new Error("out of memory");
    });
  });
  await expect(bad.panel.getByRole("alert")).toContainText("The other 2 are still running.");
  const seen = await bad.count("runs");
  await expect.poll(async () => await bad.count("runs"), LONG_TIMEOUT).toBeGreaterThan(seen);
  await bad.stop.click();
  await expect(bad.explored).toBeVisible(LONG_TIMEOUT);
  expect(await bad.runsExplored()).toBeGreaterThan(seen);
});

test("window.netsplit runs the same search and returns plain data", async ({ page }) => {
  const { lab } = await opened(page);
  await lab.run("rule one-vote-per-term off");
  const bad = await page.evaluate(() => window.netsplit.search({ seconds: 60, seed: 2 }));
  expect(bad).toMatchObject({ found: true, violated: "election-safety" });
  expect(bad.explored.runs).toBeGreaterThan(0);
  await lab.run("rule one-vote-per-term on");
  const nothing = await page.evaluate(() => window.netsplit.search({ seconds: 1 }));
  expect(nothing).toMatchObject({ found: false });
  expect(nothing.script).toBeUndefined();
  const why = await page.evaluate(async () => {
    const usual = { crashes: 0, cuts: 0, partitions: 0, pauses: 0, drops: 0 };
    const other = { duplicates: 0, delays: 0, drifts: 0, fires: -1, requests: 0, betrayals: 0 };
    return await window.netsplit.search({ allowance: { ...usual, ...other } }).catch(String);
  });
  expect(why).toContain("“-1” is not a valid limit");
});

test("the keyboard alone can go from the palette to the counterexample's last step", async ({
  page,
}) => {
  const { lab, bad } = await opened(page);
  await page.keyboard.press("Control+k");
  await page.getByRole("dialog").getByRole("combobox").fill("see what breaks: one vote");
  await page.keyboard.press("Enter");
  await expect(bad.searchButton).toBeVisible();
  await expect(page.getByRole("heading", { name: "Find a counterexample" })).toBeFocused();
  for (
    let i = 0;
    i < 20 && !(await bad.searchButton.evaluate((e) => e === document.activeElement));
    i++
  )
    await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await expect(bad.found).toBeVisible(LONG_TIMEOUT);
  const last = bad.found.getByRole("listitem").last().getByRole("button");
  for (let i = 0; i < 60 && !(await last.evaluate((e) => e === document.activeElement)); i++)
    await page.keyboard.press("Tab");
  await expect(last).toBeFocused();
  await page.keyboard.press("Enter");
  await expect
    .poll(async () => (await lab.state()).verdicts.find((v) => v.name === "election-safety"))
    .toMatchObject({ verdict: "violated" });
});

test("the search panel has no accessibility violations", async ({ page }) => {
  const { lab, bad } = await opened(page);
  const scan = async (within?: string): Promise<void> => {
    expect(await axeViolations(page, within === undefined ? {} : { within })).toEqual([]);
  };
  await lab.openPanel("Settings");
  await expect(page.getByRole("region", { name: "Protocol rules" })).toBeVisible();
  await scan(PANELS);
  await lab.button("See what breaks: one vote per term").click();
  await expect(bad.searchButton).toBeVisible();
  await bad.set("Allowed faults", "Crashes", "1");
  await bad.set("Strategy", "Seed", "1");
  await scan();
  await bad.searchButton.click();
  await expect(bad.progress.or(bad.found)).toBeVisible();
  await scan(PANELS);
  await expect(bad.found).toBeVisible(LONG_TIMEOUT);
  await bad.found.getByRole("listitem").last().getByRole("button").click();
  await scan(PANELS);
});
