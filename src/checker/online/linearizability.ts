/**
 * Linearizability (Herlihy & Wing 1990) of a register per key, judged while the run goes on; a key at a time, since
 * linearizability is local (their Theorem 1). A violation is proved by the smallest part of the history found that still
 * has no order.
 *
 * The history is judged from the start of the run, whatever the settings were, as the judge of whole histories does: once
 * it has no order it has none for good. Whether that breaks a promise is another question. A promise covers what is
 * called while it stands, and what the time before has left behind may still come to light without breaking it.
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

/** A list that grows at its head, so that each memory shares the last one's tail. */
interface Chain<T> {
  readonly last: T;
  readonly before: Chain<T> | null;
}

interface KeyMemory {
  readonly search: Search;
  readonly initial: readonly unknown[];
  readonly lingering: readonly Pending[];
  readonly returned: Chain<Return> | null;
}

/** A part of the run whose operations are judged together. */
interface HistorySegment {
  /** The last event before it. Operations called by then are not judged. */
  readonly since: EventId;
  readonly keys: ReadonlyMap<string, KeyMemory>;
  readonly result: CheckResult;
}

interface Checked {
  readonly run: HistorySegment;
  /** What is promised now, and the time since then: the run itself, where nothing else ever was. Null: nothing is. */
  readonly invariant: string | null;
  readonly guaranteed: HistorySegment | null;
  /** Writes of unknown outcome, of the whole run: they may still take effect under another promise. */
  readonly unknownWrites: Chain<Return> | null;
  readonly result: CheckResult;
}

export interface LinearizabilityOptions {
  /**
   * What promises linearizability under these settings; null when nothing does. When one mechanism takes another's
   * place, its promise begins anew: it does not answer for what the other has left behind.
   */
  invariant(settings: Settings): string | null;
  /** Every value of each key that is anywhere in the system, on disk or under way; null where a copy has none. */
  present(world: World): ReadonlyMap<string, readonly unknown[]>;
}

/** The consistency of a register per key. */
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
          next = checked(next, (stretch) => observeCall(stretch, call));
        else if (op !== null && isRegister(op.f)) {
          next = checked(next, (stretch) => observeReturn(stretch, op, world));
          if (op.f === "write" && op.outcome === "unknown")
            next = { ...next, unknownWrites: { last: op, before: next.unknownWrites } };
        }
      }
      return next;
    },
    check: (state) => state.result,
  };
}

/** Both questions, asked once where they are the same. */
function checked(state: Checked, observe: (stretch: HistorySegment) => HistorySegment): Checked {
  const run = observe(state.run);
  const guaranteed =
    state.guaranteed === state.run ? run : state.guaranteed && observe(state.guaranteed);
  if (run === state.run && guaranteed === state.guaranteed) return state;
  const next = { ...state, run, guaranteed };
  // A broken promise stays broken, whatever is promised later.
  if (state.result.guaranteed === true) return next;
  return { ...next, result: resultOf(next, state.run) };
}

function resultOf({ run, guaranteed }: Checked, before: HistorySegment): CheckResult {
  if (guaranteed?.result.verdict === "violated") {
    // The whole run tells the reason best, unless it had been broken before.
    const reason = before.result.verdict === "violated" ? guaranteed.result : run.result;
    const told = reason.verdict === "violated" ? reason : guaranteed.result;
    return { ...told, guaranteed: true };
  }
  return run.result.verdict === "violated" ? { ...run.result, guaranteed: false } : run.result;
}

/**
 * A promise is given in the middle of the run. What is anywhere in the system may be read, and may take effect later; so
 * may writes that are under way or whose outcome is unknown.
 */
function guaranteedFromNow(
  state: Checked,
  options: LinearizabilityOptions,
  world: World,
): HistorySegment {
  const present = options.present(world);
  const open = world.nodes.flatMap((node) => node.calls.map((call) => call.operation));
  const writes = [...open, ...links(state.unknownWrites)].filter(({ f }) => f === "write");
  const keys = new Map<string, KeyMemory>();
  for (const key of new Set([...present.keys(), ...writes.map((write) => write.key ?? "")])) {
    const initial = present.get(key) ?? [null];
    const values = new Set<unknown>(initial.filter((value) => value !== null));
    for (const write of writes) if ((write.key ?? "") === key) values.add(write.value ?? null);
    // Numbers below all events, so that they never meet an operation's.
    const lingering = [...values].map((value, i): Pending => ({ id: -1 - i, f: "write", value }));
    const search = startSearch(initial, lingering);
    keys.set(key, { search, initial, lingering, returned: null });
  }
  return { since: world.lastEvent, keys, result: HOLDS };
}

function isRegister(f: string): f is "read" | "write" {
  return f === "read" || f === "write";
}

const UNTOUCHED: KeyMemory = {
  search: startSearch([null]),
  initial: [null],
  lingering: [],
  returned: null,
};

function withKey(stretch: HistorySegment, key: string, change: KeyMemory): HistorySegment {
  return { ...stretch, keys: new Map(stretch.keys).set(key, change) };
}

