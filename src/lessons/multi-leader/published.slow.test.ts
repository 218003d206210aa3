/**
 * Compares conflicts per second with N (N − 1) w² d / rows. With only 100 rows, even a short run has hundreds of
 * conflicts.
 */
import { expect, test } from "vitest";
import { play } from "../testing/play.ts";
import { conflicts, rateOf, type Conflicts } from "../../protocols/multi-leader/metrics.ts";
import { scenario as whole } from "./scenario.ts";

const scenario = { ...whole, monitors: [], metrics: [conflicts] };

function rate(leaders: number, seconds: number, more: string): number {
  const script = `seed 1; set workload off; set load on; set leaders ${leaders}; ${more}`;
  const { world } = play(scenario, script, seconds);
  return rateOf(world.metrics[0] as Conflicts, world)!;
}

test("with simultaneous propagation, ten times the leaders have 110 times the conflicts", () => {
  const [ten, hundred] = [rate(10, 200, "latency all 1s"), rate(100, 5, "latency all 1s")];
  expect(Math.abs(ten - 0.9)).toBeLessThan(0.18);
  expect(Math.abs(hundred - 99)).toBeLessThan(8);
  expect(Math.abs(hundred / ten - 110)).toBeLessThan(22);
});

test("with staggered propagation, they have about 1,000 times the conflicts", () => {
  const [ten, hundred] = [rate(10, 400, "set told in-turn"), rate(100, 11, "set told in-turn")];
  expect(Math.abs(hundred / ten - 1000)).toBeLessThan(200);
});

test("without version vectors, crossing writes leave the copies different", () => {
  const { world } = play(whole, "2-swap.txt", 20);
  expect(world.results.map(({ verdict }) => verdict)).toEqual(["violated", "violated", "holds"]);
});
