/** Tests that a write takes n + 1 network delays, a read takes 2, and the tail limits read throughput. */
import { expect, test } from "vitest";
import { MILLISECOND } from "#sdk";
import { play } from "../testing/play.ts";
import { throughput } from "../../protocols/chain-replication/metrics.ts";
import { scenario } from "./scenario.ts";

test.each([
  [10, "write x 1", 11],
  [3, "write x 1", 4],
  [10, "read x", 2],
])("%i replicas: %s takes %i delays", (replicas, operation, delays) => {
  const script = `set workload off; set replicas ${replicas}; latency all 70ms; at 1s client c1 ${operation}`;
  const [call, answer] = play(scenario, script, 3).history();
  expect((answer!.time - call!.time) / (70 * MILLISECOND)).toBe(delays);
});

test.each([
  ["tail", 1000],
  ["apportioned", 10_000],
])("ten servers that answer 1,000 reads per second each, %s: %i", (reads, computed) => {
  const script = `set workload off; set replicas 10; set load on; set reads ${reads}`;
  const { world } = play(scenario, script, 5);
  const rates = world.metrics[scenario.metrics.indexOf(throughput)] as never;
  const { value } = throughput.read(rates, world)[0]!;
  expect(Math.abs(value! / computed - 1)).toBeLessThan(0.01);
  expect(throughput.read(rates, world)[1]).toMatchObject({ id: "readers", value: computed / 1000 });
});

test("a head that loses its disk is removed and rejoins with every write", () => {
  const script = `set workload off; at 1s client c1 write x A; at 2s crash n1; at 2.1s restart n1 wiped; at 9s client c2 read x`;
  const run = play(scenario, script, 14);
  expect(run.history().at(-1)!.data).toMatchObject({ outcome: "ok", value: "A" });
  expect(run.world.node("n1").stateName).toBe("member.tail");
});
