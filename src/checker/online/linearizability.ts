/**
 * Monitors linearizability (Herlihy & Wing 1990) of one register per key during a run. Keys are checked separately
 * because linearizability is local (their Theorem 1). The evidence for a violation is the smallest nonlinearizable
 * subset of the history that was found.
 *
 * Like the offline checker, the monitor checks the history from the start of the run regardless of the settings, so a
 * violation is permanent. Whether it also violates a guarantee is tracked separately. A guarantee covers only
 * operations called while it is in effect, and reading a value left over from before doesn't violate it.
 */
import type { NodeId } from "../../sim/behavior.ts";
import { HOLDS, type CheckResult, type Monitor } from "../../sim/monitor.ts";
import { formatValue } from "../../sim/operation.ts";
import type { Settings } from "../../sim/settings.ts";
import { formatSeconds } from "../../sim/time.ts";
import type { EventId } from "../../sim/trace.ts";
import type { World } from "../../sim/world.ts";
import { callIn, returnIn, type Call, type Return } from "./history.ts";
import {
  begin,
  end,
  MAX_CONFIGURATIONS,
  smallest,
  startSearch,
  type Interval,
  type Search,
} from "./register-search.ts";
import type { Pending } from "./register.ts";
import { plural } from "../../sim/text/plural.ts";

/** An immutable linked list, so each monitor state shares its tail with the previous state. */
interface Chain<T> {
  readonly last: T;
  readonly before: Chain<T> | null;
}

interface KeyState {
  readonly search: Search;
  readonly initial: readonly unknown[];
  readonly lingering: readonly Pending[];
  readonly returned: Chain<Return> | null;
}

/** A part of the run whose operations are checked together. */
interface HistorySegment {
  /**
   * The ID of the last trace event before this part of the run. Operations called at or before that event aren't
   * checked.
   */
  readonly since: EventId;
  readonly keys: ReadonlyMap<string, KeyState>;
  readonly result: CheckResult;
}

interface Checked {
  readonly run: HistorySegment;
  /**
   * The name of the mechanism that currently guarantees linearizability, or null if none does. `guaranteed` tracks the
   * part of the run since the mechanism took effect, and is the same object as `run` if it has applied from the start.
   */
  readonly invariant: string | null;
  readonly guaranteed: HistorySegment | null;
  /**
   * All writes in the run with an unknown outcome. They are kept because they may still take effect after a settings
   * change turns on a linearizability guarantee.
   */
  readonly unknownWrites: Chain<Return> | null;
  readonly result: CheckResult;
}

export interface LinearizabilityOptions {
  /**
   * Returns the name of the mechanism that guarantees linearizability under these settings, or null if none does. When
   * the mechanism changes, the guarantee starts over and doesn't cover state left by the previous one.
   */
  invariant(settings: Settings): string | null;
  /**
   * Returns, for each key, all the values that are currently on a disk or in flight. Includes null if a replica has no
   * value.
   */
  present(world: World): ReadonlyMap<string, readonly unknown[]>;
}

/** Creates a monitor that checks the linearizability of one register per key. */
export function linearizable(options: LinearizabilityOptions): Monitor<Checked> {
  return {
    id: "linearizable",
    title: "Linearizability",
    eli5: "Every read gets the newest answer, as if there were only one copy.",
    source: "Herlihy & Wing 1990",
    guaranteed: (settings) => options.invariant(settings) !== null,
    start(world) {
      const invariant = options.invariant(world.settings);
      const run: HistorySegment = { since: 0, keys: new Map(), result: HOLDS };
      const guaranteed = invariant === null ? null : run;
      return { run, invariant, guaranteed, unknownWrites: null, result: HOLDS };
    },
    observe(state, step, world) {
      const invariant = options.invariant(world.settings);
      let next = state;
      if (invariant !== state.invariant) {
        const guaranteed = invariant === null ? null : guaranteedFromNow(state, options, world);
        next = { ...state, invariant, guaranteed };
      }
      for (const event of step.events) {
        const call = callIn(event);
        const op = call === null ? returnIn(event) : null;
        if (call !== null && isRegister(call.f))
          next = checked(next, (segment) => observeCall(segment, call));
        else if (op !== null && isRegister(op.f)) {
          next = checked(next, (segment) => observeReturn(segment, op, world));
          if (op.f === "write" && op.outcome === "unknown")
            next = { ...next, unknownWrites: { last: op, before: next.unknownWrites } };
        }
      }
      return next;
    },
    check: (state) => state.result,
  };
}

