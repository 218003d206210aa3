/** Checks what a first visit to a lesson downloads. `npm run bench -- --only first-visit` measures how long it takes. */
import { expect, type Page } from "@playwright/test";
import type { StaticHost } from "../tools/scripts/static-host.mjs";
import { holdFirstMinute } from "./pages/first-minute.ts";
import { test } from "./pages/hosted.ts";

/** A sixth of the 2.3 MB that commit b703c82f transfers in its first minute on Slow 4G. */
const BUDGET = 385_000;

/** Opens a lesson and waits until the page has downloaded all that it will in the first minute. */
async function visit(page: Page, host: StaticHost, address: string) {
  const endMinute = await holdFirstMinute(page);
  await page.goto(address);
  await expect(page.locator("[data-node]").first()).toBeAttached();
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === "activated");
  expect(host.sent.map(({ path }) => path)).toContain("sw.js");
  return endMinute;
}

test("a first visit stays within its budget, and the next lesson needs no download @fast", async ({
  page,
  host,
  site,
}) => {
  const endMinute = await visit(page, host, `${site}cap/`);
  expect(host.bytes).toBeLessThan(BUDGET);
  expect(host.sent.filter(({ path }) => /wasm|workshop|mermaid|files\.json/i.test(path))).toEqual(
    [],
  );

  await endMinute();
  // The worker has imported the next scenario, rather than the page having only downloaded it.
  await expect
    .poll(() =>
      page.workers()[0]!.evaluate(() =>
        performance
          .getEntriesByType("resource")
          .map(({ name }) => name)
          .join(),
      ),
    )
    .toMatch(/scenario-(?!cap-)/);
  host.intercept = () => "drop";
  await page.evaluate(() => void (location.hash = "#/cap?scene=end"));
  const link = page.getByRole("link", { name: /^Next lesson/ });
  const title = (await link.textContent())!.replace("Next lesson: ", "");
  await link.click();
  await expect(page.getByRole("heading", { level: 1, name: title })).toBeVisible();
  await expect.poll(() => page.evaluate(() => window.netsplit.state().scenario)).not.toBe("cap");
  await expect(page.locator("[data-node]").first()).toBeAttached();
});

test("the next lesson's text is painted first, and its picture lacks nothing", async ({
  page,
  site,
}) => {
  await page.goto(`${site}cap/#/cap?scene=end`);
  await page.waitForFunction(() => performance.getEntriesByName("netsplit:prefetched").length > 0);
  await expect(page.locator("main [role=status][aria-busy=false]")).toBeVisible();
  await expect(page.locator("[data-loading-figure]")).toHaveCount(0);
  const steps = await page.evaluateHandle(() => {
    const seen = new Set<string>();
    const title = document.querySelector("h1")!.textContent;
    window.netsplit.on("open", () => seen.add("run"));
    new MutationObserver(() => {
      if (document.querySelector("[data-loading-figure]")) seen.add("missing part");
    }).observe(document.body, { subtree: true, childList: true, attributes: true });
    requestAnimationFrame(function look() {
      if (document.querySelector("h1")!.textContent === title) requestAnimationFrame(look);
      else seen.add("text");
    });
    return seen;
  });
  await page.getByRole("link", { name: /^Next lesson/ }).click();
  await expect(page.locator("#stage figure")).toBeVisible();
  expect(await steps.evaluate((seen) => [...seen])).toEqual(["text", "run"]);
});

for (const lesson of [
  "raft-election",
  "load-balancing",
  "sharded-transactions",
  "consistency-models",
  "autoscaling",
  "geo-replication",
  "content-delivery",
  "raft-replication",
  "raft-reads",
  "raft-membership",
  "split-brain",
  "consistent-hashing",
  "three-phase-commit",
  "two-phase-commit",
])
  test(`a first visit to ${lesson} stays within the budget`, async ({ page, host, site }) => {
    await visit(page, host, `${site}${lesson}/`);
    expect(host.bytes).toBeLessThan(BUDGET);
  });

test("the worker downloads before the text, and the text before the scenario and the canvas", async ({
  page,
  host,
  site,
}) => {
  const stages = [["simulation.worker", "simulator"], ["lesson-cap"], ["canvas", "scenario-cap"]];
  const held = new Map<string, () => void>();
  // Holding the app too keeps it from asking for anything itself.
  host.intercept = async (path, body) => {
    const name = /^assets\/(.*)-[\w-]{8}\.js$/.exec(path)?.[1] ?? "";
    if (name === "page" || stages.flat().includes(name))
      await new Promise<void>((resolve) => held.set(name, resolve));
    return body;
  };
  await page.goto(`${site}cap/`, { waitUntil: "commit" });
  for (const stage of stages) {
    await expect.poll(() => new Set(held.keys())).toEqual(new Set(["page", ...stage]));
    for (const name of stage) {
      held.get(name)!();
      held.delete(name);
    }
  }
  held.get("page")!();
  await expect(page.locator("[data-node]").first()).toBeAttached();
});

test("the web font waits for a lesson's code", async ({ page, host, site }) => {
  let release = (): void => undefined;
  const held = new Promise<void>((resolve) => (release = resolve));
  host.intercept = async (path, body) =>
    path.startsWith("assets/scenario-cap-") ? held.then(() => body) : body;
  const fonts = () => host.sent.filter(({ path }) => path.endsWith(".woff2"));
  // On a slow connection, the static text is laid out before the stylesheet declares the fonts.
  host.network = { roundTrip: 150, bytesPerSecond: 2_000_000 };
  await page.goto(`${site}cap/`, { waitUntil: "commit" });
  await expect(page.locator("#root canvas")).toBeAttached();
  expect(fonts()).toEqual([]);
  release();
  await expect(page.locator("#root h1")).toHaveCSS("font-family", /Atkinson/);
  await expect.poll(fonts).not.toEqual([]);
});

test("a lesson's files are requested before the app has arrived, and a slow start shows its progress", async ({
  page,
  host,
  site,
}) => {
  let release = (): void => undefined;
  const held = new Promise<void>((resolve) => (release = resolve));
  host.intercept = async (path, body) =>
    /^assets\/page-.*\.js$/.test(path) ? held.then(() => body) : body;
  await page.goto(`${site}#/cap`, { waitUntil: "commit" });
  for (const file of ["canvas", "lesson-cap", "simulation.worker", "simulator", "scenario-cap"])
    await expect
      .poll(() => host.sent.some(({ path }) => path.startsWith(`assets/${file}-`)))
      .toBe(true);
  const bar = page.getByRole("progressbar", { name: "Loading Netsplit" });
  await expect
    .poll(() => bar.evaluate((element: HTMLProgressElement) => element.position))
    .toBeGreaterThan(0.5);
  await expect(page.getByText(/couldn’t/i)).toBeHidden();
  for (const file of ["canvas", "lesson-cap"])
    await expect(page.locator(`link[rel=modulepreload][href*="/${file}-"]`)).toBeAttached();
  release();
  await expect(page.locator("[data-node]").first()).toBeAttached();
});