function observeCall(stretch: HistorySegment, call: Call): HistorySegment {
  if (stretch.result.verdict === "violated") return stretch;
  const key = stretch.keys.get(call.key) ?? UNTOUCHED;
  const search = begin(key.search, {
    id: call.id,
    f: call.f as "read" | "write",
    value: call.value,
  });
  return withKey(stretch, call.key, { ...key, search });
}

function observeReturn(stretch: HistorySegment, op: Return, world: World): HistorySegment {
  if (stretch.result.verdict === "violated" || op.id <= stretch.since) return stretch;
  const key = stretch.keys.get(op.key) ?? UNTOUCHED;
  const search = end(key.search, op.id, op.outcome, answerOf(op, key));
  const returned = { last: op, before: key.returned };
  const next = withKey(stretch, op.key, { ...key, search, returned });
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
  return { ...next, result: accuse(op, key, returned, world, stretch.since) };
}

/** What was read. Versions side by side are no value of a register, unless the time before the promise has left them behind. */
function answerOf(op: Return, { initial, lingering }: KeyMemory): unknown {
  const left = new Set([...initial, ...lingering.map(({ value }) => value)]);
  const siblings = siblingsIn(op);
  return siblings?.every((value) => left.has(value)) ? siblings[0] : op.answer;
}

function accuse(
  op: Return,
  key: KeyMemory,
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
      // By trace events, which also tell the order of what falls on one instant.
      began: item.id,
      ended: item.event,
      outcome: item.outcome,
    }));
  // Writes that have not returned yet may be what a read returned.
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
  // Two values alone contradict each other: then the accused read's is the older one.
  const isOlder = key.lingering.length === 0 && new Set(core.map(({ value }) => value)).size <= 2;
  return {
    verdict: "violated",
    ...sentence(op, evidence, isOlder),
    nodes: [...new Set<NodeId>([op.client, ...evidence.map((item) => item.client)])],
    events: [
      ...new Set<EventId>([...evidence.flatMap((item) => [item.id, item.event]), op.id, op.event]),
    ].sort((a, b) => a - b),
  };
}

/**
 * What the accused operation contradicts, said at both levels.
 *
 * @param isOlder whether the accused read's value is certainly older than what the others read.
 */
function sentence(
  op: Return,
  evidence: readonly Return[],
  isOlder: boolean,
): { eli5: string; expert: string } {
  const at = formatSeconds;
  if (op.f === "write") {
    const value = formatValue(op.value);
    return {
      eli5: `${op.client} was told that ${value} was never written to ${op.key}, and yet somebody read it.`,
      expert: `${op.client}'s write ${op.key} = ${value} was reported to have failed at ${at(op.ended)}, but its value had been read.`,
    };
  }
  const read = `${op.client} read ${op.key} = ${describeAnswer(op)} at ${at(op.ended)}`;
  if (siblingsIn(op) !== null)
    return {
      eli5: `${read}: several answers at once, and a single copy has one.`,
      expert: `${read}: siblings. A register has one value, so no order of operations explains a read of several.`,
    };
  const proof = plural(
    evidence.length,
    "No order of this operation explains it.",
    "No order of these {n} operations explains it.",
  );
  // The last one whose value the accused read should have seen, or something newer still.
  const before = evidence
    .filter((item) => item.outcome === "ok" && item.event < op.id && item.answer !== op.answer)
    .reduce<Return | null>((last, item) => (last && last.event > item.event ? last : item), null);
  if (before === null)
    return {
      eli5: `${read}, and that fits no order of what the others were told.`,
      expert: `${read}, and that fits no order of what the others were told. ${proof}`,
    };
  const value = describeAnswer(before);
  if (before.f === "write")
    return {
      eli5: `${read}, although ${before.client} had been told at ${at(before.ended)} that ${value} is written.`,
      expert: `${read} although ${before.client}'s write of ${value} had been acknowledged at ${at(before.ended)}. ${proof}`,
    };
  if (!isOlder)
    return {
      eli5: `${read}, although ${before.client} had already read ${value} at ${at(before.ended)}.`,
      expert: `${read} although ${before.client} had read ${value} by ${at(before.ended)}. ${proof}`,
    };
  return {
    eli5: `${read}, although ${before.client} had already read the newer ${value} at ${at(before.ended)}.`,
    expert: `${read} although ${before.client} had read ${value} by ${at(before.ended)}: a new–old inversion. ${proof}`,
  };
}

/** All that a read returned, where versions stood side by side; null where there was one. */
function siblingsIn({ f, about }: Return): readonly unknown[] | null {
  return f === "read" ? ((about["siblings"] as readonly unknown[] | undefined) ?? null) : null;
}

function describeAnswer(op: Return): string {
  return (siblingsIn(op) ?? [op.answer]).map(formatValue).join(" | ");
}

function* links<T>(chain: Chain<T> | null): Generator<T> {
  for (let at = chain; at !== null; at = at.before) yield at.last;
}