/**
 * Applies `observe` to the two histories being checked: the whole run, and the part during which linearizability is
 * guaranteed. If the two are the same, calls `observe` only once.
 */
function checked(state: Checked, observe: (segment: HistorySegment) => HistorySegment): Checked {
  const run = observe(state.run);
  const guaranteed =
    state.guaranteed === state.run ? run : state.guaranteed && observe(state.guaranteed);
  if (run === state.run && guaranteed === state.guaranteed) return state;
  const next = { ...state, run, guaranteed };
  // A violated guarantee stays violated, even if the settings change later.
  if (state.result.guaranteed === true) return next;
  return { ...next, result: resultOf(next, state.run) };
}

function resultOf({ run, guaranteed }: Checked, before: HistorySegment): CheckResult {
  if (guaranteed?.result.verdict === "violated") {
    // Prefer the explanation from the whole run, unless the run already had an earlier violation.
    const reason = before.result.verdict === "violated" ? guaranteed.result : run.result;
    const reported = reason.verdict === "violated" ? reason : guaranteed.result;
    return { ...reported, guaranteed: true };
  }
  return run.result.verdict === "violated" ? { ...run.result, guaranteed: false } : run.result;
}

/**
 * Starts a separate check when a settings change turns on a linearizability guarantee mid-run. Any value already in the
 * system may still be read or take effect later, as may writes that are pending or have an unknown outcome.
 */
function guaranteedFromNow(
  state: Checked,
  options: LinearizabilityOptions,
  world: World,
): HistorySegment {
  const present = options.present(world);
  const open = world.nodes.flatMap((node) => node.calls.map((call) => call.operation));
  const writes = [...open, ...links(state.unknownWrites)].filter(({ f }) => f === "write");
  const keys = new Map<string, KeyState>();
  for (const key of new Set([...present.keys(), ...writes.map((write) => write.key ?? "")])) {
    const initial = present.get(key) ?? [null];
    const values = new Set<unknown>(initial.filter((value) => value !== null));
    for (const write of writes) if ((write.key ?? "") === key) values.add(write.value ?? null);
    // Use negative IDs so that they never collide with event IDs.
    const lingering = [...values].map((value, i): Pending => ({ id: -1 - i, f: "write", value }));
    const search = startSearch(initial, lingering);
    keys.set(key, { search, initial, lingering, returned: null });
  }
  return { since: world.lastEvent, keys, result: HOLDS };
}

function isRegister(f: string): f is "read" | "write" {
  return f === "read" || f === "write";
}

const UNTOUCHED: KeyState = {
  search: startSearch([null]),
  initial: [null],
  lingering: [],
  returned: null,
};

function withKey(segment: HistorySegment, key: string, change: KeyState): HistorySegment {
  return { ...segment, keys: new Map(segment.keys).set(key, change) };
}

function observeCall(segment: HistorySegment, call: Call): HistorySegment {
  if (segment.result.verdict === "violated") return segment;
  const key = segment.keys.get(call.key) ?? UNTOUCHED;
  const search = begin(key.search, {
    id: call.id,
    f: call.f as "read" | "write",
    value: call.value,
  });
  return withKey(segment, call.key, { ...key, search });
}

function observeReturn(segment: HistorySegment, op: Return, world: World): HistorySegment {
  if (segment.result.verdict === "violated" || op.id <= segment.since) return segment;
  const key = segment.keys.get(op.key) ?? UNTOUCHED;
  const search = end(key.search, op.id, op.outcome, answerOf(op, key));
  const returned = { last: op, before: key.returned };
  const next = withKey(segment, op.key, { ...key, search, returned });
  if (search.exhausted) {
    if (key.search.exhausted) return next;
    return {
      ...next,
      result: {
        verdict: "unknown",
        eli5: `Too much happened at once to ${op.key} to tell whether every answer was right.`,
        expert: `More than ${MAX_CONFIGURATIONS} configurations explain the history of ${op.key}; the search stopped.`,
      },
    };
  }
  if (search.configurations.length > 0) return next;
  return { ...next, result: describeViolation(op, key, returned, world, segment.since) };
}

/**
 * Returns the value to treat as a read's result. A read that returned conflicting versions (siblings) is normally
 * invalid. But if all the siblings predate the linearizability guarantee, the first sibling counts as the result.
 */
function answerOf(op: Return, { initial, lingering }: KeyState): unknown {
  const left = new Set([...initial, ...lingering.map(({ value }) => value)]);
  const siblings = siblingsIn(op);
  return siblings?.every((value) => left.has(value)) ? siblings[0] : op.answer;
}

