import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("the wedding photo is stranded by the failover, and then erased", () => {
  const at = (time: number) => figureOf(play(scenario, "2-done-and-lost.txt", time), "albums");
  expect(at(4)).toMatchObject({ facts: { saved: [{ copies: 1, reachable: 0, isLost: true }] } });
  expect(at(4.6)).toMatchObject({ facts: { saved: [{ copies: 0, isLost: true }] } });
});

test("each mode waits longer, and only the asynchronous reply comes before the second copy", () => {
  expect(figureOf(play(scenario, "3-what-it-costs.txt", 3.4), "waits")).toMatchObject({
    facts: [
      { saved: 200_000, copied: 500_000 },
      { saved: 400_000, copied: 200_000 },
      { saved: 800_000, copied: 200_000 },
    ],
  });
});

test("the promotion stays the current step until a client is served", () => {
  const at = (time: number) => figureOf(play(scenario, "4-failover.txt", time), "failover");
  expect(at(3.51)).toHaveProperty("facts.step", 2);
  expect(at(3.8)).toHaveProperty("facts.step", 3);
});
