/**
 * Measures every lab's opening screen at 1440 × 900, and how quickly the lab responds to a fault. The goals are at most
 * 16 controls, a canvas that covers 60% of the window, and a visible effect within a few simulated seconds.
 *
 * A fault counts as visible once the explanation pane reports a consequence, such as a lost message, a failed request,
 * or traffic that still gets through. If the pane never reports one, the result is Infinity.
 */
import { measureFirstScreen } from "../../e2e/pages/first-screen.ts";
import { scenarioIds } from "../../src/worker/scenarios.ts";
import { openBuilt } from "./browser.ts";

const FAULT_AT = 3_000_000;
const STEP = 100_000;
const LIMIT = 10_000_000;

const measured = await openBuilt("labs");
const { address, page } = measured;
await page.setViewportSize({ width: 1440, height: 900 });

interface Row {
  readonly lab: string;
  readonly controls: number;
  readonly canvas: number;
  readonly crash: number;
  readonly cut: number;
}

const rows: Row[] = [];
for (const lab of scenarioIds) {
  await open(lab);
  const { controls, canvasShare } = await measureFirstScreen(page);
  const server = page.locator('[data-node][aria-description^="Press to crash"]').first();
  const crash = await secondsUntilEffect(`crash ${await server.getAttribute("data-node")}`);
  await open(lab);
  const [a, b] = (await page.evaluate(() => window.netsplit.state())).nodes;
  const links = page.locator("[data-link]");
  const link = (await links.count()) > 0 ? await links.first().getAttribute("data-link") : null;
  const cut = await secondsUntilEffect(`cut ${link ?? `${a!.id}-${b!.id}`}`);
  rows.push({ lab, controls: controls.length, canvas: 100 * canvasShare, crash, cut });
}
await measured.close();

for (const { lab, controls, canvas, crash, cut } of rows)
  console.log(
    `  ${lab.padEnd(26)} ${controls} controls, canvas ${canvas.toFixed(0)}%, crash ${crash.toFixed(1)} s, cut ${cut.toFixed(1)} s`,
  );
for (const figure of ["controls", "canvas", "crash", "cut"] as const) {
  const sorted = rows.toSorted((a, b) => a[figure] - b[figure]);
  const [median, worst] = [sorted[rows.length >> 1]!, sorted.at(figure === "canvas" ? 0 : -1)!];
  console.log(
    `  ${figure.padEnd(9)} median ${median[figure].toFixed(1)}, worst ${worst[figure].toFixed(1)} (${worst.lab})`,
  );
}

async function open(lab: string): Promise<void> {
  await page.goto("about:blank");
  await page.goto(`${address}#/${lab}/lab?play=0`);
  await page.getByRole("region", { name: "Try this" }).waitFor();
  await page.evaluate((time) => window.netsplit.seek(time), FAULT_AT);
}

/** Injects a fault and returns the simulated seconds until the lab's explanation pane reports a consequence of it. */
function secondsUntilEffect(fault: string): Promise<number> {
  return page.evaluate(
    async ({ line, from, step, limit }) => {
      await window.netsplit.do(line);
      for (let waited = 0; waited <= limit; waited += step) {
        await window.netsplit.seek(from + waited);
        await new Promise(requestAnimationFrame);
        if (!document.querySelector('[data-outcome="waiting"], [data-outcome="idle"]'))
          return waited / 1_000_000;
      }
      return Infinity;
    },
    { line: fault, from: FAULT_AT, step: STEP, limit: LIMIT },
  );
}
