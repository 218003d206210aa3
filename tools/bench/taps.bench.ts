/**
 * Measures how long a tap takes to show a response, on an emulated phone with a 6× slower CPU. The goal is at most 1.5
 * times as long as on a bare page with one button. The taps take turns with the bare page's, so that both see the same
 * load on the machine.
 *
 * A tap's latency is the browser's own figure (Event Timing, as in Interaction to Next Paint): the longest time from
 * any of its events to the frame that follows. That frame shows the control pressed, or the result. The browser rounds
 * to 8 ms, so the figure is the mean of the middle half of the taps. The last column is the time from lifting the
 * finger until the result is in a frame too, such as the crashed node or the new text.
 *
 * DevTools stamps a touch with the time of the command, but holds it back until the page has produced a frame, which no
 * finger does. A trace shows that wait, and it's subtracted on both pages. The "with wait" column leaves it in.
 *
 * While anything animates, the browser needs a second frame to show a response. The last row measures that on the bare
 * page, for comparison with the taps during playback.
 */
import { devices, type CDPSession, type Page } from "@playwright/test";
import { openBuilt } from "./browser.ts";

const SLOWDOWN = 6;
const GOAL = 1.5;
const TAPS = 12;
/** How long the finger stays down, and how long the page then gets to finish its work, in wall ms. */
const HOLD = 80;
const REST = 500;

const BARE_PAGE = `<meta name="viewport" content="width=device-width">
  <button onclick="this.textContent = this.textContent === 'Play' ? 'Pause' : 'Play'">Play</button>`;

/** The bare page with the smallest possible animation. */
const ANIMATED_PAGE = `${BARE_PAGE}<canvas width="9" height="9"></canvas><script>
  const context = document.querySelector("canvas").getContext("2d");
  requestAnimationFrame(function draw(time) {
    context.fillStyle = "hsl(" + time + " 50% 50%)";
    context.fillRect(0, 0, 9, 9);
    requestAnimationFrame(draw);
  });
</script>`;

interface Case {
  readonly name: string;
  /** The URL hash of the page. */
  readonly address: string;
  /** The selectors of the controls, which are tapped in turn. */
  readonly controls: readonly string[];
  /** The selector of the element whose text, label, or pressed state shows the result. */
  readonly result: string;
  /** The selector of the button that reveals the controls. */
  readonly menu?: string;
  /** Whether the run plays at the time of each tap. */
  readonly playing?: true;
}

const PLAY = '[aria-label="Playback controls"] button[aria-keyshortcuts="Space"]';
const NODE = '[data-node="n2"]';
const SERVER = '[data-node="s1"]';
const LEVELS = ['input[value="five"]', 'input[value="student"]'];
const MENU = "header [popovertarget]";
const TEXT = '[aria-label="Explanation"]';
const NEXT = "main button >> text=/^(Next|Start|Show answer)/";
const ANSWERS = [1, 2].map((n) => `${TEXT} ol li:nth-child(${n}) button`);

const LAB = "#/raft-election/lab";
const CASES: readonly Case[] = [
  { name: "lesson: Next", address: "#/cap", controls: [NEXT], result: "body" },
  { name: "lesson: an answer", address: "#/cap?scene=1.2q", controls: ANSWERS, result: TEXT },
  {
    name: "lesson: a node",
    address: "#/system-models?scene=1.1q",
    controls: [SERVER],
    result: SERVER,
  },
  { name: "lesson: the level", address: "#/cap", controls: LEVELS, result: TEXT, menu: MENU },
  { name: "lab: Play", address: LAB, controls: [PLAY], result: PLAY },
  { name: "lab: Pause", address: LAB, controls: [PLAY], result: PLAY, playing: true },
  { name: "lab: a node", address: LAB, controls: [NODE], result: NODE },
  { name: "lab: a node, playing", address: LAB, controls: [NODE], result: NODE, playing: true },
  { name: "lab: the level", address: LAB, controls: LEVELS, result: NODE },
];

