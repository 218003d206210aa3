import { expect, test } from "vitest";
import { rendererFor } from "../../protocols/vector-clocks/view.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("a receive points to its send", () => {
  expect(figureOf(play(scenario, "2-by-hearsay.txt", 1.35), "merge")).toMatchObject({
    facts: { moments: [{}, { send: 0 }, {}, {}, {}, { send: 4, vector: { p: 2, q: 3, r: 1 } }] },
  });
});

test("a list in flight carries its items", () => {
  expect(figureOf(play(scenario, "4-late-and-old.txt", 1.475), "three-clocks")).toMatchObject({
    facts: { flights: [{ items: ["milk"] }, { items: ["milk"] }, { items: ["milk", "bread"] }] },
  });
});

test("the overwritten bread is lost", () => {
  expect(figureOf(play(scenario, "1-overwritten.txt", 1.8), "store")).toMatchObject({
    facts: { hasVersions: false, roommates: [{ lost: ["bread"] }, {}, {}] },
  });
});

test("a crash stays in the picture after the restart", () => {
  expect(figureOf(play(scenario, "7-it-forgets.txt", 1.75), "store")).toMatchObject({
    facts: { roommates: [{ hasRestarted: false }, { hasRestarted: true }, {}] },
  });
});

test("a list in flight has no verdict yet", () => {
  expect(figureOf(play(scenario, "4-late-and-old.txt", 1.54), "store")).toMatchObject({
    facts: { latest: null, coming: { arriving: { vector: { p: 0, q: 1, r: 0 } } } },
  });
});

test("a clock that was reset is drawn in place of the list’s version", () => {
  const { state, spec } = play(scenario, "7-it-forgets.txt", 1.35).world.node("q");
  expect(rendererFor("list").view(state, spec)).toMatchObject({
    rows: [{ text: "clock (0,0,0)" }],
  });
});

test("conflicting lists each have their own tag", () => {
  const both = play(scenario, "5-neither-knew.txt", 1.55).world.node("p");
  expect(rendererFor("list").view(both.state, both.spec)).toMatchObject({
    rows: [{ text: "milk (0,1,0)" }, { text: "bread (0,0,1)" }],
  });
});

test("the lab’s picture shows a receive that didn’t merge", () => {
  const script = "set workload off; rule merge-on-receive off; at 1s fire p nextLetter to q";
  const receipt = { from: "p", stamp: { p: 1 }, vector: { p: 0, q: 1 } };
  expect(figureOf(play(scenario, script, 2), "live-clocks")).toMatchObject({
    facts: { owners: [{ receipt: null }, { receipt }, { receipt: null }] },
  });
});

test("in the toy, the dragged message takes the average delay", () => {
  const dragged = { to: "r", arrives: expect.closeTo(1_450_000, -4) };
  expect(figureOf(play(scenario, "5-toy.txt", 1.1), "race")).toMatchObject({
    facts: { race: { delay: 450_000, texts: [{}, dragged] } },
  });
});

test("Quinn’s clock is in the picture before he crashes", () => {
  expect(figureOf(play(scenario, "7-it-forgets.txt", 1.15), "restart")).toMatchObject({
    facts: { roommates: [{ isWatched: false }, { isWatched: true, clock: { q: 2 } }, {}] },
  });
});

test("the merged list’s version follows from two receives and a send", () => {
  const merge = [
    { vector: { p: 1, q: 1, r: 0 } },
    { vector: { p: 2, q: 1, r: 1 } },
    { vector: { p: 3, q: 1, r: 1 } },
  ];
  const at = (seconds: number) => figureOf(play(scenario, "5-neither-knew.txt", seconds), "store");
  expect(at(1.55)).toMatchObject({ facts: { merge: null } });
  expect(at(1.8)).toMatchObject({ facts: { merge } });
});

test.each([
  ["7-it-forgets.txt", 0, 1],
  ["7-it-remembers.txt", 2, 3],
])("in %s, Quinn’s clock is shown at each send and at the restart", (run, restarted, next) => {
  const milestones = [
    { to: "p", vector: { q: 1 } },
    { to: "r", vector: { q: 2 } },
    { to: null, vector: { q: restarted } },
    { to: "p", vector: { q: next }, items: ["milk", "eggs"] },
  ];
  expect(figureOf(play(scenario, run, 1.75), "restart")).toMatchObject({ facts: { milestones } });
});
