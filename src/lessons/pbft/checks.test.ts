import { faultsOf, quorumOf } from "../../protocols/pbft/state.ts";
import { expect, test } from "vitest";
import { logEvent, resultAfter } from "../testing/feed.ts";
import { figureOf, metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const BUSY = "set workload busy; latency all 10ms";

test("a cluster that executes nothing has no throughput", () => {
  const run = play(scenario, `${BUSY}; at 2s crash r2; at 2s crash r3`, 60);
  expect(metricValueOf(run, "rate").value).toBe(0);
  expect(figureOf(run, "throughput")).toMatchObject({
    rows: [{ cells: [{ text: "1.3" }, null] }],
    note: expect.stringContaining("r2 is down"),
    stale: true,
  });
  expect(resultOf(run, "clients-served").verdict).toBe("not-checked");
});

test("a client that is cut off lowers the rate, and the formula doesn't return after the repair", () => {
  const run = play(scenario, `${BUSY}; at 0.1s partition c2 | c1 r0 r1 r2 r3; at 1s heal`, 1.1);
  expect(metricValueOf(run, "rate").value).toBeLessThan(25);
  expect(figureOf(run, "throughput")).toMatchObject({ rows: [{ cells: [{}, null] }] });
});

test("a replica that left its view alone stays out until the next view change", () => {
  const script = "at 3s cut r3-r0; at 3s cut r3-r1; at 3s cut r3-r2; at 7s heal; at 30s crash r2";
  const run = play(scenario, script, 29);
  expect(run.world.node("r3").stateName).toBe("changing");
  expect(resultOf(run, "clients-served").verdict).toBe("holds");
  run.seek(45_000_000);
  expect(run.world.node("r3").stateName).toBe("backup");
  expect(resultOf(run, "clients-served").verdict).toBe("holds");
});

test("at every size, two quorums share a correct replica, and the correct replicas form a quorum", () => {
  for (let n = 4; n <= 13; n++) {
    const group = { replicas: Array.from({ length: n }, (_, i) => `r${i}`) };
    expect(2 * quorumOf(group) - n, `n = ${n}`).toBeGreaterThan(faultsOf(group));
    expect(quorumOf(group), `n = ${n}`).toBeLessThanOrEqual(n - faultsOf(group));
  }
});

test.each([
  { split: "r0 r1 r2 c1 | r3 r4 r5 c2", served: false },
  { split: "r0 r1 r2 r3 c1 | r4 r5 c2", served: true },
])("six replicas need a quorum of four: $split", ({ split, served }) => {
  const script = `set replicas 6; set workload off; at 0s partition ${split}; at 1s client c1 write x A`;
  expect(play(scenario, script, 4).world.node("c1").calls.length === 0).toBe(served);
});

test.each([
  ["agreement", "executed"],
  ["one-certificate", "prepared"],
])("%s says when a replica is too far behind to be compared", (id, name) => {
  const run = play(scenario, "", 0);
  const taken = (node: string, seq: number, digest: string) =>
    logEvent(node, name, { view: 0, seq, digest });
  const history = Array.from({ length: 70 }, (_, i) => taken("r0", i + 1, "c1 a"));
  const verdictAt = (seq: number) =>
    resultAfter(run, id, [...history, taken("r1", seq, "c1 b")]).verdict;
  expect([6, 7, 71].map(verdictAt)).toEqual(["not-checked", "violated", "holds"]);
});
