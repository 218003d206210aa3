/**
 * Compares the simulation with published results: the time to the first ping, the bound in §4.3, and memberlist's
 * formulas. Each measurement is the mean of independent runs and must be within four standard errors of the published
 * value.
 */
import { describe, expect, test } from "vitest";
import { MILLISECOND, SECOND } from "#sdk";
import { emptyScript } from "../../sim/intervention.ts";
import { Run } from "../../sim/run.ts";
import type { Ping } from "./messages.ts";
import { firstPings } from "./metrics.ts";
import { retransmitLimit } from "./parameters.ts";
import {
  expectedFirstDetection,
  expectedRoundRobin,
  geometricShare,
  infectedAfter,
  memberlistRetransmits,
  memberlistSuspicion,
  roundRobinShare,
} from "./published.ts";
import { group } from "./testing/group.ts";
import fixture from "./published.fixture.json";

describe("the formulas give the published figures", () => {
  test("periods to the first detection, and their limit e/(e − 1)", () => {
    for (const [n, mean] of Object.entries(fixture.swim.firstDetection))
      expect(expectedFirstDetection(Number(n)), n).toBeCloseTo(mean, 4);
    expect(expectedFirstDetection(1_000_000)).toBeCloseTo(fixture.swim.limit, 5);
  });

  test("memberlist’s suspicion timeout and retransmit limit", () => {
    const { suspicionTimeout_mult3_interval1s_div3_ms: times, retransmitLimit_mult3: limits } =
      fixture.memberlist;
    for (const [n, ms] of Object.entries(times))
      expect((1_000 * memberlistSuspicion(3, Number(n))) / 3, n).toBeCloseTo(ms, 6);
    for (const [n, limit] of Object.entries(limits))
      expect(memberlistRetransmits(3, Number(n)), n).toBe(limit);
  });
});

test("the formulas are distributions, and agree with each other", () => {
  expect(expectedFirstDetection(8)).toBeCloseTo(1 / (1 - (6 / 7) ** 7), 12);
  for (const n of [8, 10, 12]) {
    const periods = Array.from({ length: 200 }, (_, i) => i + 1);
    const sum = (of: (period: number) => number) => periods.reduce((s, p) => s + of(p), 0);
    expect(sum((p) => geometricShare(n, p))).toBeCloseTo(1, 9);
    expect(sum((p) => p * geometricShare(n, p))).toBeCloseTo(expectedFirstDetection(n), 9);
    expect(sum((p) => roundRobinShare(n, p))).toBeCloseTo(1, 9);
    expect(sum((p) => p * roundRobinShare(n, p))).toBeCloseTo(expectedRoundRobin(n), 9);
    // Round robin favors the members that have waited longest.
    expect(expectedRoundRobin(n)).toBeLessThan(expectedFirstDetection(n));
  }
});

test("the paper’s model of infection: all but n^−(2λ−2) after λ ln n periods", () => {
  const n = 8;
  for (const lambda of [1, 1.5, 2])
    expect(n - infectedAfter(n, lambda * Math.log(n))).toBeCloseTo(n ** (2 - 2 * lambda), 0);
});

/** Returns one run's mean periods to the first ping, and the percentage of waits that took one period. */
function measure(members: number, order: string, seed: number) {
  const scenario = group(members, { metrics: [firstPings] });
  const run = new Run(scenario, { ...emptyScript(scenario.id, seed), parameters: { order } });
  run.seek(20 * SECOND);
  const { waits } = run.world.metrics[0] as ReturnType<typeof firstPings.start>;
  const count = waits.reduce((sum, wait) => sum + wait, 0);
  return {
    mean: waits.reduce((sum, wait, i) => sum + (i + 1) * wait, 0) / count,
    first: (100 * waits[0]!) / count,
  };
}

function pooled(figures: readonly number[]): { mean: number; error: number } {
  const mean = figures.reduce((a, b) => a + b, 0) / figures.length;
  const squares = figures.reduce((sum, figure) => sum + (figure - mean) ** 2, 0);
  return { mean, error: Math.sqrt(squares / (figures.length - 1) / figures.length) };
}

describe.each([
  [8, "random", expectedFirstDetection, geometricShare],
  [12, "random", expectedFirstDetection, geometricShare],
  [8, "round-robin", expectedRoundRobin, roundRobinShare],
  [12, "round-robin", expectedRoundRobin, roundRobinShare],
] as const)("%d members, %s", (members, order, expected, share) => {
  test("periods to the first ping are as published", () => {
    const runs = Array.from({ length: 16 }, (_, i) => measure(members, order, i + 1));
    const mean = pooled(runs.map((run) => run.mean));
    console.log(
      `${order}, ${members}: ${mean.mean.toFixed(3)} ± ${mean.error.toFixed(3)} measured, ${expected(members).toFixed(4)} published`,
    );
    expect(mean.error, "the measurement is precise enough").toBeLessThan(0.03);
    expect(Math.abs(mean.mean - expected(members))).toBeLessThan(4 * mean.error);
    const first = pooled(runs.map((run) => run.first));
    expect(Math.abs(first.mean - 100 * share(members, 1))).toBeLessThan(4 * first.error);
  });
});

test("round robin pings each target within 2n − 1 periods, and no update exceeds its retransmit limit", () => {
  for (let seed = 1; seed <= 6; seed++) {
    const scenario = group(8);
    const run = new Run(scenario, {
      ...emptyScript(scenario.id, seed),
      steps: [
        { at: 2 * SECOND, what: { type: "pause", node: "n3" } },
        { at: 4 * SECOND, what: { type: "resume", node: "n3" } },
      ],
    });
    run.seek(25 * SECOND);
    const last = new Map<string, number>();
    const notified = new Map<string, number>();
    let longest = 0;
    for (const event of run.events(1, run.trace.last)) {
      if (event.type !== "send") continue;
      const { updates } = event.data.message as Ping;
      for (const { member, status, incarnation } of updates) {
        // Updates about the sender and receiver are exempt from the limit.
        if (member === event.node || member === event.peer || status !== "suspect") continue;
        const rumor = `${event.node} tells ${member} ${incarnation}`;
        if ((event.data.message.type as string) !== "PingReq")
          notified.set(rumor, (notified.get(rumor) ?? 0) + 1);
      }
      if (event.data.message.type !== "Ping" || (event.data.message as Ping).for !== null) continue;
      const pair = `${event.node}>${event.peer}`;
      if (last.has(pair) && event.node !== "n3")
        longest = Math.max(longest, event.time - last.get(pair)!);
      last.set(pair, event.time);
    }
    expect(longest / (500 * MILLISECOND)).toBeLessThanOrEqual(2 * 8 - 1);
    expect(longest / (500 * MILLISECOND)).toBeGreaterThan(8);
    expect(notified.size).toBeGreaterThan(3);
    expect(Math.max(...notified.values())).toBeLessThanOrEqual(retransmitLimit(8));
  }
});
