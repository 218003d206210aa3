/** Tests that every anomaly is counted, and that it violates every level that forbids it. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const quiet = (level: string, lines: string, seconds = 4) =>
  play(scenario, `set isolation ${level}; set workload off; latency all 100ms; ${lines}`, seconds);

const BOTH_ADMIT = "at 1s client ann admit; at 1.05s client bob admit";
const BOTH_SIGN_OFF = "at 1s client ann sign-off; at 1.05s client bob sign-off";
const DIRTY = "at 1s client ann admit; at 1.25s client bob admit";
const LEVELS = ["read-committed", "snapshot-isolation", "serializable"];

test.each([
  [
    "dirty read",
    "the writer's commit is lost",
    "read-uncommitted",
    `${DIRTY}; at 1.45s cut ann-db; at 1.6s heal`,
  ],
  ["dirty read", "the writer commits later", "read-uncommitted", DIRTY],
  ["dirty read", "the reader never commits", "read-uncommitted", `${DIRTY}; at 1.5s crash bob`],
  [
    "lost update",
    "nobody learns of its commit",
    "read-committed",
    `${BOTH_ADMIT}; at 1.52s crash ann; at 1.52s crash bob`,
  ],
  [
    "non-repeatable read",
    "the reader never commits",
    "read-committed",
    "at 1s client ann admit; at 1.3s client bob count; at 1.75s cut bob-db",
  ],
  [
    "write skew",
    "a commit's answer is lost",
    "snapshot-isolation",
    `${BOTH_SIGN_OFF}; at 1.48s cut db>ann`,
  ],
])("a %s counts once when %s", (name, _, level, lines) => {
  const run = quiet(level, lines);
  expect(metricValueOf(run, "anomalies").value).toBe(1);
  expect(LEVELS.map((id) => resultOf(run, id).verdict)).toEqual(
    LEVELS.map((_id, i) => (i > LEVELS.indexOf(level) ? "violated" : "holds")),
  );
  expect(resultOf(run, "serializable").expert).toContain(name);
});

const PHANTOM = "at 1s client ann icu-admit; at 1.3s client bob icu-list";

test.each([
  ["read-uncommitted", "violated"],
  ["read-committed", "violated"],
  ["repeatable-read", "violated"],
  ["snapshot-isolation", "holds"],
  ["serializable", "holds"],
])("an insert between two scans at %s: serializability is %s", (level, verdict) => {
  expect(resultOf(quiet(level, PHANTOM), "serializable").verdict).toBe(verdict);
});

test("repeatable read prevents every anomaly but phantoms", () => {
  const discharge = "at 2.5s client ann icu-discharge; at 2.8s client bob icu-list";
  const bothInsert = "at 1s client ann icu-admit; at 1.05s client bob icu-admit";
  const count = "at 1s client ann admit; at 1.3s client bob count";
  for (const lines of [BOTH_ADMIT, BOTH_SIGN_OFF, DIRTY, count, bothInsert])
    expect(metricValueOf(quiet("repeatable-read", lines), "anomalies").value, lines).toBe(0);
  const run = quiet("repeatable-read", `${PHANTOM}; ${discharge}`, 6);
  expect(metricValueOf(run, "anomalies").value).toBe(1);
  expect(resultOf(run, "serializable").expert).toContain("phantom");
  expect(resultOf(run, "repeatable-read").verdict).toBe("holds");
});

test.each(["repeatable-read", "snapshot-isolation", "serializable"])(
  "%s holds while inserts, deletes, and scans overlap",
  (level) => {
    const tasks = ["icu-admit", "icu-list", "icu-discharge", "icu-list", "icu-admit"];
    const lines = Array.from(
      { length: 60 },
      (_, i) => `at ${370 * i}ms client ${i % 2 ? "ann" : "bob"} ${tasks[i % 5]}`,
    );
    const run = play(scenario, `set isolation ${level}; set workload off; ${lines.join("; ")}`, 25);
    expect(resultOf(run, level).verdict).toBe("holds");
  },
);

test("a lost update counts even if it overlaps an earlier one", () => {
  const lines =
    "latency bob-db 180ms; at 1s client ann admit; at 1s client bob admit; at 1.65s client ann admit";
  expect(metricValueOf(quiet("read-committed", lines), "anomalies").value).toBe(2);
});

test("a doctor who keeps losing conflicts isn't said to be served", () => {
  const slow = "set workload busy; latency ann-db 220ms; latency bob-db 5ms";
  const run = play(scenario, slow, 0);
  const reasons = Array.from({ length: 30 }, (_, i) => {
    run.seek(i * SECOND);
    return resultOf(run, "clients-served").reason;
  });
  expect(reasons).toContain("ann’s transaction keeps conflicting with bob’s");
});

test("serializability isn't claimed for a transaction that overlapped too many others", () => {
  const others = Array.from({ length: 210 }, (_, i) => `at ${2_000 + 100 * i}ms client bob admit`);
  const lines = [
    "set data documents; set workload off; latency all 5ms",
    "at 1s client ann sign-off; at 1.007s latency ann>db 30s; at 1.02s crash ann",
    ...others,
  ];
  const run = play(scenario, lines.join("; "), 32);
  expect(resultOf(run, "serializable").reason).toContain("overlapped more than 200 others");
});
