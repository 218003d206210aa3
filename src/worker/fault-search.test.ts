import { describe, expect, test } from "vitest";
import { testSize } from "../../tools/vite/test-tiers.ts";
import { defaultTerms, type GoalId } from "../sandbox/content/search-goals.ts";
import { designOf } from "../sandbox/design/edit.ts";
import { FaultSearch } from "../sandbox/fault-search/search.ts";
import { measureGoals } from "../sandbox/grading/trial.ts";
import { scenario } from "../sandbox/scenario.ts";
import { playTo } from "../sandbox/testing/play.ts";
import { Run } from "../sim/run.ts";
import { parseScript } from "../sim/script.ts";
import { scriptSchemaOf } from "../sim/script-schema.ts";
import { SECOND } from "../sim/time.ts";
import { findFaults, type Finding, type Problem, type Searcher } from "./messages/fault-search.ts";

function problemOf(text: string, ids: readonly GoalId[], more: Partial<Problem> = {}): Problem {
  const lines = text.split("; ");
  const terms = defaultTerms(designOf(lines));
  const goals = terms.goals.filter(({ id }) => ids.includes(id));
  expect(goals).toHaveLength(ids.length);
  const script = ["scenario sandbox", ...lines].join("\n");
  return { ...terms, goals, script, maxFaults: 3, known: [], ...more };
}

const search = (problem: Problem) => findFaults([new FaultSearch(problem)]);

/** Checks that a finding's script shows what the finding says, and that it needs every one of its faults. */
function expectMinimalReplay({ script, faults, violations }: Finding): void {
  const parsed = parseScript(script, scriptSchemaOf(scenario));
  const goals = violations.map(({ goal }) => goal);
  const measure = (text: string) => measureGoals(text, goals, parsed.until!);
  expect(measure(script)).toEqual(violations.map((result) => ({ ...result, isMet: false })));
  const { anomalies } = playTo(new Run(scenario, parsed), parsed.until! / SECOND);
  for (const [id, { count }] of Object.entries(anomalies))
    expect(violations.find(({ goal }) => goal.measure === id)?.value ?? count).toBe(count);
  for (const { lines } of faults) {
    const without = lines.reduce((text, line) => text.replace(`${line}\n`, ""), script);
    expect(measure(without).filter(({ isMet }) => !isMet)).toEqual([]);
  }
}

const FRONT =
  "add web users rate=10 writes=50%; add api service instances=3; wire web api retries=2";
const store = (settings: string) =>
  `${FRONT}; add db ${settings}; wire api db timeout=200ms retries=3`;
const payments = (key: string) => `${FRONT} ${key}; add bank external; wire api bank ${key}`;
const jobs = (ack: string) =>
  `add web users rate=5 writes=100%; add jobs queue; add mail worker instances=2 ack=${ack}; wire web jobs; wire jobs mail`;
const instances = (count: number, rate: number) =>
  `add web users rate=${rate}; add api service instances=${count} threads=4 queue=10; wire web api retries=2 timeout=300ms`;

describe("a weak design breaks with the fewest faults", () => {
  test.each<[string, string, GoalId, string[]]>([
    ["asynchronous replication", store("sql"), "lost-writes", ["the primary (db.1) crashes"]],
    [
      "a window of 5 ms, twice per second",
      "add web users rate=2 writes=100%; add db sql ship=5ms; wire web db",
      "lost-writes",
      ["the primary (db.1) crashes"],
    ],
    ["retries without idempotency keys", payments(""), "double-charges", ["crashes"]],
    ["an early acknowledgment", jobs("before"), "lost-writes", ["crashes"]],
    ["a lone instance", instances(1, 10), "available", ["api.1 crashes"]],
    ["two instances that are both needed", instances(2, 300), "recovers", ["crashes"]],
    ["two instances", instances(2, 10), "recovers", ["crashes", "crashes"]],
    ["three instances", instances(3, 10), "recovers", ["crashes", "crashes", "crashes"]],
    ["three Raft nodes", store("raft"), "recovers", ["the leader", "the leader"]],
    [
      "a single region",
      "add web users rate=10; add api service instances=2 region=us; wire web api retries=2 timeout=100ms",
      "available",
      ["the region us is cut off"],
    ],
  ])("%s", async (_name, design, goal, expected) => {
    const { finding } = await search(problemOf(design, [goal]));
    expect(finding!.faults.map(({ text }) => text)).toEqual(
      expected.map((words) => expect.stringContaining(words)),
    );
    expectMinimalReplay(finding!);
  });
});

