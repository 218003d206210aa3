import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const streetAt = (name: string, seconds: number) =>
  figureOf(play(scenario, `${name}.txt`, seconds), "street");

test("a server that lacks the token's write is behind", () => {
  expect(streetAt("8-price", 1.8)).toMatchObject({
    facts: {
      tokens: [{ past: "write", vector: { n1: 2 } }, { past: "read" }],
      counters: [{}, { seen: { n1: 1 }, isBehind: true }, {}],
    },
  });
});

test("Bob stands by once Alice is the visitor", () => {
  expect(streetAt("8-challenge", 4)).toMatchObject({
    facts: { visit: { client: "c1" }, bystander: { client: "c2", value: "Fri" } },
  });
});

test.each([
  ["4-backwards", 1.85, "backward"],
  ["5-no-question", 2.85, "mismatch"],
  ["6-first-wins", 2.75, "lost"],
  ["5-you-are-b", 1.45, null],
])("the harm in %s at %f s is %s", (name, seconds, harm) => {
  expect(streetAt(name, seconds)).toMatchObject({ facts: { harm } });
});

test("the lab's picture has every client, and no room for five servers", () => {
  const script = "set workload off; at 100ms client c2 write cake Sun via n3";
  expect(figureOf(play(scenario, script, 1), "busy-street")).toMatchObject({
    facts: { customers: [{ server: null }, { server: "n3", token: { n3: 1 } }, { server: null }] },
  });
  expect(figureOf(play(scenario, "set servers 5", 0), "busy-street")).toBeNull();
});

test("the street lists only the guarantees that are on", () => {
  const run = play(scenario, "rule read-your-writes off; rule monotonic-writes off", 0.1);
  expect(figureOf(run, "street")).toMatchObject({
    facts: { guarantees: ["monotonic-reads", "writes-follow-reads"] },
  });
});
