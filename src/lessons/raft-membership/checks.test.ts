import { expect, test } from "vitest";
import { play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const progressAfter = (script: string, seconds: number) =>
  resultOf(play(scenario, script, seconds), "clients-served");

test.each([4, 9])("a cluster of %i servers serves its clients while the voters change", (size) => {
  expect(progressAfter(`set servers ${size}; set voters ${size}`, 25).verdict).toBe("holds");
});

test("there can't be more voters than servers", () => {
  expect(() => play(scenario, "set servers 4; set voters 5", 0)).toThrow("at most 4");
});

test("progress takes a majority of the voters, and spares don't count", () => {
  const crash = (a: string, b: string) =>
    `set workload off; at 4s crash ${a}; at 4s crash ${b}; at 5s client c1 read x`;
  expect(progressAfter(crash("n4", "n5"), 8).verdict).toBe("holds");
  expect(progressAfter(crash("n1", "n2"), 8).verdict).toBe("not-checked");
});

test("a client finds the new leader past a dead one and a spare that was following it", () => {
  const script = [
    "set workload off; at 0s fire n3 electionTimeout; at 1s client c1 write x A; at 3s client a1 add n4 via n3; at 3.08s crash n3; at 3.08s crash a1",
    ...Array.from({ length: 8 }, (_, i) => `at ${6 + 2 * i}s client c1 read x`),
  ];
  expect(play(scenario, script.join("; "), 22).world.activity.success).toBeGreaterThan(18_000_000);
});

test("data that is lost with wiped disks doesn't count against linearizability", () => {
  const wipes = ["n1", "n2", "n3"].map((id) => `at 6s crash ${id}; at 6s restart ${id} wiped`);
  const script = `set workload off; at 0s fire n1 electionTimeout; at 2s client c1 write x A; ${wipes.join("; ")}; at 12s client c1 read x`;
  expect(play(scenario, script, 15).world.results.at(-2)).toMatchObject({
    verdict: "unknown",
    guaranteed: false,
  });
});