interface Tab {
  readonly page: Page;
  readonly session: CDPSession;
}

/** One tap's times, in wall ms. */
interface Sample {
  response: number;
  /** The response, including the time for which DevTools held back the touch. */
  withWait: number;
  result: number;
}

/** What the page sees of one tap, in wall ms. */
interface Seen {
  /** The longest event of touching the screen, and of lifting the finger. */
  down: number;
  up: number;
  result: number;
}

/** The browser reports no event that takes less than this many wall ms, which is one frame. */
const SHORTEST = 16;

const built = await openBuilt("taps");
const browser = built.page.context().browser()!;
const phone = await browser.newContext({
  ...devices["Pixel 7"],
  serviceWorkers: "block",
});
const bare = await newTab();
await bare.page.setContent(BARE_PAGE);

printRow(`${SLOWDOWN} times slower, ms`, "response", "bare page", "ratio", "with wait", "result");
for (const { name, address, controls, result, menu, playing = false } of CASES) {
  const tab = await newTab();
  await tab.page.goto(built.address + address);
  await tab.page.waitForFunction(() => window.netsplit);
  await tab.page.evaluate(() => window.netsplit.ready);
  await tab.page.waitForLoadState("networkidle");
  const [own, baseline]: [Sample[], Sample[]] = [[], []];
  for (let i = 0; i < TAPS; i++) {
    if (address === LAB) await setPlaying(tab, playing);
    // A node's details would cover the node.
    const close = tab.page.locator('[aria-label^="Inspect"] > [aria-label="Close"]');
    if (await close.isVisible()) await close.tap();
    if (menu) await tab.page.locator(menu).tap();
    own.push(await tap(tab, controls[i % controls.length]!, result));
    if (address === LAB) await setPlaying(tab, false);
    baseline.push(await tap(bare, "button", "button"));
  }
  await tab.page.close();
  printResult(name, own, baseline);
}
await measureAnimatedPage();
await built.close();

async function measureAnimatedPage(): Promise<void> {
  const [own, baseline]: [Sample[], Sample[]] = [[], []];
  for (let i = 0; i < TAPS; i++) {
    const tab = await newTab();
    await tab.page.setContent(ANIMATED_PAGE);
    // A page's first tap is slower, because its code is cold.
    await tab.page.tap("button");
    own.push(await tap(tab, "button", "button"));
    await tab.page.close();
    baseline.push(await tap(bare, "button", "button"));
  }
  printResult("bare page, animating", own, baseline);
}

function printResult(name: string, own: readonly Sample[], baseline: readonly Sample[]): void {
  const [response, bareResponse] = [typical(own, "response"), typical(baseline, "response")];
  const ratio = response / bareResponse;
  printRow(
    name,
    response.toFixed(0),
    bareResponse.toFixed(0),
    ratio.toFixed(2),
    (typical(own, "withWait") / typical(baseline, "withWait")).toFixed(2),
    own.some((sample) => sample.result === 0) ? "NO RESULT" : typical(own, "result").toFixed(0),
    ratio > GOAL ? `goal ${GOAL}  MISSED` : "",
  );
}

async function newTab(): Promise<Tab> {
  const page = await phone.newPage();
  return { page, session: await phone.newCDPSession(page) };
}

function setPlaying({ page }: Tab, playing: boolean): Promise<void> {
  return page.evaluate((plays) => window.netsplit[plays ? "play" : "pause"](), playing);
}

