/**
 * Checks that runs refine the published specifications (Gray and Lamport, "Consensus on Transaction Commit", 2006).
 * Under random faults, each step of a transaction must equal at most two steps of TwoPhase. TwoPhase has no
 * cooperative termination, so those runs are checked against TCommit. The published state counts verify that the
 * specifications are transcribed correctly.
 */
import { expect, test } from "vitest";
import { HOLDS, SECOND, type CheckResult, type Monitor } from "#sdk";
import { seedCount, testSize } from "../../../tools/vite/test-tiers.ts";
import { violatedInvariant, FAULT_DURATION, runWithFaults } from "../../sim/testing/faulty-run.ts";
import type { Tx } from "./messages.ts";
import { commitCluster } from "./testing/cluster.ts";
import { coordinatorIn, participantIn } from "./selectors.ts";

const SEEDS = Math.min(200, seedCount(200));

type Manager = "working" | "prepared" | "committed" | "aborted";

/** A state of TwoPhase: `rmState`, `tmState`, `tmPrepared`, and the contents of `msgs`. */
interface Abstract {
  readonly rm: readonly Manager[];
  readonly tm: "init" | "committed" | "aborted";
  readonly tmPrepared: readonly boolean[];
  readonly sentPrepared: readonly boolean[];
  readonly sentCommit: boolean;
  readonly sentAbort: boolean;
}

const RM = ["p1", "p2", "p3"];
const NONE = RM.map(() => false);

const INIT: Abstract = {
  rm: RM.map(() => "working"),
  tm: "init",
  tmPrepared: NONE,
  sentPrepared: NONE,
  sentCommit: false,
  sentAbort: false,
};

function put<T>(list: readonly T[], at: number, value: T): readonly T[] {
  return list.map((element, i) => (i === at ? value : element));
}

/** The next-state relation of TwoPhase. */
function twoPhase(s: Abstract): Abstract[] {
  const next: Abstract[] = [];
  if (s.tm === "init") {
    if (s.tmPrepared.every(Boolean)) next.push({ ...s, tm: "committed", sentCommit: true });
    next.push({ ...s, tm: "aborted", sentAbort: true });
  }
  RM.forEach((_, i) => {
    if (s.tm === "init" && s.sentPrepared[i])
      next.push({ ...s, tmPrepared: put(s.tmPrepared, i, true) });
    if (s.rm[i] === "working") {
      const sentPrepared = put(s.sentPrepared, i, true);
      next.push({ ...s, rm: put(s.rm, i, "prepared"), sentPrepared });
      next.push({ ...s, rm: put(s.rm, i, "aborted") });
    }
    if (s.sentCommit) next.push({ ...s, rm: put(s.rm, i, "committed") });
    if (s.sentAbort) next.push({ ...s, rm: put(s.rm, i, "aborted") });
  });
  return next;
}

/** The next-state relation of TCommit, which uses only `rm`. */
function transactionCommit(s: Abstract): Abstract[] {
  const mayCommit = s.rm.every((manager) => manager === "prepared" || manager === "committed");
  const notCommitted = s.rm.every((manager) => manager !== "committed");
  return s.rm.flatMap((at, i) => {
    const next: Abstract[] = [];
    if (at === "working") next.push({ ...s, rm: put(s.rm, i, "prepared") });
    if (at === "prepared" && mayCommit) next.push({ ...s, rm: put(s.rm, i, "committed") });
    if ((at === "working" || at === "prepared") && notCommitted)
      next.push({ ...s, rm: put(s.rm, i, "aborted") });
    return next;
  });
}

type Relation = (state: Abstract) => Abstract[];

/** Returns every state that is reachable within the given number of steps. */
function within(steps: number, relation: Relation, from: Abstract): ReadonlySet<string> {
  const seen = new Set([JSON.stringify(from)]);
  let frontier = [from];
  for (let i = 0; i < steps && frontier.length > 0; i++) {
    frontier = frontier.flatMap(relation).filter((successor) => {
      const fingerprint = JSON.stringify(successor);
      return !seen.has(fingerprint) && seen.add(fingerprint);
    });
  }
  return seen;
}

/** Returns a cached function that finds the states within two steps. */
function remembering(relation: Relation): (from: Abstract) => ReadonlySet<string> {
  const known = new Map<string, ReadonlySet<string>>();
  return (from) => {
    const fingerprint = JSON.stringify(from);
    const found = known.get(fingerprint) ?? within(2, relation, from);
    known.set(fingerprint, found);
    return found;
  };
}

interface Shadow {
  readonly states: ReadonlyMap<Tx, Abstract>;
  readonly result: CheckResult;
}