describe("a strong design survives", () => {
  test.each<[string, string, GoalId]>([
    ["semi-synchronous replication", store("sql replicas=2 replication=semi-sync"), "lost-writes"],
    ["Raft", store("raft"), "lost-writes"],
    ["idempotency keys", payments("idempotency=on"), "double-charges"],
    ["a late acknowledgment", jobs("after"), "lost-writes"],
  ])("%s", async (_name, design, goal) => {
    const maxFaults = testSize(1, 2);
    const { finding, tried } = await search(problemOf(design, [goal], { maxFaults }));
    expect(finding).toBeNull();
    expect(tried).toHaveLength(maxFaults);
    expect(tried[0]!.atFullTraffic).toBe(tried[0]!.possible);
  });
});

test("a design that fails by itself is reported without faults", async () => {
  const { finding, tried } = await search(
    problemOf(`${store("sql")}; set db.failures 100%`, ["lost-writes", "available"]),
  );
  expect(finding).toMatchObject({ faults: [], violations: [{ goal: { id: "available" } }] });
  expect(tried).toEqual([]);
});

test("a fault that isn't needed is removed", () => {
  const faultSearch = new FaultSearch(problemOf(store("sql"), ["lost-writes"]));
  const padded = faultSearch
    .plan()
    .candidates.find(({ faults }) => faults.map(({ type }) => type).join() === "crash,slow")!;
  const finding = faultSearch.attempt(padded) as Finding;
  expect(finding.faults.map(({ type }) => type)).toEqual(["crash"]);
  expectMinimalReplay(finding);
});

test("a finding leaves out the goals that fewer of its faults violate", async () => {
  const problem = problemOf(store("sql"), ["lost-writes", "recovers"]);
  const known = [(await search(problem)).finding!.weakness];
  const finding = (await search({ ...problem, known })).finding!;
  expect(finding).toMatchObject({ faults: [{}, {}], violations: [{ goal: { id: "recovers" } }] });
  expectMinimalReplay(finding);
});

test("a violation at light traffic doesn't count unless full traffic confirms it", () => {
  const shop = (rate: number) =>
    new FaultSearch(
      problemOf(
        `add web users rate=${rate} writes=100% action=take; add db sql replicas=0; wire web db`,
        [],
        {
          goals: [{ measure: "sold", label: "", atLeast: 60 }],
          until: 5 * SECOND,
        },
      ),
    );
  const crash = shop(20).plan().candidates[0]!;
  expect(shop(20).attempt(crash)).toHaveProperty("faults");
  expect(shop(40).attempt({ ...crash, traffic: 0.5 })).toBe("survived");
});

test("each further search finds another weakness", async () => {
  const design =
    "add web users rate=10 writes=50%; add api service; add db sql; wire web api; wire api db";
  const problem = problemOf(design, ["lost-writes", "recovers"], { maxFaults: 1 });
  const first = (await search(problem)).finding!.weakness;
  const second = (await search({ ...problem, known: [first] })).finding!.weakness;
  expect([first.components, second.components]).toEqual([["db"], ["api"]]);
  expect((await search({ ...problem, known: [first, second] })).finding).toBeNull();
});

test("the result doesn't depend on the number of workers or their speed", async () => {
  const problem = problemOf(instances(2, 10), ["recovers"]);
  const delayed = (turns: number): Searcher => {
    const faultSearch = new FaultSearch(problem);
    return {
      plan: () => faultSearch.plan(),
      async attempt(candidate) {
        for (let i = 0; i < turns * candidate.faults.length; i++) await Promise.resolve();
        return faultSearch.attempt(candidate);
      },
    };
  };
  const alone = await search(problem);
  for (const speeds of [
    [90, 1, 7],
    [1, 90],
    [3, 2, 1, 0, 50],
  ])
    expect(await findFaults(speeds.map(delayed))).toEqual(alone);
});

test("a stopped search reports what it had tried", async () => {
  const controller = new AbortController();
  const result = await findFaults([new FaultSearch(problemOf(instances(3, 10), ["recovers"]))], {
    signal: controller.signal,
    onProgress: ({ done }) => done === 2 && controller.abort(),
  });
  expect(result).toMatchObject({ finding: null, stopped: true, tried: [{ faults: 1 }] });
  expect(result.tried[0]!.atFullTraffic).toBeLessThan(result.tried[0]!.possible);
});
