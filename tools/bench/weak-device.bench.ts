/**
 * Measures the page on an emulated phone with a 6× slower CPU. DevTools throttling slows the main thread but not the
 * workers. The measurements are the time to open a lesson (goal 3 s), the lab's frame rate (goal 30 fps), and the delay
 * from a tap to the next paint (Event Timing, goal 100 ms).
 *
 * The first visit starts with empty caches. Several more visits follow, because their times vary a lot. There are two
 * baselines: the same page at full speed, and a tap on a minimal page with one button and a moving square.
 */
import { devices, type BrowserContext, type Locator, type Page } from "@playwright/test";
import { openBuilt } from "./browser.ts";

const SLOWDOWN = 6;
const LATER_VISITS = 5;
/** How long to measure the frame rate, in wall ms. */
const SAMPLE_DURATION = 3_000;

const FIGURES = {
  opens: { name: "lesson opens, ms", max: 3_000 },
  frames: { name: "frames per second", min: 30 },
  next: { name: "tap on “Next”, ms", max: 100 },
  pause: { name: "tap on “Pause”, ms", max: 100 },
  node: { name: "tap on a node, ms", max: 100 },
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
      "max" in figure
        ? `goal ${figure.max}${Math.max(...checked) > figure.max ? "  MISSED" : ""}`
        : "min" in figure
          ? `goal ${figure.min}${Math.min(...checked) < figure.min ? "  MISSED" : ""}`
          : "";
    printRow(figure.name, String(of(fast)), String(of(first)), spread(later.map(of)), goal);
  }
}
const bare: number[] = [];
while (bare.length < LATER_VISITS) {
  const phone = await newPhone();
  const page = await newTab(phone, SLOWDOWN);
  await page.setContent(BARE_PAGE);
  bare.push(await tapLatency(page, page.getByRole("button")));
  await phone.close();
}
console.log(`A tap on a bare page, ${SLOWDOWN} times slower: ${spread(bare)} ms`);
await built.close();

async function newTab(phone: BrowserContext, rate: number): Promise<Page> {
  const page = await phone.newPage();
  await (await phone.newCDPSession(page)).send("Emulation.setCPUThrottlingRate", { rate });
  return page;
}

/**
 * Measures one visit to a lesson and its lab in a new tab. The tab closes once the service worker has cached every
 * file.
 */
async function visit(phone: BrowserContext, lesson: string, rate: number): Promise<Visit> {
  const page = await newTab(phone, rate);
  const opened = await timeToOpen(page, lesson);
  const next = await tapLatency(page, page.locator("main").getByRole("button", { name: /^Next/ }));

  await page.goto(`${built.address}#/${lesson}/lab`);
  await page.waitForFunction(() => window.netsplit.state()?.scenario !== undefined);
  await page.getByRole("region", { name: "Playback controls" }).waitFor();
  await page.evaluate(async () => {
    await window.netsplit.seek(10_000_000);
    window.netsplit.play();
  });
  await page.waitForTimeout(2_000);
  const frames = await frameRate(page);
  const pause = await tapLatency(page, page.getByRole("button", { name: /^Pause\b/ }).first());
  const shown = await page.evaluateHandle(watchCrash);
  const node = await tapLatency(page, page.locator('[data-node="n2"]'));
  const { crash } = await shown.jsonValue();

  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
  await page.close();
  return { opens: opened, next, frames, pause, node, crash };
}

/** Runs in the page. Records the wall ms from the next touch until the page shows that n2 has crashed. */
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

/** Returns the wall ms from navigation until the lesson's canvas is drawn with its nodes. */
async function timeToOpen(page: Page, lesson: string): Promise<number> {
  await page.goto(`${built.address}#/${lesson}`, { waitUntil: "commit" });
  const drawn = await page.waitForFunction(
    () =>
      document.querySelector("canvas[data-draws]") &&
      document.querySelector("[data-node]") &&
      performance.now(),
  );
  return (await drawn.jsonValue()) as number;
}

/** Returns the average number of display frames per second. */
async function frameRate(page: Page): Promise<number> {
  return await page.evaluate(async (span) => {
    const start = performance.now();
    let frames = 0;
    for (; performance.now() - start < span; frames++) await new Promise(requestAnimationFrame);
    return (1_000 * frames) / (performance.now() - start);
  }, SAMPLE_DURATION);
}

/** Returns the wall ms from a tap to the next paint. The browser rounds to 8 ms and doesn't report values under 16. */
async function tapLatency(page: Page, target: Locator): Promise<number> {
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

/** Formats values as “median (min–max)”. */
function spread(values: readonly number[]): string {
  return `${median(values)} (${Math.min(...values)}–${Math.max(...values)})`;
}

function printRow(name: string, fast: string, first: string, later: string, goal: string): void {
  console.log(
    `  ${name.padEnd(26)}${fast.padStart(11)}${first.padStart(13)}${later.padStart(19)}  ${goal}`,
  );
}
