/** Compares the cost of a rebalance with the formulas: detection / n + pause if it is eager, (detection + pause) / n if it is cooperative. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import type { Run } from "../../sim/run.ts";
import { play } from "../testing/play.ts";
import { lagIn, MAIL, topicIn } from "../../protocols/publish-subscribe/metrics.ts";
import { scenario } from "./scenario.ts";
import { rebalanceDowntime } from "../../protocols/publish-subscribe/rebalance-downtime.ts";

const played = (lines: string, seconds: number) => play(scenario, lines, seconds);

function read({ world }: Run, id: string): number {
  const index = scenario.metrics.indexOf(rebalanceDowntime);
  const stops = world.metrics[index] as ReturnType<typeof rebalanceDowntime.start>;
  return rebalanceDowntime.read(stops, world).find((metricValue) => metricValue.id === id)!.value!;
}

const mailIn = ({ world }: Run) => topicIn(world).groups[MAIL]!;

test.each([
  { protocol: "eager", detection: 45, seconds: 9.5, percent: 100 },
  { protocol: "cooperative", detection: 45, seconds: 5, percent: 10 },
  { protocol: "eager", detection: 10, seconds: 6, percent: 100 },
])(
  "one of ten crashes, $protocol, detected after $detection s: $seconds s of stalling",
  ({ protocol, detection, seconds, percent }) => {
    // The crash follows a heartbeat, so that detection takes the whole session timeout.
    // No member has a batch to finish when the rebalance begins, so that the pause is the setup time.
    const run = played(
      `set others none; set consumers 10; set partitions 10; set setup 5s; set session ${detection}s
    set rebalancing ${protocol}; latency all 5ms; at 18.01s crash c10
    at ${16 + detection}s set workload off; at ${19 + detection}s set workload on`,
      17 + detection,
    );
    expect(read(run, "standing")).toBe(10);
    run.seek(run.time + 2 * SECOND);
    const { committed } = mailIn(run);
    run.seek(run.time + 4 * SECOND);
    expect(read(run, "standing")).toBe(percent);
    expect(mailIn(run).committed.join() === committed.join()).toBe(protocol === "eager");
    run.seek(run.time + 5 * SECOND);
    const measured = read(run, "standstill") / 1_000;
    console.log(`${protocol}: ${measured} s measured, ${seconds} s computed`);
    expect(Math.abs(measured - seconds)).toBeLessThan(0.1);
  },
);

test.each([1, 2, 5])("a batch of %i takes 0.4 s, and 0.3 s for each event", (batch) => {
  const run = played(
    `set consumers 1; set partitions 1; set batch ${batch}; latency all 100ms; crash c1; at 20s restart c1`,
    20.2 + 10 * (0.4 + 0.3 * batch),
  );
  expect(mailIn(run).committed).toEqual([10 * batch]);
});

test("a cooperative group takes two rebalances to move one partition to a new member", () => {
  const run = played("set rebalancing cooperative; crash c3; at 8s restart c3", 7);
  const { generation } = mailIn(run);
  run.seek(14 * SECOND);
  const moved = mailIn(run).owners.filter((owner) => owner!.since > generation);
  expect(moved).toEqual([{ id: "c3", since: generation + 2 }]);
});

test("a member that sends heartbeats but receives nothing blocks a rebalance for a minute", () => {
  const run = played("at 5s cut broker>c1; at 5s crash c2; at 9s set workload off", 65);
  expect(mailIn(run).rebalancing).toBe(true);
  run.seek(80 * SECOND);
  expect(lagIn(run.world)).toBe(0);
});

test.each([
  ["crash broker", 100],
  ["pause broker", 100],
  ["cut broker>c1", 33],
  ["cut c1>broker", 33],
  ["cut shop-broker", 0],
])("after “%s”, %i percent of the partitions are stalled", (fault, percent) => {
  expect(read(played(`at 5s ${fault}`, 6), "standing")).toBe(percent);
});

test("a partition that fills its batches does not starve a quiet one", () => {
  const busy = Array.from(
    { length: 30 },
    (_, i) => `at ${900 + 300 * i}ms client shop publish Ann`,
  );
  const start = "set workload off; set consumers 1; set batch 2; at 0.5s client shop publish Bob";
  const run = played([start, "at 0.5s client shop publish Ann", ...busy].join("; "), 10);
  expect(mailIn(run).committed[1]).toBe(1);
});
