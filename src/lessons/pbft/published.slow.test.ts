/** Measures the cost of a stalling primary, and checks the message counts that the lesson quotes. */
import { expect, test } from "vitest";
import type { Run } from "../../sim/run.ts";
import { perSecond, throughput, type Throughput } from "../../protocols/pbft/throughput.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const measuredIn = ({ world, scenario: { metrics } }: Run) =>
  world.metrics[metrics.indexOf(throughput as never)] as Throughput;

test.each([
  { delay: 1, stall: 996, honest: 2_000, left: 0.00499002, tolerance: 0.0008 },
  { delay: 10, stall: 960, honest: 200, left: 0.0490196, tolerance: 0.006 },
])(
  "with ten clients and $delay ms per hop, $left of the throughput remains",
  ({ delay, stall, honest, left, tolerance }) => {
    const busy = `set clients 10; set workload busy; latency all ${delay}ms`;
    const run = play(scenario, `${busy}; at ${30 * delay}ms set stall ${stall}`, 6);
    const { tallies, view } = measuredIn(run);
    const [before, after] = tallies.map((tally) => perSecond(tally, run.world)) as [number, number];
    expect(Math.abs(before - honest)).toBeLessThan(honest / 20);
    expect(Math.abs(after / before - left)).toBeLessThan(tolerance);
    expect(view).toBe(0);
    // The count agrees with the rate: five rounds of ten requests fit in the rest of the six seconds.
    expect(tallies[1]!.requests).toBe(50);
  },
);

test("scene 8 measures the numbers in its captions", () => {
  expect(figureOf(play(scenario, "8-stall.txt", 5.9), "throughput")).toMatchObject({
    rows: [
      { cells: [{ text: "2000" }, { text: "2000" }] },
      { cells: [{ text: "10" }, { text: "10" }] },
    ],
    below: "View changes: 0",
  });
});

test("the measurement restarts when the latency changes", () => {
  const lines = "set workload busy; latency all 50ms; at 1s latency all 10ms";
  expect(figureOf(play(scenario, lines, 1.5), "throughput")).toMatchObject({
    rows: [{ cells: [{ text: "40" }, { text: "40" }] }],
  });
});

test.each([
  [4, 24 + 2 * 4],
  [7, 84 + 2 * 7],
])("a request to %i replicas takes %i messages", (replicas, messages) => {
  const lines = `set replicas ${replicas}; set workload off; at 1s client c1 write x Oslo`;
  expect(play(scenario, lines, 5).world.counters.sent).toBe(messages);
});
