/** Tests what the pictures show at the decisive moments of the lesson's runs. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { ALLOWED } from "../../protocols/isolation/charts.ts";
import { TESTS } from "../../protocols/isolation/jobs.ts";
import { figureOf, metricValueOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const figureAt = (run: string, seconds: number, id: string) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

test("the lost update leaves one patient without dinner", () => {
  expect(figureAt("1-lost-update", 2.2, "ward")).toMatchObject({
    facts: {
      admitted: 7,
      firstToAdmit: "ann",
      rows: { patients: 6 },
      steps: [{}, {}, {}, {}, {}, { anomaly: "lost update" }],
    },
  });
});

test.each([
  ["1-lost-update", 1.3, ["ann", "bob"]],
  ["5-first-committer", 1.65, ["bob"]],
  ["2-dirty-read", 2.3, []],
])("a patient waits until the doctor commits or crashes in %s", (run, seconds, admitting) => {
  expect(figureAt(run, seconds, "ward")).toMatchObject({ facts: { admitting } });
});

test("Bob’s patient is the first to get a bed after Ann crashes", () => {
  expect(figureAt("2-dirty-read", 2.4, "ward")).toMatchObject({ facts: { firstToAdmit: "bob" } });
});

test("Bob aborts because both doctors wrote the same row", () => {
  const doctors = [{ outcome: "committed" }, { reads: [{ patients: 5 }], conflict: "wrote" }];
  expect(figureAt("5-first-committer", 1.65, "ward")).toMatchObject({ facts: { doctors } });
});

test("the graph keeps the cycle that made Bob abort, until his retry reads Ann’s write", () => {
  expect(figureAt("8-pivot", 1.58, "precedence")).toMatchObject({
    facts: { precede: ["ann", "bob"] },
  });
  expect(figureAt("8-pivot", 1.65, "precedence")).toMatchObject({
    facts: { precede: ["ann", "bob"] },
  });
  expect(figureAt("8-pivot", 2.6, "precedence")).toMatchObject({ facts: { precede: ["ann"] } });
});

test("the first exercise opens on the patient count", () => {
  const { state, spec } = play(scenario, "1-arrange.txt", 1).world.node("db");
  expect(scenario.renderers["database"]!.view(state, spec)).toMatchObject({
    photos: [{ label: "5 patients" }],
    rows: [],
  });
});

test("serializable aborts a transaction in every schedule that overlaps", () => {
  const run = play(scenario, "set isolation serializable; set clients sign-off", 4);
  expect(figureOf(run, "orders")).toMatchObject({
    below: "0 of 20 go wrong. Aborts (↻): 18.",
  });
});

const PROVOKED = {
  "dirty read": "at 1s client ann admit; at 1.25s client bob admit; at 1.36s crash ann",
  "non-repeatable read": "at 1s client ann admit; at 1.3s client bob count",
  "lost update": "at 1s client ann admit; at 1.05s client bob admit",
  phantom: "at 1s client ann icu-admit; at 1.3s client bob icu-list",
  "write skew": "at 1s client ann sign-off; at 1.05s client bob sign-off",
};

test.each(Object.entries(ALLOWED))("the table of levels is right about %s", (level, allowed) => {
  const found = Object.entries(PROVOKED).filter(([, lines]) => {
    const script = `set isolation ${level}; set workload off; latency all 100ms; ${lines}`;
    return metricValueOf(play(scenario, script, 4), "anomalies").value !== 0;
  });
  expect(found.map(([name]) => name)).toEqual(allowed);
});

const QUIET = "set workload off; latency all 100ms; at 1s client ann admit";

test("a crash of the database aborts an uncommitted write", () => {
  expect(figureOf(play(scenario, `${QUIET}; at 1.35s crash db`, 1.5), "lab-ward")).toMatchObject({
    facts: { doctors: [{ write: { patients: 6 }, outcome: "aborted" }, {}] },
  });
});

test("a new transaction doesn’t inherit the reads of one whose rollback was lost", () => {
  const script = `${QUIET}; at 1.15s cut ann-db; at 3s heal; at 3.5s client ann admit`;
  expect(figureOf(play(scenario, script, 3.65), "lab-ward")).toMatchObject({
    facts: { doctors: [{ reads: [{ patients: 5 }] }, {}] },
  });
});

test.each([
  [1.15, ["ann"], [null, null]],
  [1.32, ["ann", "bob"], ["bob", null]],
  [1.44, ["ann", "bob"], ["bob", "ann"]],
])("readers would share their locks and block writers at %f s", (seconds, readers, blockers) => {
  expect(figureAt("8-pivot", seconds, "locks")).toMatchObject({
    facts: blockers.map((waitsFor) => ({ readers, waitsFor })),
  });
});

test.each([
  ["1-lost-update", "lost update"],
  ["5-first-committer", "safe retry"],
])("the first test card reports on Bob’s first attempt in %s", (run, result) => {
  expect(figureAt(run, 2.7, "audit")).toMatchObject({
    facts: { tests: [{ result }, { result: null }, {}, {}] },
  });
});

test("each test card names its own anomaly", () => {
  const jobs = TESTS.map(
    ({ at, ann, choices }) =>
      `at ${at}s client ann ${ann}; at ${(at + 0.3).toFixed(1)}s client bob ${choices.at(-1)}`,
  );
  const script = ["set isolation read-committed; set workload off; latency all 100ms", ...jobs];
  const results = ["non-repeatable read", "phantom", "non-repeatable read", "write skew"];
  expect(figureOf(play(scenario, script.join("; "), 8), "audit")).toMatchObject({
    facts: { tests: results.map((result) => ({ result })) },
  });
});

test("the test cards have the same jobs as the final challenge’s scripts", () => {
  const source = readFileSync(new URL("final-challenge.md", import.meta.url), "utf8");
  expect(new Set(source.match(/at \S+ client ann [\w-]+/g))).toEqual(
    new Set(TESTS.map(({ at, ann }) => `at ${at}s client ann ${ann}`)),
  );
  expect(source.match(/(?<=client bob )[\w-]+(?=` `cost)/g)).toEqual(
    TESTS.flatMap(({ choices }) => choices.slice(1)),
  );
});

test.each([
  ["30ms", 7, 1],
  ["120ms", 6, -1],
])("the toy says whether Bob had time to spare at a delay of %s", (delay, patients, sign) => {
  const script = `set isolation read-committed; set workload off; set delay ${delay}; at 1s client ann admit; at 1.3s client bob admit`;
  expect(figureOf(play(scenario, script, 4), "hallway")).toMatchObject({
    facts: { rows: { patients }, spareMs: expect.toSatisfy((ms) => Math.sign(ms) === sign) },
  });
});

test("the schedule tells a search from a read of one row", () => {
  expect(figureAt("4-phantom", 1.15, "ward")).toMatchObject({
    facts: { steps: expect.arrayContaining([expect.objectContaining({ text: "finds Kim" })]) },
  });
});

test("the tally doesn’t give away later scenes", () => {
  expect(figureAt("9-admissions", 1, "tally-3")).toMatchObject({
    facts: {
      anomalies: ["dirty read", "non-repeatable read", "lost update"],
      levels: [{}, {}, { name: "Repeatable read" }],
    },
  });
});
