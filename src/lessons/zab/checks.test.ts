import { expect, test } from "vitest";
import { figureOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const progressAfter = (script: string, seconds: number) =>
  resultOf(play(scenario, script, seconds), "clients-served");

test.each([4, 9])("%i servers survive the loss of a minority, but not of one more", (size) => {
  const crash = (count: number) =>
    [
      `set servers ${size}`,
      ...Array.from({ length: count }, (_, i) => `at 2s crash n${i + 1}`),
    ].join("; ");
  const minority = (size - 1) >> 1;
  const { world } = play(scenario, crash(minority), 35);
  expect(world.results.at(-1)!.verdict).toBe("holds");
  expect(world.activity.success).toBeGreaterThan(world.time - 8_000_000);
  expect(progressAfter(crash(minority + 1), 5).reason).toContain(
    `can’t reach ${size - minority} healthy`,
  );
});

test.each(["n1", "n2", "n3"])(
  "the other two serve the clients when %s can send but not receive",
  (deaf) => {
    const cuts = ["n1", "n2", "n3"].flatMap((id) => (id === deaf ? [] : `at 5s cut ${id}>${deaf}`));
    expect(progressAfter(cuts.join("; "), 45).verdict).toBe("holds");
  },
);

test("a server that can't receive doesn't block the election with its nominations", () => {
  const cuts = ["n1", "n2", "n3", "n4"].map((id) => `at 5s cut ${id}>n5`).join("; ");
  const script = `seed 6; set servers 5; latency all 158ms; at 5s crash n4; ${cuts}`;
  expect(progressAfter(script, 42).verdict).toBe("holds");
});

test("the drill doesn't compute 0% while followers accept gaps", () => {
  const run = play(scenario, "set workload off; set drill on; rule no-gaps off; loss all 30%", 40);
  expect(figureOf(run, "drill")).toMatchObject({ note: expect.stringContaining("no-gaps") });
});

test("total order isn't claimed after a delivery that the check no longer remembers", () => {
  const run = play(scenario, "set workload busy; at 5s pause n1; at 100s resume n1", 101);
  expect(resultOf(run, "total-order").reason).toContain("n1 delivered position");
});

test("the loss setting affects only the links between servers", () => {
  const { network } = play(scenario, "set loss 20%", 0).world;
  expect([1, 3].map((to) => network.link(0, to)!.conditions.loss)).toEqual([0.2, 0]);
});
