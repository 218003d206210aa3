import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { scenario } from "../../../../lessons/crdt/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import type { Party } from "../../../../protocols/crdt/party.ts";
import { remarkOf } from "./remarks.ts";

test.each([
  ["2s", undefined],
  ["4s", "Where’s\nmy milk?"],
])("Alice misses her milk only if Bob saw it before his remove at %s", (time, text) => {
  const script = [
    "set spread op-based",
    "set workload off",
    "set object cart",
    "at 100ms client c1 add cart milk",
    "at 2s client c1 add cart milk",
    `at ${time} client c2 remove cart milk`,
  ].join("; ");
  const { replicas } = (figureOf(play(scenario, script, 6), "party") as Illustration<Party>).facts;
  expect(remarkOf(replicas[0]!, replicas, true)?.text).toBe(text);
});

test.each([
  ["5-add-wins.txt", 4.13, "happy"],
  ["5-a-erases.txt", 1.95, "worried"],
  ["5-a-forgets.txt", 4.5, "worried"],
])("in %s at %s s, the item that Alice removed is back, and she is %s", (run, time, mood) => {
  const { replicas } = (figureOf(play(scenario, run, time), "party") as Illustration<Party>).facts;
  expect(remarkOf(replicas[0]!, replicas, false)?.mood).toBe(mood);
});

test("Bob is glad when Alice’s new milk survives in the final challenge", () => {
  const script = [
    "set workload off",
    "set object cart",
    "at 100ms client c1 add cart milk",
    "at 3s client c1 add cart milk",
    "at 3s client c2 remove cart milk",
  ].join("; ");
  const { replicas } = (figureOf(play(scenario, script, 8), "party") as Illustration<Party>).facts;
  expect(remarkOf(replicas[1]!, replicas, true)?.mood).toBe("happy");
});

test("Bob is worried if he removes the tea before it reaches his replica", () => {
  const script = [
    "set spread op-based",
    "set workload off",
    "set object cart",
    "latency n1-n2 500ms",
    "at 1s client c1 add cart tea",
    "at 1.1s client c2 remove cart tea",
  ].join("; ");
  const figure = figureOf(play(scenario, script, 3), "untagged-trio") as Illustration<Party>;
  const { replicas } = figure.facts;
  expect(remarkOf(replicas[1]!, replicas, false)?.text).toBe("I was\ntoo early!");
});
