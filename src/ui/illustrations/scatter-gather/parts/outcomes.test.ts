import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { scenario } from "../../../../lessons/scatter-gather/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import type { Library } from "../../../../protocols/scatter-gather/library.ts";
import { outcomeOf, overrunOf, reliefOf, remarkOf, setbackOf } from "./outcomes.ts";

const SETUP =
  "set slow 0%; set workload off; latency all 100ms; latency root-s3 150ms; latency root-s4 300ms";
const STALL = "at 0.9s pause s3; ";

/** Plays a search of the final challenge, with the plan's times in ms. */
function search(hedge: number, deadline: number, fault = "", seconds = 2.7) {
  const plan = `set hedge-after ${hedge}ms; set deadline-after ${deadline}ms`;
  const run = play(scenario, `${SETUP}; ${plan}; ${fault}at 1s client c1 search cats`, seconds);
  const { facts } = figureOf(run, "library") as Illustration<Library>;
  return { facts, statuses: facts.leaves.map(({ id }) => run.world.node(id).status) };
}

test.each([
  ["too late", 800, 2.7, true, true],
  ["late", 800, 2.7, true, false],
  ["sent", 800, 1.8, true, true],
  ["sent", 800, 2.7, false, true],
  ["won", 1000, 2.7, true, true],
])(
  "a hedge is “%s” with a deadline of %d ms at %d s",
  (label, deadline, seconds, isChallenge, isWide) => {
    const { facts } = search(350, deadline, STALL, seconds);
    expect(outcomeOf(facts.waits[2]!, facts, { isLost: false, isChallenge, isWide })[0]).toBe(
      label,
    );
  },
);

test.each([
  [250, 1000, "", "worried"],
  [350, 1000, "", undefined],
  [500, 1300, "", undefined],
  [350, 800, "at 0.9s crash s2; at 0.9s crash s3; ", undefined],
  [350, 800, STALL, "sad"],
  [350, 1000, STALL, undefined],
])(
  "with a hedge at %d ms, a deadline of %d ms, and “%s,” Alice’s setback is %s",
  (hedge, deadline, fault, mood) => {
    const { facts, statuses } = search(hedge, deadline, fault);
    expect(setbackOf(facts, statuses)?.mood).toBe(mood);
  },
);

test("Alice is happy after a long wait only if she gets every shard", () => {
  expect(reliefOf(search(450, 1100, STALL).facts)?.mood).toBe("happy");
  expect(reliefOf(search(450, 1000, STALL).facts)).toBeNull();
});

test.each([
  [350, "4 extra queries?\nWhat a waste!"],
  [400, undefined],
  [450, "Over a second?\nToo slow!"],
])("in the exercise with a budget, a hedge at %d ms makes Alice say %j", (hedge, remark) => {
  const responses = [1, 2, 3, 4].map((i) => `latency s${i}>root 280ms`).join("; ");
  const setup = `seed 357; set workload off; latency all 100ms; ${responses}`;
  const run = play(
    scenario,
    `${setup}; set hedge-after ${hedge}ms; at 0s client c1 search cats`,
    2,
  );
  const { facts } = figureOf(run, "library-on-budget") as Illustration<Library>;
  expect(overrunOf(facts)?.remark).toBe(remark);
});

test.each([
  [STALL, "Ooh, look! Cats!"],
  ["at 0.9s crash s3; ", "Outage? Where?"],
])("after “%s” and two winning hedges, Alice says “%s”", (fault, remark) => {
  const { facts, statuses } = search(350, 2000, fault);
  expect(remarkOf(facts, statuses)).toBe(remark);
});
