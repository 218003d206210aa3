/**
 * Measures how long the home page takes to become usable with a warm cache, and how long a lesson takes to start
 * playing after it's clicked on the map. Times are wall ms over several page loads. The goal is one second for each.
 */
import { openBuilt } from "./browser.ts";

const VISITS = 9;
const GOAL = 1_000;

const measured = await openBuilt("home");
const { address, page } = measured;
// The home page opens as a list unless the user chose the map.
await page.addInitScript(
  () => location.protocol === "http:" && localStorage.setItem("netsplit.home", "map"),
);
const ready: number[] = [];
const plays: number[] = [];
// The first visit fills the cache.
for (let visit = 0; visit <= VISITS; visit++) {
  await page.goto("about:blank");
  await page.goto(`${address}#/`);
  const lesson = page.locator('[data-lesson="raft-election"]');
  await lesson.waitFor();
  const seen = await page.evaluate(() => performance.now());
  // Wait as a real user would before clicking. This gives the first lesson time to load in the background.
  await page.waitForTimeout(700);
  const began = await page.evaluate(() => performance.now());
  await lesson.click();
  const played = await page.evaluate(
    () =>
      new Promise<number>((resolve) => {
        const poll = (): void => {
          const { scenario, playing, time } = window.netsplit.state();
          const drawn = document.querySelector('[data-node="n1"]') !== null;
          if (scenario === "raft-election" && playing && time > 0 && drawn)
            resolve(performance.now());
          else requestAnimationFrame(poll);
        };
        poll();
      }),
  );
  if (visit === 0) continue;
  ready.push(seen);
  plays.push(played - began);
}
row("home page, ready for input", ready);
row("a lesson from the map, playing", plays);
await measured.close();

function row(name: string, times: readonly number[]): void {
  const sorted = times.toSorted((a, b) => a - b);
  const median = sorted[Math.floor(sorted.length / 2)]!;
  const worst = sorted.at(-1)!;
  const warning = worst > GOAL ? "  MISSED" : "";
  console.log(
    `  ${name.padEnd(32)} median ${median.toFixed(0)} ms, worst ${worst.toFixed(0)} ms of ${times.length}; goal ${GOAL} ms${warning}`,
  );
}
