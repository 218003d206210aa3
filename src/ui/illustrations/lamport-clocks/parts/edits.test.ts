import { expect, test } from "vitest";
import { scenario } from "../../../../lessons/lamport-clocks/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import type { Trails } from "../../../../protocols/lamport-clocks/trails.ts";
import { withEvent, withoutMessage } from "./edits.ts";

const diagramOf = (run: string, id: string) =>
  (figureOf(play(scenario, run, 2.05), id) as { facts: Trails }).facts;

test("only dropping Paula’s first message keeps the secret", () => {
  const facts = diagramOf("3-challenge.txt", "secret");
  const isKept = facts.posts.map(
    ({ id }) =>
      !withoutMessage(facts, id).stones.some(
        ({ node, knowsSecret }) => node === "r" && knowsSecret,
      ),
  );
  expect(isKept).toEqual([false, true, false, false, false, false]);
});

test.each([
  [1_020_000, 7],
  [1_340_000, 7],
  [1_700_000, 8],
  [2_030_000, 7],
])("an extra event at %i µs gives Paula a %i, as it does in the run", (time, stamp) => {
  const { stones } = withEvent(diagramOf("8-an-exercise.txt", "eight"), "r", time);
  expect(stones.findLast(({ node }) => node === "p")).toMatchObject({ stamp });
});
