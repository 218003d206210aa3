/** Tests how final challenges are parsed, graded, and checked for flaws, using edits to the quorum lesson's. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { readFinalChallengeFile } from "../../tools/vite/lessons.ts";
import type { Plan } from "../sdk/teaching/final-challenge.ts";
import { medalOf, optionsOf, roundScript } from "../sdk/teaching/plan.ts";
import { gradeRound } from "../sdk/teaching/round.ts";
import { scenario } from "./quorum/scenario.ts";
import { findFalseMarks, findFlaws, tryEveryPlan } from "./testing/plans.ts";

const FILE = fileURLToPath(new URL("quorum/final-challenge.md", import.meta.url));
const TEXT = readFileSync(FILE, "utf8");

const parseWith = (old: string | RegExp, text: string) =>
  readFinalChallengeFile(FILE, TEXT.replace(old, text));

function grade(round: number, plan: Plan, challenge = parseWith("", "")) {
  return gradeRound(scenario, challenge.rounds[round]!, optionsOf(challenge, plan));
}

// The other tests find challenges by their files, so they wouldn't notice a missing one.
test("every illustrated lesson has a final challenge", () => {
  const lessons = readdirSync("src/ui/illustrations").filter((id) =>
    existsSync(`src/lessons/${id}/meta.ts`),
  );
  expect(lessons).toContain("quorum");
  expect(lessons.filter((id) => !existsSync(`src/lessons/${id}/final-challenge.md`))).toEqual([]);
});

test("an option's settings come last in the setup, and its actions are merged by time", () => {
  const challenge = parseWith("`do set r 1`", "`do at 950ms crash n2; set n 3`");
  const script = roundScript(challenge.rounds[1]!, optionsOf(challenge, [0, 0, 0]));
  expect(script).toMatch(/set n 5\n.*set n 3\n.*900ms crash n3\nat 950ms crash n2\nat 1s /s);
});

test("a missed deadline stops the round before its later checks are decided", () => {
  const { passed, checks, stops, hint } = grade(1, [0, 4, 0]);
  expect({ passed, stops, hint }).toEqual({ passed: false, stops: 2_620_000, hint: 0 });
  expect(checks[1]!.at).toBeGreaterThan(stops);
});

test("a hint can depend on the plan", () => {
  const challenge = parseWith("`if FAILED 1`", "`if CHOSE set r 2 then FAILED 1`");
  expect([grade(1, [1, 4, 0], challenge).hint, grade(1, [0, 4, 0], challenge).hint]).toEqual([
    0, 1,
  ]);
});

test.each([
  ["at-least 4 count c2 RETURNS", true, 4],
  ["at-most 3 count c2 RETURNS", false, 4],
  ["at-most 1 time after 1s c1 RETURNS", true, 0.64],
  ["at-most 1 wait c2 RETURNS", true, 0.14],
  ["at-most 1 wait c3 RETURNS", false, null],
])("the limit “%s” is %s, with the value %s", (limit, passed, value) => {
  const challenge = parseWith("at-most 0.45 wait RETURNS", limit);
  expect(grade(2, [1, 3, 0], challenge).checks[0]).toMatchObject({ passed, value });
});

test("higher scores are better if gold is above silver", () => {
  const { scoring } = parseWith("`gold 0.24 s`", "`gold 0.50 s`");
  expect([0.3, 0.35, 0.5].map((score) => medalOf(scoring, score))).toEqual([1, 2, 3]);
});

test.each([
  ["`gold 0.24 s`", "`gold 0.30 s`", "A plan beats gold."],
  ["at-most 0.45", "at-most 9", "No plan fails in “The holiday rush.”"],
  ["at-most 0.45", "at-most 9", "6 of 6 plans clear “The holiday rush” unchanged."],
  ["at 2.9s crash n3", "at 2.9s heal", "5 of 8 plans clear “The storm” unchanged."],
  ["`from round 2`", "`from round 4`", "0 of the 10 available plans clear “The holiday rush.”"],
  ["- [x] _1_ `do set w 1`", "- [x] _1_ `do set w 5`", "The initial plan passes the first round."],
  ["strict-quorum off", "strict-quorum on", "“Who counts” never matters by round 3."],
  ["`if FAILED 1`", "`if FAILED 3`", "No plan gets hint 1 of “A replica is down.”"],
])("replacing %s with %s is a flaw", (old, text, flaw) => {
  const challenge = parseWith(old, text);
  expect(findFlaws(challenge, tryEveryPlan(scenario, challenge))).toContain(flaw);
});

test.each([
  ["1s", []],
  ["1.1s", ["Alice writes"]],
])("a mark for a write at 1 s that says %s is reported as %j", (time, expected) => {
  const mark = `\`ends 2.5s\` \`mark Alice writes: ${time} c1 CALLS write\``;
  const challenge = parseWith("`ends 2.5s`", mark);
  const found = findFalseMarks(scenario, challenge, tryEveryPlan(scenario, challenge));
  expect(found.map((text) => text.split(": ")[1])).toEqual(expected);
});

test.each([
  ["`ends 2.5s`", "`ends 2.5s` `mark Alice writes`", "a time, and an event"],
  ["`drag set r`", "`timed`", "needs its own time"],
  ["`from round 2`", "`from round 5`", "name a round from 1 to 4"],
  ["**Cleared:** R + W", "R + W", "starts with **Cleared:**"],
  [/\*\*Drag the read bar.+/, "", "a question has an instruction"],
  ["## Gold", "## Solved", "the sections must be"],
  ["`gold 0.24 s`", "", "give a score and its medals"],
  ["wait RETURNS", "delay RETURNS", "must be count EVENT"],
  ["scenario quorum\n", "", "starts like: scenario"],
  ["- [x] _1_", "- [ ] _1_", "mark the initial option"],
  ["`ends 2.5s`", "", "a round needs an end"],
  ["`never c1", "`goal x` `never c1", "a check has one directive"],
  ["`if FAILED 1`", "`reject FAILED 1`", "only “if” or “else”"],
])("replacing %s with “%s” is an error", (old, text, message) => {
  expect(() => parseWith(old, text)).toThrow(message);
});

test.each([
  ["at-least 4 count c2 RETURNS", ""],
  ["at-most 1 wait c2 RETURNS", "s"],
])("the limit “%s” has the unit “%s”", (limit, unit) => {
  const challenge = parseWith("at-most 0.45 wait RETURNS", limit);
  expect(grade(2, [1, 3, 0], challenge).checks[0]).toMatchObject({ unit });
});
