/**
 * Compares the cost of a gap and the crash drill’s results with their formulas. NETSPLIT_SAMPLE sets the sample size.
 */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { tally, type Trials } from "../../sdk/crash-experiment.ts";
import { play } from "../testing/play.ts";
import { crashExperiment, gap, type Progress } from "../../protocols/multi-paxos/metrics.ts";
import { scenario as whole } from "./scenario.ts";

const scenario = { ...whole, monitors: [], metrics: [gap, crashExperiment] };
const sample = (usual: number) => Number(process.env["NETSPLIT_SAMPLE"] ?? usual);
const fourSigma = (rate: number, n: number) => 4 * Math.sqrt((rate * (1 - rate)) / n);

const START = "seed 1; set workload off; latency all 10ms";
const LEAD = "at 0s fire n1 electionTimeout";

test.each([
  { quorum: "2", load: 1000, lost: ["n2", "n3"], computed: 500, tolerance: 12 },
  { quorum: "2", load: 1000, lost: ["n2"], computed: 0, tolerance: 0 },
  { quorum: "all", load: 1000, lost: ["n2"], computed: 500, tolerance: 12 },
  { quorum: "2", load: 100, lost: ["n2", "n3"], computed: 50, tolerance: 2 },
])(
  "quorum $quorum, $load commands per second, accepts for $lost lost: $computed slots wait",
  ({ quorum, load, lost, computed, tolerance }) => {
    const lines = [
      `${START}; set quorum ${quorum}; ${LEAD}; at 100ms set load ${load}`,
      ...lost.map((node) => `at 199.5ms loss n1>${node} 100%`),
      "at 200.5ms loss all 0%",
    ];
    const { most, retried } = play(scenario, lines.join("; "), 0.8).world.metrics[0] as Progress;
    console.log(`behind the gap: ${most} measured, ${computed} computed`);
    expect(retried).toBe(computed === 0 ? 0 : 1);
    expect(Math.abs(most - computed)).toBeLessThanOrEqual(tolerance);
  },
);

test("at 5% loss, 0.95% of the slots need a resend", () => {
  const script = `${START}; ${LEAD}; at 100ms set load 100; at 100ms loss all 5%`;
  const run = play(scenario, script, sample(10_000) / 100);
  const { slots, retried } = run.world.metrics[0] as Progress;
  console.log(`resent: ${retried / slots} of ${slots} slots, 0.00950625 computed`);
  expect(Math.abs(retried / slots - 0.00950625)).toBeLessThan(fourSigma(0.00950625, slots));
});

test.each([
  { servers: 3, loss: 10, crashes: 2_000, computed: 0.0099 },
  { servers: 3, loss: 30, crashes: 600, computed: 0.0819 },
  { servers: 5, loss: 30, crashes: 700, computed: 0.026271 },
])(
  "$servers servers, $loss percent loss: $computed of the crashes keep the second command without the first",
  ({ servers, loss, crashes: usual, computed }) => {
    const script = `${START}; set servers ${servers}; set drill on; loss all ${loss}%`;
    const run = play(scenario, script, 0);
    const counted = () => tally(run.world.metrics[1] as Trials);
    while (counted().crashes < sample(usual)) run.seek(run.time + 100 * SECOND);
    const { crashes, secondOnly } = counted();
    console.log(`second only: ${secondOnly / crashes} of ${crashes} crashes, ${computed} computed`);
    expect(Math.abs(secondOnly / crashes - computed)).toBeLessThan(fourSigma(computed, crashes));
  },
);
