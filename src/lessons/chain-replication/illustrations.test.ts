import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Airport } from "../../protocols/chain-replication/airport.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const airportAt = (run: string, time: number) =>
  (figureOf(play(scenario, run, time), "airport") as Illustration<Airport>).facts;

test("an uncommitted answer sends Bob to a gate without a plane", () => {
  expect(airportAt("2-anywhere.txt", 1.8)).toMatchObject({
    plane: "12",
    directions: [
      { gate: "43", isRight: false },
      { gate: "12", isRight: true },
    ],
  });
});

test("a write stays in a Sent list until the ack comes back", () => {
  expect(airportAt("1-write.txt", 1.42).boards.map(({ sent }) => sent.length)).toEqual([1, 0, 0]);
});

test("a board is dirty until the new gate’s ack comes back", () => {
  const { boards } = airportAt("1-write.txt", 1.42);
  expect(boards.map(({ isDirty }) => isDirty)).toEqual([true, false, false]);
});

test("the lease ends while the master is still waiting", () => {
  const { lease, timeout } = airportAt("5-cut-off.txt", 3.6).boards[2]!;
  expect(lease!.left).toBeLessThanOrEqual(0);
  expect(timeout!.left).toBeGreaterThan(0);
});

test("a server that rejoins moves to the end of the row", () => {
  expect(airportAt("4-middle.txt", 6.95).boards.map(({ id }) => id)).toEqual(["n1", "n3", "n2"]);
});

test("no arrow of the chain crosses a partition", () => {
  expect(figureOf(play(scenario, "5-cut-off.txt", 1.6), "chain")).toMatchObject({
    arrows: [{ from: "n1", to: "n2" }],
  });
});

test("in the lab, the plane's gate is in the hall, and CRAQ never misdirects Bob", () => {
  const run = play(scenario, "set reads apportioned", 0);
  for (let time = 0; time < 20e6; time += 200_000) {
    run.seek(time);
    const { gates, plane, directions } = (figureOf(run, "lab-airport") as Illustration<Airport>)
      .facts;
    expect([null, ...gates]).toContain(plane);
    expect(directions.filter(({ gate, isRight }) => !isRight || !gates.includes(gate))).toEqual([]);
  }
});

test("the lab has no picture of a longer chain", () => {
  expect(figureOf(play(scenario, "set replicas 5", 1), "lab-airport")).toBeNull();
});

test("after the write, Bob first finds the head dirty, and then finds it clean", () => {
  expect(figureOf(play(scenario, "7-dirty.txt", 3), "dirty-times")).toMatchObject({
    facts: { reads: [{ arrival: { id: "n1", isDirty: true } }, { arrival: { isDirty: false } }] },
  });
});

test("a returning server isn’t labeled as the tail until it has its copy", () => {
  expect(figureOf(play(scenario, "4-middle.txt", 6.55), "airport")).toMatchObject({
    facts: { boards: [{}, {}, { id: "n2", role: "joining" }] },
  });
});

test.each([
  ["2-tail.txt", false],
  ["2-anywhere.txt", true],
  ["7-dirty.txt", true],
])("in %s, it's %s that every server answers reads", (run, expected) => {
  expect(airportAt(run, 1.3).readsAnywhere).toBe(expected);
});

test("the repair exercise marks the removed tail, and shows no lease", () => {
  const run = play(scenario, "at 1s cut n3-master", 6);
  expect(figureOf(run, "repair")).toMatchObject({
    facts: { boards: [{}, { isReplaced: false }, { isReplaced: true, lease: null }] },
  });
});

test("the lab marks a tail that the master replaced without its knowledge", () => {
  const replacedAt = (seconds: number) => {
    const run = play(scenario, "at 3s cut n3-master", seconds);
    const { boards } = (figureOf(run, "lab-airport") as Illustration<Airport>).facts;
    return boards.filter(({ isReplaced }) => isReplaced).map(({ id, role }) => [id, role]);
  };
  expect([4, 10].map(replacedAt)).toEqual([[], [["n3", "tail"]]]);
});

test("the picture without a master marks only the slow link", () => {
  expect(figureOf(play(scenario, "2-anywhere.txt", 1.3), "boards")).toMatchObject({
    facts: { hasMaster: false, slow: ["n2"] },
  });
});
