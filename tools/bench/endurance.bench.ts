/**
 * Simulates a long lecture by playing for ten minutes at top speed. Each minute, it prints the page's memory use and
 * the main-thread time per frame. The baseline is the first minute. Memory levels off once the page starts discarding
 * old events.
 */
import { openBuilt } from "./browser.ts";

const MINUTES = 10;
const { address, page, session, ...measured } = await openBuilt("endurance");

async function sample() {
  await session.send("HeapProfiler.collectGarbage");
  const { metrics } = await session.send("Performance.getMetrics");
  const metric = (wanted: string): number => metrics.find(({ name }) => name === wanted)!.value;
  const draws = Number(await page.locator("canvas[data-draws]").getAttribute("data-draws"));
  const { event } = await page.evaluate(() => window.netsplit.state());
  return { draws, event, busy: 1000 * metric("ThreadTime"), heap: metric("JSHeapUsedSize") / 1e6 };
}

await page.goto(`${address}#/cap/lab`);
await page.locator("canvas[data-draws]").waitFor();
for (let faster = 0; faster < 8; faster++) await page.keyboard.press("]");
let before = await sample();
for (let minute = 1; minute <= MINUTES; minute++) {
  await page.waitForTimeout(60_000);
  const now = await sample();
  const frame = (now.busy - before.busy) / (now.draws - before.draws);
  console.log(
    `  minute ${minute}: ${now.event} events, ${now.heap.toFixed(0)} MB, ${frame.toFixed(1)} ms per frame`,
  );
  before = now;
}
await measured.close();
