/**
 * Measures the space-time diagram on runs of 10,000 and 100,000 events, in headless Chromium without a GPU at 1280×720.
 * There are two measurements:
 * - The time from clicking the tab to the first draw, including indexing. The goal is 0.5 s for 10,000 events.
 * - The main-thread time per frame (CDP's TaskDuration) while panning with most events in view. The goal is 8 ms of the
 * 16.7 ms available at 60 fps.
 *
 * For comparison, ShiViz takes 4–8 s to draw 10,000 events, and has to move that many DOM elements to pan.
 */
import { openBuilt } from "./browser.ts";

const { address, page, session, ...measured } = await openBuilt("spacetime");

console.log(`  ${"ShiViz, 10,000 events".padEnd(30)} 4,000–8,000 ms to draw; baseline`);
await measure("10,000 events", 10_000, { draw: 500, pan: 8 });
await measure("100,000 events", 100_000, { draw: 2_000, pan: 16 });
await measured.close();

async function measure(
  name: string,
  events: number,
  goal: { readonly draw: number; readonly pan: number },
): Promise<void> {
  await page.goto(`${address}#/raft-election/lab`);
  await page.reload();
  await page.waitForFunction(() => window.netsplit?.state()?.scenario === "raft-election");
  await page.evaluate(async (wanted) => {
    const { netsplit } = window;
    await netsplit.ready;
    netsplit.pause();
    while (netsplit.state().event < wanted) await netsplit.seek(netsplit.state().time + 20_000_000);
  }, events);
  const shown = await page.evaluate(() => window.netsplit.state().event);
  const moreTools = page.getByRole("button", { name: "More tools" });
  if ((await moreTools.getAttribute("aria-expanded")) === "false") await moreTools.click();
  // Open the tab once to load its code, so that only indexing and drawing are timed.
  await page.getByRole("tab", { name: "Space-time diagram" }).click();
  await page.locator("canvas[data-spacetime]").waitFor();
  await page.getByRole("tab", { name: "Event log" }).click();
  const first = await page.evaluate(async () => {
    const tab = [...document.querySelectorAll<HTMLElement>("[role=tab]")].find((element) =>
      element.textContent?.startsWith("Space"),
    );
    const began = performance.now();
    tab?.click();
    while (!document.querySelector("canvas[data-spacetime]"))
      await new Promise(requestAnimationFrame);
    // Wait one more animation frame, so that the measured time includes painting the diagram.
    await new Promise(requestAnimationFrame);
    return performance.now() - began;
  });
  await page.getByRole("button", { name: "Zoom to fit" }).click();
  await page.getByRole("button", { name: "Zoom in" }).click();
  const all = await measurePanning();
  for (let i = 0; i < 8; i++) await page.getByRole("button", { name: "Zoom in" }).click();
  const some = await measurePanning();
  const line = (what: string, value: number, most: number): string =>
    `${what} ${value.toFixed(1)} ms, goal ${most} ms${value > most ? "  MISSED" : ""}`;
  console.log(`  ${name} (${shown.toLocaleString("en")})`);
  console.log(`    ${line("first draw, including indexing:", first, goal.draw)}`);
  console.log(
    `    ${line("panning frame, most events in view:", all.task, goal.pan)}; ${all.rate} frames per second`,
  );
  console.log(
    `    ${line("panning frame, some events in view:", some.task, goal.pan)}; ${some.rate} frames per second`,
  );
}

/** Pans back and forth once per frame for 4 wall seconds. Returns the main-thread ms per frame and the frame rate. */
async function measurePanning(): Promise<{ task: number; rate: string }> {
  const task = async (): Promise<number> => {
    const { metrics } = await session.send("Performance.getMetrics");
    return metrics.find((metric) => metric.name === "TaskDuration")!.value;
  };
  const before = await task();
  const frames = await page.evaluate(async () => {
    const canvas = document.querySelector<HTMLElement>("canvas[data-spacetime]")!;
    const draws = (): number => Number(canvas.dataset["spacetime"]);
    const [began, first] = [performance.now(), draws()];
    for (let i = 0; performance.now() - began < 4_000; i++) {
      const deltaX = i % 80 < 40 ? 6 : -6;
      canvas.dispatchEvent(new WheelEvent("wheel", { deltaX, cancelable: true }));
      await new Promise(requestAnimationFrame);
    }
    return draws() - first;
  });
  return { task: (1_000 * ((await task()) - before)) / frames, rate: (frames / 4).toFixed(0) };
}
