/**
 * Tests the search on real lessons. The number of walks depends only on the request, so the tests limit walks instead
 * of time.
 */
import { describe, expect, test } from "vitest";
import type { LessonScenario } from "#sdk";
import { emptyScript } from "../sim/intervention.ts";
import { parseScript } from "../sim/script.ts";
import { scriptSchemaOf } from "../sim/script-schema.ts";
import { neutralFaultBudget } from "../search/fault-budget.ts";
import { SearchTarget } from "../search/target.ts";
import { Rng } from "../search/rng.ts";
import { foundRun } from "../search/counterexample.ts";
import { hintsFor } from "../search/hints.ts";
import { differsUnder, withAllRules } from "../search/missing-rule.ts";
import { MOVES, Moves } from "../search/moves.ts";
import { Play } from "../search/play.ts";
import { replay } from "../search/replay.ts";
import type { Found, SearchRequest } from "../search/request.ts";
import { search } from "../search/search.ts";
import { shrink } from "../search/shrink.ts";
import { Signatures } from "../search/signature.ts";
import { scenario as oneServer } from "./client-server/scenario.ts";
import { scenario as hashing } from "./consistent-hashing/scenario.ts";
import { scenario as clocks } from "./lamport-clocks/scenario.ts";
import { scenario as election } from "./raft-election/scenario.ts";
import { scenario as reads } from "./raft-reads/scenario.ts";

const without = ({ id }: LessonScenario, rule: string) => ({
  ...emptyScript(id, 1),
  rules: { [rule]: false },
});

function find(scenario: LessonScenario, script: SearchRequest["script"], seed: number): Found {
  const steps = search(scenario, {
    script,
    from: 0,
    allowance: null,
    target: null,
    method: "walks",
    seed,
    runs: 1_500,
    states: null,
    worker: { index: 0, of: 1 },
  });
  let step = steps.next();
  while (!step.done) step = steps.next();
  if (step.value.found === null) throw new Error("no counterexample was found");
  return step.value.found;
}

/**
 * Shrinks a counterexample as if the search had chosen all of its parameters, and returns the ones that remain. Also
 * asserts that every intermediate run gives a valid script.
 */
function parametersAfterShrinking(scenario: LessonScenario, rule: string, text: string) {
  const { steps, ...start } = parseScript(text, scriptSchemaOf(scenario));
  const target = new SearchTarget(scenario, without(scenario, rule), null);
  const config = { scenario, start, target, fault: false, base: null, limit: 60_000_000 };
  const first = replay(config, steps);
  if (first.failure === null) throw new Error("the run violates no invariant");
  const shrinking = shrink(config, first, {}, (better) =>
    expect(foundRun(scenario, better, 0)).not.toBe(null),
  );
  let step = shrinking.next();
  while (!step.done) step = shrinking.next();
  return step.value.start.parameters;
}

describe("hints", () => {
  test("include the settings and fault types of the rule's counterexample", () => {
    const script = without(reads, "lease-bounds-drift");
    const [hint] = hintsFor(reads, { script, target: null });
    expect(hint!.parameters).toEqual({ reads: "lease" });
    expect(hint!.steps.flatMap(({ moves }) => moves)).toEqual(
      expect.arrayContaining(["drift", "isolate"]),
    );
  });

  test("include the client operations", () => {
    const script = without(reads, "read-index");
    expect(hintsFor(reads, { script, target: null })[0]!.operations).toEqual(["write"]);
  });

  test("keep the user's parameters, and don't apply to other invariants", () => {
    const script = { ...without(reads, "lease-bounds-drift"), parameters: { reads: "log" } };
    expect(hintsFor(reads, { script, target: null })[0]!.parameters).toEqual({ reads: "log" });
    expect(hintsFor(reads, { script, target: "election-safety" })).toEqual([]);
  });

  test("lead the search to a new run, not the recorded one", () => {
    const found = find(election, without(election, "durable-vote"), 4);
    const seedOf = (text: string) => parseScript(text, scriptSchemaOf(election)).seed;
    const record = election.counterexamples!.find(({ off }) => off === "durable-vote")!;
    expect(seedOf(found.script)).not.toBe(seedOf(record.script.join("\n")));
  });
});

test("turning off a rule changes only the reactions that depend on it", () => {
  const script = without(election, "durable-vote");
  const play = new Play(election, script, new SearchTarget(election, script, null));
  play.begin();
  const whole = withAllRules(play.world.settings)!;
  const missed = new Set<string>();
  while (play.next(10_000_000))
    if (play.reaction && differsUnder(play.reaction, whole)) missed.add(play.reaction.event.type);
  expect(missed).toContain("RequestVote");
  expect(missed).not.toContain("AppendEntriesReply");
  expect(withAllRules(whole)).toBe(null);
});

test("shrinking keeps a parameter that the remaining requests need", () => {
  // The violation needs a read of k19, which isn't one of the default 16 keys.
  const text = `scenario ${hashing.id}\nseed 1\nrule handoff off
    set keys 32\nset nodes 3\nset virtual 1\nset churn off\nset workload off
    at 1s client c1 join s4\nat 1.4s client c2 read k19`;
  expect(parametersAfterShrinking(hashing, "handoff", text)).toMatchObject({ keys: "32" });
});

test("shrinking resets an unneeded parameter, unless that makes the settings invalid", () => {
  const rule = "merge-on-receive";
  const text = `scenario ${clocks.id}\nrule ${rule} off\nset workload busy`;
  const strict: LessonScenario = {
    ...clocks,
    validateSettings: ({ parameters }) =>
      parameters["workload"] === "busy" ? null : "too little work",
  };
  expect(parametersAfterShrinking(clocks, rule, text)).toEqual({});
  expect(parametersAfterShrinking(strict, rule, text)).toEqual({ workload: "busy" });
});

test("no move creates a partition with an empty side, even with only one server", () => {
  const script = emptyScript(oneServer.id, 1);
  const play = new Play(oneServer, script, new SearchTarget(oneServer, script, null));
  play.begin();
  const { scenario, world } = play;
  const holdings = () => new Signatures(scenario).holdings(world);
  const hints = { focus: null, fixed: {}, operations: [], holdings };
  const allowance = { ...neutralFaultBudget(scenario), partitions: 1, drifts: 2 };
  const sides = Array.from({ length: 50 }, (_, random) => new Rng(random))
    .flatMap((rng) =>
      MOVES.map((move) => new Moves(scenario, world, allowance, rng, hints).make(move)),
    )
    .flatMap((action) => [action?.what, action?.after?.what])
    .flatMap((what) => (what?.type === "partition" ? what.groups : []));
  expect(sides).not.toContainEqual([]);
});