function describeViolation(
  op: Return,
  key: KeyState,
  returned: Chain<Return>,
  world: World,
  since: EventId,
): CheckResult {
  const all = [...links(returned)].reverse();
  const intervals = all
    .filter((item) => item.outcome === "ok" || (item.f === "write" && item.outcome === "unknown"))
    .map((item): Interval => ({
      id: item.id,
      f: item.f as "read" | "write",
      value: item.answer,
      // Use trace event IDs instead of times, because they also order simultaneous events.
      began: item.id,
      ended: item.event,
      outcome: item.outcome,
    }));
  // Include pending writes, because a read may have returned one of their values.
  for (const node of world.nodes) {
    for (const open of node.calls) {
      if (open.call > since && open.operation.key === op.key && open.operation.f === "write")
        intervals.push({
          id: open.call,
          f: "write",
          value: open.operation.value ?? null,
          began: open.call,
          ended: null,
          outcome: "unknown",
        });
    }
  }
  const core = smallest(intervals, key.initial, key.lingering);
  const ids = new Set(core.map((interval) => interval.id));
  const evidence = all.filter((item) => ids.has(item.id));
  // If only two values are involved, the offending read must have returned the older one.
  const isOlder = key.lingering.length === 0 && new Set(core.map(({ value }) => value)).size <= 2;
  return {
    verdict: "violated",
    ...describeConflict(op, evidence, isOlder),
    nodes: [...new Set<NodeId>([op.client, ...evidence.map((item) => item.client)])],
    events: [
      ...new Set<EventId>([...evidence.flatMap((item) => [item.id, item.event]), op.id, op.event]),
    ].sort((a, b) => a - b),
    wrongAnswers: [{ client: op.client, op: op.op, note: "wrong" }],
  };
}

/**
 * Describes how the operation with the invalid result conflicts with the others, for beginners and for experts.
 *
 * @param isOlder Whether the invalid read's value is definitely older than the value that the other reads returned.
 */
function describeConflict(
  op: Return,
  evidence: readonly Return[],
  isOlder: boolean,
): { eli5: string; expert: string } {
  const at = formatSeconds;
  if (op.f === "write") {
    const value = formatValue(op.value);
    return {
      eli5: `${op.client} was told that ${value} wasn’t saved, but someone saw it anyway.`,
      expert: `${op.client}'s write ${op.key} = ${value} was reported to have failed at ${at(op.ended)}, but its value had been read.`,
    };
  }
  const read = `${op.client} read ${op.key} = ${describeAnswer(op)} at ${at(op.ended)}`;
  const got = `${op.client} got ${describeAnswer(op)}`;
  if (siblingsIn(op) !== null)
    return {
      eli5: `${got}, but there should be only one answer.`,
      expert: `${read}: siblings. A register has one value, so no order of operations explains a read of several.`,
    };
  const proof = plural(
    evidence.length,
    "No other operation explains it.",
    "No order of these {n} operations explains it.",
  );
  // Find the last operation that finished with a different value before the invalid read began. The read should have
  // seen that value or a newer one.
  const before = evidence
    .filter((item) => item.outcome === "ok" && item.event < op.id && item.answer !== op.answer)
    .reduce<Return | null>((last, item) => (last && last.event > item.event ? last : item), null);
  if (before === null)
    return {
      eli5: `${got}, which doesn’t match what the others heard.`,
      expert: `${read}, which doesn't fit any order of the other clients' results. ${proof}`,
    };
  const value = describeAnswer(before);
  if (before.f === "write")
    return {
      eli5: `${got}, even though ${value} was already saved.`,
      expert: `${read} although ${before.client}'s write of ${value} had been acknowledged at ${at(before.ended)}. ${proof}`,
    };
  if (!isOlder)
    return {
      eli5: `${got}, even though the answer was already ${value}.`,
      expert: `${read} although ${before.client} had read ${value} by ${at(before.ended)}. ${proof}`,
    };
  return {
    eli5: `${got}, even though the newer answer, ${value}, was already out.`,
    expert: `${read} although ${before.client} had read ${value} by ${at(before.ended)}: a new–old inversion. ${proof}`,
  };
}

/** Returns the siblings that a read returned, or null if it returned a single value. */
function siblingsIn({ f, about }: Return): readonly unknown[] | null {
  return f === "read" ? ((about["siblings"] as readonly unknown[] | undefined) ?? null) : null;
}

function describeAnswer(op: Return): string {
  return (siblingsIn(op) ?? [op.answer]).map(formatValue).join(" | ");
}

function* links<T>(chain: Chain<T> | null): Generator<T> {
  for (let at = chain; at !== null; at = at.before) yield at.last;
}
