/**
 * Measures the main-thread time per frame for the whole page (CDP's TaskDuration, in headless Chromium without a GPU,
 * at 1280×720). The baseline is an empty page that only requests animation frames. The cases are:
 * - Five servers (goal 6 ms).
 * - 100 nodes with 1,000 messages in flight (goal 9 ms).
 * - The same run, paused (nothing should be drawn).
 * - The gossip lesson with 1,000 members (goal 9 ms).
 *
 * The gossip case counts display frames instead of canvas draws, because nothing is drawn between gossip rounds even
 * though the clock keeps running.
 */
import { deflateRawSync } from "node:zlib";
import type { CDPSession, Page } from "@playwright/test";
import { openBuilt, root } from "./browser.ts";

const SAMPLE_DURATION = 6_000;

/** A Vite plugin that replaces the CAP lesson with the large cluster. The rest of the page is the production build. */
const largeCluster = {
  name: "large-cluster-instead-of-cap",
  enforce: "pre" as const,
  load(id: string) {
    if (!id.endsWith("/src/worker/scenarios.ts")) return null;
    return `
      const lessons = { cap: () => import("${root}tools/bench/large-cluster.ts"), "raft-election": () => import("${root}src/lessons/raft-election/scenario.ts"), gossip: () => import("${root}src/lessons/gossip/scenario.ts") };
      export const scenarioIds = Object.keys(lessons);
      export const loadScenario = async (id) => (lessons[id] ? (await lessons[id]()).scenario : null);
    `;
  },
};

const { address, page, session, ...measured } = await openBuilt("page", [largeCluster]);

await page.goto("about:blank");
await countFrames();
row("an empty page's frames", await measure(page, session, frames), null);
row("five servers, one client", await lesson("raft-election", 10), 6);
row("100 nodes, 1,000 messages", await lesson("cap", 4), 9);
await page.evaluate(() => window.netsplit.pause());
await page.waitForTimeout(1_500);
const before = await draws();
await page.waitForTimeout(2_000);
console.log(`  ${"the same, paused".padEnd(28)} ${(await draws()) - before} drawn in 2 s; goal 0`);

// No member stops gossiping, so each round sends 1,000 rumors, with a few hundred in flight at a time.
await open("gossip", 12, "scenario gossip\nset members 1000\nset k never\n");
await countFrames();
row("1,000 gossiping members", await measure(page, session, frames), 9);

await measured.close();

async function lesson(id: string, from: number) {
  await open(id, from);
  return await measure(page, session, draws);
}

/** Opens a lab and plays it from `from` simulated seconds. @param run A script to use instead of the lesson's default. */
async function open(id: string, from: number, run?: string): Promise<void> {
  const packed = run === undefined ? "" : `?run=${deflateRawSync(run).toString("base64url")}`;
  await page.goto(`${address}#/${id}/lab${packed}`);
  await page.reload();
  await page.waitForFunction((wanted) => window.netsplit?.state()?.scenario === wanted, id);
  await page.evaluate(async (micros) => {
    await window.netsplit.seek(micros);
    window.netsplit.play();
  }, from * 1_000_000);
  await page.waitForTimeout(1_500);
}

/** Starts counting display frames in the page. */
async function countFrames(): Promise<void> {
  await page.evaluate(() => {
    const counting = window as unknown as { displayed: number };
    counting.displayed = 0;
    const loop = () => {
      counting.displayed++;
      requestAnimationFrame(loop);
    };
    loop();
  });
}

async function frames(): Promise<number> {
  return await page.evaluate(() => (window as unknown as { displayed: number }).displayed);
}

async function draws(): Promise<number> {
  return Number(await page.locator("canvas[data-draws]").getAttribute("data-draws"));
}

async function measure(
  on: Page,
  cdp: CDPSession,
  count: () => Promise<number>,
): Promise<{ frames: number; task: number }> {
  const task = async () => {
    const { metrics } = await cdp.send("Performance.getMetrics");
    return metrics.find((metric) => metric.name === "TaskDuration")!.value;
  };
  const [begun, seconds] = [await count(), await task()];
  await on.waitForTimeout(SAMPLE_DURATION);
  const drawn = (await count()) - begun;
  return { frames: drawn, task: (1_000 * ((await task()) - seconds)) / drawn };
}

function row(
  name: string,
  { frames: seen, task }: { frames: number; task: number },
  goal: number | null,
): void {
  const comparison = goal === null ? "baseline" : `goal ${goal} ms${task > goal ? "  MISSED" : ""}`;
  console.log(
    `  ${name.padEnd(28)} ${task.toFixed(2).padStart(6)} ms per frame, ${(seen / (SAMPLE_DURATION / 1_000)).toFixed(0)} frames per second; ${comparison}`,
  );
}
