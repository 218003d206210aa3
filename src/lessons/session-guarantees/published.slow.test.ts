/** Compares the measured anomaly rates with the formulas, and checks the guarantees with the offline checker. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { MINUTE, register, SECOND, type Micros } from "#sdk";
import { readHistory } from "../../checker/formats/read-history.ts";
import { historyIn } from "../../checker/run-operations.ts";
import { SESSIONS } from "../../checker/offline/sessions/index.ts";
import { emptyScript } from "../../sim/intervention.ts";
import { randomFaults } from "../../sim/random-faults.ts";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { backwards, missing, own } from "../../protocols/session-guarantees/metrics.ts";
import { play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

function played(text: string, until: Micros) {
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(until);
  return run.world.metrics[0] as ReturnType<typeof own.start>;
}

const counted = (lines: readonly string[], until: Micros) =>
  played([`scenario ${scenario.id}`, ...lines].join("\n"), until);

/** Returns four standard deviations for a proportion with this many samples. */
const tolerance = (share: number, times: number) => 4 * Math.sqrt((share * (1 - share)) / times);

function expectShare(part: number, all: number, expected: number): void {
  expect(all).toBeGreaterThan(700);
  expect(Math.abs(part / all - expected)).toBeLessThan(tolerance(expected, all));
}

/** A server that catches up for one session also gets the other sessions' writes, so every rule must be off. */
const WITHOUT = scenario.rules.map(({ id }) => `rule ${id} off`);

test.each([
  ["3", 0.666667],
  ["5", 0.8],
])("with %s servers, (n − 1)/n of the reads right after a write miss it", (servers, expected) => {
  const { missed, reads } = counted(
    [...WITHOUT, "set spreading 60", `set servers ${servers}`],
    5 * MINUTE,
  );
  expect(missing(Number(servers))).toBeCloseTo(expected, 6);
  expectShare(missed, reads, expected);
});

test("with read your writes, no read misses the write", () => {
  const { missed, reads } = counted(["set spreading 60"], 5 * MINUTE);
  expect(reads).toBeGreaterThan(700);
  expect(missed).toBe(0);
});

test.each([
  ["2-random-3", 67],
  ["2-random-5", 79],
  ["3-none-missed", 0],
])("%s measures what its scene says", (name, percent) => {
  const text = readFileSync(new URL(`runs/${name}.txt`, import.meta.url), "utf8");
  const { missed, reads } = played(text, 100 * SECOND);
  expect(Math.round((100 * missed) / reads)).toBe(percent);
});

/** The setup for scripted operations that run one at a time. */
const SLOWLY = ["set workload off", "latency all 1ms", ...WITHOUT];

test("after one mean lag, a quarter of the reads miss the write", () => {
  const lines = Array.from({ length: 1_000 }, (_, i) => [
    `at ${2 * i + 1}s client c1 write day ${i}`,
    `at ${2 * i + 2}s client c1 read day`,
  ]);
  const { missed, reads } = counted([...SLOWLY, ...lines.flat()], 2_010 * SECOND);
  expect(missing(3, 1)).toBeCloseTo(0.245253, 6);
  expectShare(missed, reads, missing(3, 1));
});

test("two in nine pairs of reads go backward while one server has the new value", () => {
  const lines = Array.from({ length: 4_000 }, (_, i) => `at ${i + 100}0ms client c2 read day`);
  const apart = ["at 0s cut n1-n2", "at 0s cut n1-n3", "at 10ms client c1 write day new via n1"];
  const run = play(scenario, [...SLOWLY, ...apart, ...lines].join("; "), 50);
  const values = run
    .history()
    .flatMap(({ type, node, data }) => (type === "return" && node === "c2" ? [data.value] : []));
  const back = values.filter((value, i) => value !== "new" && values[i - 1] === "new").length;
  expect(backwards(3)).toBeCloseTo(0.222222, 6);
  // Every read except the first forms a pair with the previous one.
  expectShare(back, lines.length - 1, backwards(3));
});

test("the offline checker confirms every guarantee", () => {
  for (let seed = 1; seed <= 5; seed++) {
    const end = 20 * SECOND;
    const steps = randomFaults(scenario, seed, end);
    const run = new Run(scenario, { ...emptyScript(scenario.id, seed), steps });
    run.seek(end);
    const { history } = readHistory(JSON.stringify(historyIn(run)));
    for (const check of SESSIONS)
      expect(
        check.check(history, register, { states: 100_000 }).answer,
        `${check.consistency}, seed ${seed}`,
      ).toBe("yes");
  }
});

test("a write from before a client’s crash doesn’t belong to its new session", () => {
  const write = ["set workload off", "set spreading 60", "at 1s client c1 write day Sunday via n1"];
  const read = ["at 1.2s crash c1", "at 1.3s restart c1", "at 1.4s client c1 read day via n2"];
  expect(counted([...write, ...read], 2 * SECOND).missed).toBe(0);
});

test("a shorter lag takes effect immediately", () => {
  const write = [...SLOWLY, "set spreading 60", "at 1s client c1 write day Sunday via n1"];
  const read = ["at 2s set spreading 1", "at 7s client c1 read day via n2"];
  expect(counted([...write, ...read], 8 * SECOND)).toMatchObject({ reads: 1, missed: 0 });
});
