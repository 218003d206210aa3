import { expect, test } from "vitest";
import { isUnfinished, movesAmong, planRestart, planRetry, type Move } from "./exercise-retry.ts";

const after = (...lines: string[]) => ({
  began: 1,
  moves: lines.map((text, i) => ({ at: 5 + i, text })),
});

test("a setting applies from the beginning, with the latest value of each other setting", () => {
  const failed = after("set r 2", "set w 1", "crash n1", "set r 4");
  expect(planRetry("set w 2", failed, false)).toEqual({ at: 1, lines: ["set r 4", "set w 2"] });
});

test("in a task of one move, the new move replaces all the others", () => {
  expect(planRetry("rule b on", after("rule a on"), true)).toEqual({ at: 1, lines: ["rule b on"] });
  expect(planRetry("crash n3", after("crash n1", "crash n2"), true)).toEqual({
    at: 5,
    lines: ["crash n3"],
  });
  expect(planRetry("crash n3", after(), true)?.at).toBe(1);
});

test("an untimed exercise keeps the latest lie to each node, even after a failure", () => {
  const earlier = ["lie a>b order swapped", "lie a>c order swapped"];
  expect(planRestart("lie a>c order truth", earlier, { size: 2, hasFailed: true })).toEqual([
    "lie a>b order swapped",
    "lie a>c order truth",
  ]);
});

test("a move that depends on the failed attempt starts nothing", () => {
  for (const line of ["restart n1", "heal", "drop 12"])
    expect(planRetry(line, after("crash n1"), true)).toBeNull();
  expect(planRetry("crash n2", after("crash n1"), false)).toBeNull();
});

test.each([
  { size: 1, earlier: "crash n1", line: "crash n2", lines: "crash n2" },
  { size: 1, earlier: "set r 2", line: "set w 2", lines: "set r 2; set w 2" },
  { size: 2, earlier: "crash n1", line: "crash n2", lines: "crash n1; crash n2" },
  { size: 2, earlier: "crash n1; crash n2", line: "crash n3", lines: "crash n3" },
  { size: 2, earlier: "set r 2; set w 1", line: "set r 3", lines: "set w 1; set r 3" },
  { size: 2, earlier: "set r 2; heal a-b", line: "heal a-c", lines: "set r 2; heal a-c" },
  { size: 2, earlier: "set r 2; heal a-b", line: "set r 3", lines: "heal a-b; set r 3" },
])("an untimed exercise restarts with $lines after $earlier", ({ size, earlier, line, lines }) => {
  expect(planRestart(line, earlier.split("; "), { size, hasFailed: false }).join("; ")).toBe(lines);
});

test("after a failure, an untimed exercise keeps only the settings of a task with several moves", () => {
  const earlier = ["set r 2", "crash n3"];
  expect(planRestart("crash n1", earlier, { size: 3, hasFailed: true })).toEqual([
    "set r 2",
    "crash n1",
  ]);
  expect(planRestart("set w 2", earlier, { size: 1, hasFailed: true })).toEqual(["set w 2"]);
});

test.each([
  ["fire cat t", true],
  ["fire cat t; fire cat t", true],
  ["cut b-a; fire cat t", true],
  ["fire bob t", false],
  ["cut a-b; cut a-b", false],
  ["fire cat t; fire cat t; cut a-b", false],
])("whether “%s” is an unfinished solution is %s", (moves, expected) => {
  const solution = ["at 1s cut a-b", "at 1s fire cat t", "at 1s fire cat t"];
  expect(isUnfinished(moves.split("; "), solution)).toBe(expected);
});

test.each(["latency n1-n2 5ms", "clock n1 +1s", "drift n1 5%"])("%s is a setting", (line) => {
  expect(planRetry(line, after("crash n1"), true)?.at).toBe(1);
});

test.each([
  "pause n1",
  "cut n1-n2",
  "stall n1>n2",
  "partition n1 | n2",
  "client c1 read x",
  "lie g0>g1 order attack",
])("%s can take a failed move's place", (line) => {
  expect(planRetry(line, after("crash n1"), true)?.at).toBe(5);
});

const move = (at: number, text: string) => ({ at, text }) as Move;

test("a line of the setup accounts for only one intervention, with the same time and text", () => {
  const setup = move(2, "crash n1");
  const earlier = [move(1, "crash n1"), move(2, "crash n2")];
  expect(movesAmong([...earlier, setup, setup], [setup])).toEqual([...earlier, setup]);
});

test("dragging a slider counts as one move, with its last value", () => {
  const all = [move(1, "set r 2"), move(2, "set r 3"), move(3, "set w 1")];
  expect(movesAmong(all, [])).toEqual(all.slice(1));
});

test.each(["latency n1>n2", "clock n1", "drift n1"])(
  "stepping through the values of %s at one moment is one move",
  (setting) => {
    const moves = [1, 1, 1, 2].map((at, i) => ({ at, text: `${setting} ${i}` }) as Move);
    expect(movesAmong(moves, [])).toEqual(moves.slice(2));
  },
);
