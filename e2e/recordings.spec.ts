import { readFileSync } from "node:fs";
import { expect, test } from "@playwright/test";
import { recordingText, SMALL } from "../src/recordings/testing/small.ts";
import { Lab } from "./pages/lab.ts";
import { axeViolations } from "./pages/scan.ts";
import { visit } from "./pages/visit.ts";

test("a user's recording plays, is read-only, and reopens from its link", async ({ page }) => {
  const lab = new Lab(page);
  await lab.open("cap");
  await lab.drop("mine.jsonl", recordingText(SMALL).slice(0, -9));
  await expect(lab.toast).toContainText("Couldn’t open mine.jsonl. Line 12: invalid JSON");
  await lab.drop("mine.jsonl", recordingText(SMALL));
  await expect(page.getByRole("note")).toContainText("A recording, not a simulation: etcd.");
  await lab.pause();
  await lab.goTo(5);
  await expect(page.getByRole("region", { name: "What happens" })).toContainText(
    "n3’s new status: leader, term 3",
  );
  await expect(page.evaluate(() => window.netsplit.do("crash n1"))).rejects.toThrow(
    "cannot be changed",
  );
  await lab.openView("Client history");
  await expect(page.getByRole("list", { name: "Faults" })).toHaveText("partition n2 | n1 n3");

  const { hash } = await lab.state();
  await lab.button("Share").click();
  const link = await page.getByLabel("Link to this run").inputValue();
  await page.goto("about:blank");
  await page.goto(`${link}&embed=1`);
  await expect(page.getByRole("note")).toContainText("not a simulation");
  expect((await lab.state()).hash).toBe(hash);
  expect(lab.consoleErrors).toEqual([]);
});

test("OpenTelemetry spans open in the space-time diagram and play to the end", async ({ page }) => {
  const lab = new Lab(page);
  await lab.open("cap");
  await lab.drop(
    "spans.json",
    readFileSync("src/recordings/testing/cases/sdk-checkout.jsonl", "utf8"),
  );
  await lab.ready("recording");
  expect((await lab.state()).nodes.map(({ id }) => id)).toEqual(["frontend", "cart", "payment"]);
  await expect(page.getByRole("tab", { name: "Space-time diagram", selected: true })).toBeVisible();
  // A recording opens at its end. Clicking Play replays it from the start, and playback stops at the end again.
  const { time: end } = await lab.state();
  await lab.play();
  await expect.poll(async () => (await lab.state()).time).toBeLessThan(end);
  await expect.poll(() => lab.state()).toMatchObject({ time: end, playing: false });
  expect(lab.consoleErrors).toEqual([]);
});

test("files go to their own views, wherever they are dropped or pasted", async ({ page }) => {
  const lab = new Lab(page);
  const textOf = (name: string) => readFileSync(`src/recordings/testing/cases/${name}`, "utf8");
  const files = (...names: string[]) =>
    Object.fromEntries(names.map((name) => [name, textOf(name)]));
  const expectNodes = (...ids: string[]) =>
    expect.poll(async () => (await lab.state())?.nodes.map(({ id }) => id)).toEqual(ids);

  await page.goto("./#/glossary");
  await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
  await lab.dropAll(files("model-checker.itf.json"));
  await expect(page.getByText("This is an ITF trace, which Netsplit doesn’t read.")).toBeVisible();
  await lab.dropAll(files("clocks-ann.log", "clocks-bob.log"));
  await expectNodes("ann", "bob");

  await lab.dropAll(files("sdk-failover.jsonl"));
  const choices = page.getByRole("dialog", { name: "Choose a trace" }).getByRole("listitem");
  await expect(choices).toContainText(["gateway", "failover", "crash"]);
  await choices.getByRole("button", { name: /gateway/ }).click();
  await expectNodes("shop", "bank-0");

  await lab.dropAll(files("history.edn"));
  const field = page.getByRole("textbox", { name: "History" });
  await expect(field).toHaveValue(textOf("history.edn"));
  await field.fill(textOf("zipkin.json"));
  await expect(page.getByRole("alert")).toContainText(
    "This is a distributed trace, not a history.",
  );
  await lab.button("Open it").click();
  await expectNodes("shop", "bank");

  // The editor must not take the file's text as code.
  await visit(page, "#/workshop");
  const code = page.locator(".cm-content");
  await lab.dropAll(files("model-checker.itf.json"), code);
  await expect(page.getByText("This is an ITF trace")).toBeVisible();
  await expect(code).not.toContainText("#meta");
  expect(lab.consoleErrors).toEqual([]);
});

test("the end of a lesson links to a real recording, which can be compared with its simulation and opened in the lab", async ({
  page,
}) => {
  const lab = new Lab(page);
  await page.goto("./#/lock-lease?scene=end");
  await page.getByRole("navigation", { name: "Real-world recordings" }).getByRole("link").click();
  await expect(page.getByRole("note")).toContainText("not a simulation: ZooKeeper");
  await expect(page.getByRole("row", { name: /Time with two lock holders/ })).toContainText(
    "never",
  );
  await lab.pause();
  await lab.goTo(9);
  const holders = async (side: string) =>
    page
      .getByRole("region", { name: side, exact: true })
      .getByRole("button", { name: /hold(s the lock|er)/ })
      .count();
  await expect
    .poll(async () => [await holders("Real system"), await holders("Simulation")])
    .toEqual([2, 1]);

  expect(await axeViolations(page)).toEqual([]);

  await expect(page).toHaveURL(/beside=twin/);
  await page.reload();
  await expect(page.getByRole("region", { name: "Simulation", exact: true })).toBeVisible();

  await lab.button("Open in the lab").click();
  await expect(page.getByRole("note")).toHaveCount(0);
  await expect(page.getByRole("region", { name: "Simulation", exact: true })).toHaveCount(0);
  await page.evaluate(() => window.netsplit.do("crash carol"));
  expect(lab.consoleErrors).toEqual([]);
});
