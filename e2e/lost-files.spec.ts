/** Loses each file that a lesson loads, one at a time, and checks that the damage is limited and repairs itself. */
import { expect, type Locator, type Page } from "@playwright/test";
import { sweep } from "../tools/vite/test-tiers.ts";
import { test } from "./pages/hosted.ts";
import { Lab } from "./pages/lab.ts";
import { Reader } from "./pages/reader.ts";

const LESSON = "circuit-breaker";
/** This lesson opens on the canvas instead of an illustration. */
const ON_CANVAS = "two-phase-locking";

interface Part {
  readonly name: string;
  readonly lesson?: string;
  /** The position in the lesson. */
  readonly scene?: string;
  readonly open?: (page: Page) => Promise<void>;
  readonly shown: (page: Page) => Locator;
}

const node = (page: Page): Locator => page.locator("[data-node]").first();
const retryNotes = (page: Page): Locator => page.getByText("Retrying…").filter({ visible: true });
const text = (page: Page): Locator => new Reader(page).text;

const PARTS: readonly Part[] = [
  { name: "opening", lesson: ON_CANVAS, shown: node },
  { name: "opening", shown: (page) => page.locator("#stage [data-illustration]") },
  {
    name: "definition",
    scene: "2.2",
    open: (page) => text(page).locator("span[role=button]").last().click(),
    shown: (page) => page.getByRole("link", { name: "In the glossary" }),
  },
  {
    name: "exercise",
    scene: "3.5",
    shown: (page) => page.getByRole("region", { name: "Your turn" }),
  },
  {
    name: "inspector",
    lesson: ON_CANVAS,
    scene: "1.1",
    open: (page) => node(page).press("Enter"),
    shown: (page) =>
      page
        .getByRole("region", { name: /^Inspect / })
        .getByRole("heading")
        .first(),
  },
  {
    name: "menu",
    lesson: ON_CANVAS,
    scene: "1.1",
    open: (page) => node(page).press("Shift+F10"),
    shown: (page) => page.getByRole("menu"),
  },
  {
    name: "summary",
    scene: "end",
    shown: (page) => page.getByRole("link", { name: /^Next lesson/ }),
  },
  {
    name: "opening",
    lesson: "caching",
    shown: (page) => page.locator("#stage [data-illustration]"),
  },
  // Without its text or its scenario, a lesson has no nodes to show, so those files count as part of its opening.
  {
    name: "opening",
    lesson: "multi-leader",
    shown: (page) => page.locator("#stage [data-illustration]"),
  },
  {
    name: "chart",
    lesson: "multi-leader",
    scene: "9.3",
    shown: (page) => text(page).locator("figure svg").first(),
  },
];

async function show(
  page: Page,
  site: string,
  { lesson = LESSON, scene, open }: Part,
): Promise<void> {
  await page.goto(`${site}#/${lesson}${scene ? `?scene=${scene}` : ""}`);
  if (!open) return;
  await expect(page.locator("#static-page")).toHaveCount(0);
  await open(page);
}

/** Ends the wait before the next attempt, as a returning connection does. */
const goOnline = (page: Page) => page.evaluate(() => dispatchEvent(new Event("online")));

test.use({ actionTimeout: 15_000, reducedMotion: "reduce", serviceWorkers: "block" });