/** Checks that each step of a run is at most two steps of a relation: receiving a message and acting on it. */
function refines(relation: Relation, seen: Set<string>, managersOnly: boolean): Monitor<Shadow> {
  const reachable = remembering(relation);
  const checked = (s: Abstract): Abstract => (managersOnly ? { ...INIT, rm: s.rm } : s);
  return {
    id: "refines",
    title: "A behavior of the specification",
    eli5: "Each step is one that the specification allows.",
    source: "Gray & Lamport 2006",
    start: () => ({ states: new Map(), result: HOLDS }),
    observe(monitorState, step) {
      const changed = new Map<Tx, Abstract>();
      const of = (tx: Tx): Abstract => changed.get(tx) ?? monitorState.states.get(tx) ?? INIT;
      const at = RM.indexOf(step.node?.spec.id ?? "");
      for (const { tx, status } of participantIn(step.node)?.entries ?? []) {
        const manager =
          status === "commit" ? "committed" : status === "abort" ? "aborted" : "prepared";
        if (of(tx).rm[at] !== manager)
          changed.set(tx, { ...of(tx), rm: put(of(tx).rm, at, manager) });
      }
      for (const { tx, decision, yes } of coordinatorIn(step.node)?.transactions ?? []) {
        const tm = decision === null ? "init" : decision === "commit" ? "committed" : "aborted";
        const old = of(tx);
        if (old.tm === tm && yes.every((id) => old.tmPrepared[RM.indexOf(id)])) continue;
        // A restarted coordinator forgets the votes, but the specification keeps them.
        const tmPrepared = RM.map((id, i) => old.tmPrepared[i]! || yes.includes(id));
        changed.set(tx, { ...old, tm, tmPrepared });
      }
      for (const event of step.events) {
        if (event.type !== "send") continue;
        const { type, tx } = event.data.message as unknown as { type: string; tx: Tx };
        const from = RM.indexOf(event.node ?? "");
        if (type === "Yes")
          changed.set(tx, { ...of(tx), sentPrepared: put(of(tx).sentPrepared, from, true) });
        if (type === "Commit" && from < 0) changed.set(tx, { ...of(tx), sentCommit: true });
        if (type === "Abort" && from < 0) changed.set(tx, { ...of(tx), sentAbort: true });
      }
      if (changed.size === 0) return monitorState;
      for (const [tx, state] of changed) {
        const before = checked(monitorState.states.get(tx) ?? INIT);
        const fingerprint = JSON.stringify(checked(state));
        seen.add(fingerprint);
        if (reachable(before).has(fingerprint)) continue;
        const expert = `T${tx}: ${JSON.stringify(before)} → ${fingerprint}`;
        return { ...monitorState, result: { verdict: "violated", expert } };
      }
      return { ...monitorState, states: new Map([...monitorState.states, ...changed]) };
    },
    check: (state) => state.result,
  };
}

test("the transcriptions have as many states as the specifications", () => {
  expect(within(99, twoPhase, INIT).size).toBe(288);
  expect(within(99, transactionCommit, INIT).size).toBe(34);
});

test.each([
  ["TwoPhase", twoPhase, "coordinator", 288],
  ["TCommit", transactionCommit, "cooperative", 34],
] as const)("runs are behaviors of %s", (name, relation, termination, published) => {
  const seen = new Set<string>();
  const cluster = {
    ...commitCluster(
      { type: "uniform", low: 20_000, high: 200_000 },
      { thinkLow: 0.2 * SECOND, thinkHigh: 0.6 * SECOND, bookings: 0.5 },
    ),
    monitors: [refines(relation, seen, name === "TCommit")],
  };
  for (let seed = 1; seed <= SEEDS; seed++) {
    const run = runWithFaults(cluster, seed, { parameters: { termination } });
    const broken = violatedInvariant(run, FAULT_DURATION);
    expect(broken === null ? null : run.world.results[0]?.expert, `seed ${seed}`).toBe(null);
  }
  console.log(`${seen.size} of the ${published} states of ${name} in ${SEEDS} runs`);
  expect(seen.size).toBeGreaterThan(testSize(0, published / 4));
  expect(seen.size).toBeLessThanOrEqual(published);
});

test("without unanimity a run leaves the specification", () => {
  const cluster = {
    ...commitCluster(),
    monitors: [refines(twoPhase, new Set(), false)],
  };
  const run = runWithFaults(cluster, 1, {
    rules: { unanimity: false },
    parameters: { unwilling: "p2" },
  });
  run.intervene({
    at: run.time,
    what: { type: "client", client: "c1", operation: { f: "book", key: "mon" } },
  });
  expect(violatedInvariant(run, FAULT_DURATION)).toBe("refines");
});
