/** Compares the measured latencies with the bounds of Attiya and Welch. */
import { expect, test } from "vitest";
import { MILLISECOND, SECOND } from "#sdk";
import { emptyScript } from "../../sim/intervention.ts";
import { Run } from "../../sim/run.ts";
import { boundsOf, worstCaseLatency } from "../../protocols/consistency-models/metrics.ts";
import { STORES, type Store } from "../../protocols/consistency-models/state.ts";
import { scenario } from "./scenario.ts";

/** The default delays in `scenario.ts`. */
const DELAYS = { d: 240 * MILLISECOND, u: 160 * MILLISECOND };

/** Returns the slowest read and write in 30 seconds, in µs. */
function slowest(store: Store): { read: number; write: number } {
  const run = new Run(scenario, { ...emptyScript(scenario.id, 1), parameters: { store } });
  run.seek(30 * SECOND);
  const { metrics } = run.scenario;
  const index = metrics.findIndex(({ id }) => id === "cost");
  const metricValues = metrics[index]!.read(run.world.metrics[index], run.world);
  const value = (id: string) =>
    metricValues.find((reading) => reading.id === id)!.value! * MILLISECOND;
  return { read: value("slowest-read"), write: value("slowest-write") };
}

test.each(STORES)("the %s store's latency is between its lower and upper bounds", (store) => {
  const { read, write } = slowest(store);
  const least = boundsOf(store, DELAYS);
  const most = worstCaseLatency(store, DELAYS);
  console.log(
    `${store}: read ${read / MILLISECOND} ms, write ${write / MILLISECOND} ms; at least ${(least.together ?? 0) / MILLISECOND} ms together`,
  );
  expect(read).toBeGreaterThanOrEqual(least.read ?? 0);
  expect(write).toBeGreaterThanOrEqual(least.write ?? 0);
  expect(read + write).toBeGreaterThanOrEqual(least.together ?? 0);
  expect(read).toBeLessThanOrEqual(most.read);
  expect(write).toBeLessThanOrEqual(most.write);
});

test("one seed gives every store the same workload", () => {
  const workloadFor = (store: Store) => {
    const run = new Run(scenario, { ...emptyScript(scenario.id, 3), parameters: { store } });
    run.seek(12 * SECOND);
    return run
      .events(1, run.trace.last)
      .filter((event) => event.type === "call" && event.node === "c2")
      .slice(0, 10)
      .map((event) => (event.type === "call" ? event.data.operation : null));
  };
  const [strong, ...others] = STORES.map(workloadFor);
  expect(strong).toHaveLength(10);
  for (const other of others) expect(other).toEqual(strong);
});
