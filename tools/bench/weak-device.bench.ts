/**
 * The page on a phone whose processor is six times slower (DevTools' throttling, which slows the page's thread and not its workers):
 * how long a lesson takes to open (goal 3 s), frames a second in the lab (goal 30), and how long a tap waits for the next picture
 * (Event Timing, goal 100 ms). During a first visit the caches are empty and the service worker stores every file. Later visits vary
 * much, so there are several. Baselines: the same page at full speed, and a tap on a page that has only a button and a moving square.
 */
import { devices, type BrowserContext, type Locator, type Page } from "@playwright/test";
import { openBuilt } from "./browser.ts";

const SLOWDOWN = 6;
const LATER_VISITS = 5;
/** In wall ms. */
const WATCHES = 3_000;

const FIGURES = {
  opens: { name: "lesson opens, ms", most: 3_000 },
  frames: { name: "frames a second", least: 30 },
  next: { name: "tap on “Next”, ms", most: 100 },
  pause: { name: "tap on “Pause”, ms", most: 100 },
  node: { name: "tap on a node, ms", most: 100 },
  crash: { name: "until it crashes, ms" },
} as const;

type Visit = Record<keyof typeof FIGURES, number>;

const BARE_PAGE = `<meta name="viewport" content="width=device-width">
  <button onclick="this.textContent = 'Play'">Pause</button><canvas width="618" height="700" style="width: 100%"></canvas>
  <script>
    const brush = document.querySelector("canvas").getContext("2d");
    requestAnimationFrame(function draw(time) {
      brush.clearRect(0, 0, 618, 700);
      brush.fillRect(time % 500, 10, 30, 30);
      if (document.querySelector("button").textContent === "Pause") requestAnimationFrame(draw);
    });
  </script>`;

const built = await openBuilt("weak-device");
const browser = built.page.context().browser()!;
const newPhone = () => browser.newContext({ ...devices["Pixel 7"], serviceWorkers: "allow" });

for (const lesson of ["cap", "raft-election"]) {
  const phone = await newPhone();
  const first = await visit(phone, lesson, SLOWDOWN);
  const later: Visit[] = [];
  while (later.length < LATER_VISITS) later.push(await visit(phone, lesson, SLOWDOWN));
  const fast = await visit(phone, lesson, 1);
  await phone.close();
  console.log(`${lesson}, ${SLOWDOWN} times slower`);
  printRow("", "full speed", "first visit", "later visits", "");
  for (const [key, figure] of Object.entries(FIGURES)) {
    const of = (one: Visit): number => Math.round(one[key as keyof Visit]);
    const checked = [of(first), median(later.map(of))];
    const goal =
      "most" in figure
        ? `goal ${figure.most}${Math.max(...checked) > figure.most ? "  MISSED" : ""}`
        : "least" in figure
          ? `goal ${figure.least}${Math.min(...checked) < figure.least ? "  MISSED" : ""}`
          : "";
    printRow(figure.name, String(of(fast)), String(of(first)), spread(later.map(of)), goal);
  }
}
const bare: number[] = [];
while (bare.length < LATER_VISITS) {
  const phone = await newPhone();
  const page = await newTab(phone, SLOWDOWN);
  await page.setContent(BARE_PAGE);
  bare.push(await answers(page, page.getByRole("button")));
  await phone.close();
}
console.log(`A tap on a bare page, ${SLOWDOWN} times slower: ${spread(bare)} ms`);
await built.close();

async function newTab(phone: BrowserContext, rate: number): Promise<Page> {
  const page = await phone.newPage();
  await (await phone.newCDPSession(page)).send("Emulation.setCPUThrottlingRate", { rate });
  return page;
}

/** Opens a lesson in a new tab, taps through to its lab, and leaves when every file is stored. */
async function visit(phone: BrowserContext, lesson: string, rate: number): Promise<Visit> {
  const page = await newTab(phone, rate);
  const opened = await opens(page, lesson);
  const next = await answers(page, page.locator("main").getByRole("button", { name: /^Next/ }));

  await page.goto(`${built.address}#/${lesson}/lab`);
  await page.waitForFunction(() => window.netsplit.state()?.scenario !== undefined);
  await page.getByRole("region", { name: "Playback controls" }).waitFor();
  await page.evaluate(async () => {
    await window.netsplit.seek(10_000_000);
    window.netsplit.play();
  });
  await page.waitForTimeout(2_000);
  const frames = await framesIn(page);
  const pause = await answers(page, page.getByRole("button", { name: /^Pause\b/ }).first());
  const shown = await page.evaluateHandle(watchCrash);
  const node = await answers(page, page.locator('[data-node="n2"]'));
  const { crash } = await shown.jsonValue();

  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
  await page.close();
  return { opens: opened, next, frames, pause, node, crash };
}

/** In the page: notes the wall ms from the next touch until the page shows that n2 has crashed. */
function watchCrash(): { crash: number } {
  const seen = { crash: NaN };
  let touched = NaN;
  addEventListener("pointerdown", ({ timeStamp }) => (touched = timeStamp), true);
  new MutationObserver((_, observer) => {
    if (!document.querySelector('[data-node="n2"][aria-label*="down"]')) return;
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(() => (seen.crash = performance.now() - touched)));
  }).observe(document.body, { attributeFilter: ["aria-label"], subtree: true });
  return seen;
}

/** Wall ms from the request until the lesson's stage has been drawn with its nodes. */
async function opens(page: Page, lesson: string): Promise<number> {
  await page.goto(`${built.address}#/${lesson}`, { waitUntil: "commit" });
  const drawn = await page.waitForFunction(
    () =>
      document.querySelector("canvas[data-draws]") &&
      document.querySelector("[data-node]") &&
      performance.now(),
  );
  return (await drawn.jsonValue()) as number;
}

/** Frames that the display has got in a second, on average. */
async function framesIn(page: Page): Promise<number> {
  return await page.evaluate(async (span) => {
    const start = performance.now();
    let frames = 0;
    for (; performance.now() - start < span; frames++) await new Promise(requestAnimationFrame);
    return (1_000 * frames) / (performance.now() - start);
  }, WATCHES);
}

/** Wall ms from a tap to the next picture, in steps of 8; the browser tells none under 16. */
async function answers(page: Page, target: Locator): Promise<number> {
  await page.waitForTimeout(1_500);
  const { x, y, width, height } = (await target.boundingBox())!;
  const slowest = await page.evaluateHandle(() => {
    const seen = { duration: 16 };
    const options = { type: "event", durationThreshold: 16 };
    new PerformanceObserver((list) => {
      for (const { duration } of list.getEntries())
        seen.duration = Math.max(seen.duration, duration);
    }).observe(options);
    return seen;
  });
  await page.touchscreen.tap(x + width / 2, y + height / 2);
  await page.waitForTimeout(1_500);
  return (await slowest.jsonValue()).duration;
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1]!;
}

/** The median, then the least and the most. */
function spread(values: readonly number[]): string {
  return `${median(values)} (${Math.min(...values)}–${Math.max(...values)})`;
}

function printRow(name: string, fast: string, first: string, later: string, goal: string): void {
  console.log(
    `  ${name.padEnd(26)}${fast.padStart(11)}${first.padStart(13)}${later.padStart(19)}  ${goal}`,
  );
}
