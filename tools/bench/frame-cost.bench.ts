/**
 * Compares the cost of a frame with an older build, and measures the frame rate with a 6× slower CPU (goal 30 fps).
 *
 * The cost is the main thread's time per display frame while a lab plays (goal: at most 1.25 times the baseline's). Set
 * `NETSPLIT_BASELINE` to the `dist` folder of the older build. The builds take turns, and each one's best round counts.
 *
 * A frame in which nothing moves is cheap, so the frame rate is also reported for the frames that redraw the canvas.
 */
import { deflateRawSync } from "node:zlib";
import { preview } from "vite";
import { openBuilt } from "./browser.ts";

const ROUNDS = 2;
const SLOWDOWN = 6;
/** How long each sample lasts, in wall ms. */
const SAMPLE_DURATION = 3_000;
/** A sample with a slowed CPU is longer, so that it includes both busy and quiet moments. */
const SLOW_SAMPLE_DURATION = 10_000;

const SIZES = {
  "5 nodes": "scenario raft-election",
  "100 nodes": "scenario gossip\nset members 100\nset k never",
  "1,000 nodes": "scenario gossip\nset members 1000\nset k never",
};

const built = await openBuilt("frame-cost");
const { page, session } = built;
await page.setViewportSize({ width: 1440, height: 900 });
const outDir = process.env["NETSPLIT_BASELINE"];
const older = outDir
  ? await preview({ configFile: false, base: "./", build: { outDir }, preview: { port: 0 } })
  : null;

for (const [name, script] of Object.entries(SIZES)) {
  let [now, before] = [Infinity, Infinity];
  for (let round = 0; round < ROUNDS; round++) {
    if (older)
      before = Math.min(before, (await measure(older.resolvedUrls!.local[0]!, script)).cost);
    now = Math.min(now, (await measure(built.address, script)).cost);
  }
  const comparison = older
    ? `; baseline ${before.toFixed(2)} ms, × ${(now / before).toFixed(2)}${now > 1.25 * before ? "  MISSED" : ""}`
    : "";
  console.log(`  ${name.padEnd(16)} ${now.toFixed(2)} ms per frame${comparison}`);
}
for (const lesson of ["cap", "microservices"]) {
  const { rate, drawingRate } = await measure(built.address, `scenario ${lesson}`, SLOWDOWN);
  const format = (fps: number): string => `${fps.toFixed(0)}${fps < 30 ? " (MISSED)" : ""}`;
  console.log(
    `  ${lesson.padEnd(16)} ${SLOWDOWN} times slower: ${format(rate)} frames per second, and ${format(drawingRate)} while redrawing`,
  );
}
await older?.close();
await built.close();

/**
 * Plays a script in the lab from 12 simulated seconds. Returns the wall ms per frame, the frames per second, and the
 * same rate for only the frames that redrew the canvas.
 */
async function measure(
  address: string,
  script: string,
  slowdown = 1,
): Promise<{ cost: number; rate: number; drawingRate: number }> {
  const lesson = script.split(/\s/)[1]!;
  await page.goto("about:blank");
  await page.goto(
    `${address}#/${lesson}/lab?run=${deflateRawSync(`${script}\n`).toString("base64url")}`,
  );
  await page.waitForFunction((id) => window.netsplit?.state()?.scenario === id, lesson);
  await page.evaluate(async () => {
    await window.netsplit.seek(12_000_000);
    window.netsplit.play();
  });
  await session.send("Emulation.setCPUThrottlingRate", { rate: slowdown });
  await page.waitForTimeout(1_500);
  const before = await taskSeconds();
  const duration = slowdown === 1 ? SAMPLE_DURATION : SLOW_SAMPLE_DURATION;
  const { frames, drawingRate } = await page.evaluate(async (span) => {
    const { dataset } = document.querySelector<HTMLElement>("canvas[data-draws]")!;
    const drawing = { frames: 0, time: 0 };
    let count = 0;
    for (const end = performance.now() + span; performance.now() < end; count++) {
      const [began, draws] = [performance.now(), dataset["draws"]];
      await new Promise(requestAnimationFrame);
      if (dataset["draws"] === draws) continue;
      drawing.frames++;
      drawing.time += performance.now() - began;
    }
    return { frames: count, drawingRate: (1_000 * drawing.frames) / drawing.time };
  }, duration);
  const cost = (1_000 * ((await taskSeconds()) - before)) / frames;
  await session.send("Emulation.setCPUThrottlingRate", { rate: 1 });
  return { cost, rate: (1_000 * frames) / duration, drawingRate };
}

async function taskSeconds(): Promise<number> {
  const { metrics } = await session.send("Performance.getMetrics");
  return metrics.find((metric) => metric.name === "TaskDuration")!.value;
}