/** Taps a control. The CPU is slowed only meanwhile, because a slowed tab keeps a core busy even when it's idle. */
async function tap({ page, session }: Tab, control: string, result: string): Promise<Sample> {
  const target = page.locator(control).first();
  await target.scrollIntoViewIfNeeded();
  const { x, y, width, height } = (await target.boundingBox())!;
  const sample = await page.evaluateHandle(watchTap, result);
  await browser.startTracing(page, { categories: ["input", "latencyInfo"] });
  await session.send("Emulation.setCPUThrottlingRate", { rate: SLOWDOWN });
  await page.waitForTimeout(REST / 2);
  const touchPoints = [{ x: x + width / 2, y: y + height / 2 }];
  const pressed = session.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints });
  await new Promise((resolve) => setTimeout(resolve, HOLD));
  await session.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
  await pressed;
  await page.waitForTimeout(REST);
  await session.send("Emulation.setCPUThrottlingRate", { rate: 1 });
  // A tap that did nothing keeps a result of 0, which the table reports.
  await page
    .waitForFunction((seen) => seen.result > 0, sample, { timeout: 5_000 })
    .catch(() => null);
  const seen = await sample.evaluate(({ stop, ...times }) => (stop(), times));
  const [downWait, upWait] = waitsIn(await browser.stopTracing());
  return {
    response: Math.max(SHORTEST, seen.down - downWait!, seen.up - upWait!),
    withWait: Math.max(SHORTEST, seen.down, seen.up),
    result: seen.result,
  };
}

/**
 * Returns how long DevTools held back the start and the end of a tap, in wall ms.
 * @throws If the trace lacks the events, which a new version of Chromium may have renamed.
 */
function waitsIn(trace: Buffer): number[] {
  const { traceEvents } = JSON.parse(trace.toString()) as {
    traceEvents: { name: string; ts: number }[];
  };
  const timesOf = (name: RegExp): number[] =>
    traceEvents
      .filter((event) => name.test(event.name))
      .map(({ ts }) => ts / 1_000)
      .toSorted((a, b) => a - b);
  const forwarded = timesOf(/::ForwardTouchEvent$/);
  return [/^InputLatency::TouchStart$/, /^InputLatency::TouchEnd$/].map((name, i) => {
    const wait = forwarded[i]! - timesOf(name)[0]!;
    if (!(wait >= 0)) throw new Error("The trace doesn’t show when the touch was sent.");
    return wait;
  });
}

/** Runs in the page, and fills in a sample during the next tap. */
function watchTap(selector: string): Seen & { stop: () => void } {
  const seen = { down: 0, up: 0, result: 0, stop: () => timing.disconnect() };
  let liftedAt = Infinity;
  const timing = new PerformanceObserver((list) => {
    for (const { startTime, duration } of list.getEntries()) {
      const part = startTime < liftedAt - 1 ? "down" : "up";
      seen[part] = Math.max(seen[part], duration);
    }
  });
  timing.observe({ type: "event", durationThreshold: 16 } as PerformanceObserverInit);
  const read = (): string => {
    const element = document.querySelector(selector);
    return `${element?.ariaLabel} ${element?.ariaPressed} ${element?.textContent}`;
  };
  const before = read();
  const watchResult = ({ timeStamp }: Event): void => {
    liftedAt = timeStamp;
    const changes = new MutationObserver(() => {
      if (read() === before) return;
      changes.disconnect();
      requestAnimationFrame(() => setTimeout(() => (seen.result = performance.now() - timeStamp)));
    });
    const everything = { subtree: true, childList: true, characterData: true, attributes: true };
    changes.observe(document.body, everything);
  };
  addEventListener("pointerup", watchResult, { capture: true, once: true });
  return seen;
}

/** Returns the mean of the middle half of the samples. */
function typical(samples: readonly Sample[], key: keyof Sample): number {
  const sorted = samples.map((sample) => sample[key]).toSorted((a, b) => a - b);
  const middle = sorted.slice(sorted.length >> 2, sorted.length - (sorted.length >> 2));
  return middle.reduce((sum, value) => sum + value) / middle.length;
}

function printRow(name: string, ...cells: readonly string[]): void {
  console.log(`  ${name.padEnd(24)}${cells.map((cell) => `  ${cell.padStart(9)}`).join("")}`);
}