test("losing any one file affects only the part that needs it, and it comes back by itself", async ({
  browser,
  page,
  host,
  site,
}) => {
  test.slow();
  let lost = "";
  // Without the list of files, nothing is prefetched, so each file is first requested by the part that needs it.
  host.intercept = (path, body) => (path === lost || path === "files.json" ? null : body);
  const needs = new Map<string, Part>();
  for (const part of PARTS) {
    await show(page, site, part);
    await expect(part.shown(page), part.name).toBeVisible();
    for (const { path } of host.sent)
      if (/\.(js|css)$/.test(path) && !needs.has(path)) needs.set(path, part);
  }
  const html = await (await page.request.get(site)).text();
  const lazy = [...needs].filter(([path]) => !html.includes(`="./${path}"`));
  expect(lazy.length).toBeGreaterThan(20);

  const context = await browser.newContext({ reducedMotion: "reduce", serviceWorkers: "block" });
  for (const [path, part] of sweep(lazy)) {
    await test.step(`${path} (${part.name})`, async () => {
      const tab = await context.newPage();
      await (await context.newCDPSession(tab)).send("Network.clearBrowserCache");
      let loads = 0;
      tab.on("domcontentloaded", () => loads++);
      lost = path;
      await show(tab, site, part);
      const retrying = retryNotes(tab);
      // A popover can't say anything until the code that positions it has arrived.
      if (!path.includes("position-popover"))
        await expect(retrying.or(part.shown(tab)).filter({ visible: true }).first()).toBeVisible();
      await expect(tab.locator("#root").getByRole("heading", { level: 1 })).toBeVisible();
      if (!path.includes(`lesson-${part.lesson ?? LESSON}`))
        await expect(text(tab).locator("p").first()).toBeAttached();
      if (part.name !== "opening") await expect(node(tab)).toBeAttached();

      lost = "";
      await expect(async () => {
        await goOnline(tab);
        await expect(part.shown(tab)).toBeVisible({ timeout: 500 });
        await expect(retrying).toHaveCount(0, { timeout: 500 });
      }).toPass({ timeout: 30_000 });
      expect(loads).toBe(1);
      await tab.close();
    });
  }
  await context.close();
});

for (const file of [
  "page-*.js",
  "page-*.css",
  "LabLayout-*.js",
  "simulation.worker-*.js",
  "scenario-quorum-*.js",
])
  test(`a shared run opens by itself after its file “${file}” was lost`, async ({
    page,
    host,
    site,
  }) => {
    host.intercept = (path, body) =>
      path.replace(/-[\w-]{8}\.(?=\w+$)/, "-*.") === `assets/${file}` ? "drop" : body;
    await page.goto(`${site}#/quorum?seed=7`);
    await expect(retryNotes(page)).toBeVisible();
    host.intercept = (_, body) => body;
    await expect(node(page)).toBeAttached({ timeout: 30_000 });
    expect(await page.evaluate(() => window.netsplit.state().seed)).toBe(7);
    await expect(retryNotes(page)).toHaveCount(0);
  });

// Mermaid itself imports the code for a type of diagram (`dist`) and for the theme (`base`).
for (const part of ["dist", "base"])
  test(`a state chart is drawn by itself after Mermaid’s “${part}” file was lost`, async ({
    page,
    host,
    site,
  }) => {
    host.intercept = (path, body) => (path.startsWith(`assets/mermaid-${part}-`) ? null : body);
    const lab = new Lab(page);
    await page.goto(`${site}#/raft-election/lab`);
    await lab.ready("raft-election");
    await lab.pause();
    await lab.openView("State machine");
    await expect(page.getByText("Couldn’t draw this diagram.")).toBeVisible();
    host.intercept = (_, body) => body;
    await goOnline(page);
    await expect(page.getByRole("img", { name: /^State machine/ })).toContainText("follower");
  });

test("an import reports a lost parser as a failed download, and works on the next try", async ({
  page,
  host,
  site,
}) => {
  host.intercept = (path, body) => (path.startsWith("assets/mermaid-") ? null : body);
  await page.goto(`${site}#/sandbox`);
  await page.getByRole("button", { name: "Mermaid" }).click();
  const dialog = page.getByRole("dialog", { name: "Mermaid" });
  const review = dialog.getByRole("button", { name: "Review", exact: true });
  await dialog.getByRole("textbox").fill("graph LR\nUsers --> Shop");
  await review.click();
  await expect(dialog.getByText("Couldn’t load Mermaid.")).toBeVisible();
  host.intercept = (_, body) => body;
  await review.click();
  await expect(dialog.getByRole("img")).toContainText("Shop");
});
