/**
 * Builds a monitor from a fold over the clients' calls and returns. It also tracks how long the cluster has been free
 * of faults, because convergence and availability are required only then.
 */
import { callIn, returnIn, type Call, type Return } from "../../checker/online/history.ts";
import { Violation } from "../../sdk/invariants.ts";
import { anyFault, isDisturbance } from "../../sim/active-fault.ts";
import { HOLDS, notChecked, type CheckResult, type Monitor } from "../../sim/monitor.ts";
import { SECOND, type Micros } from "../../sim/time.ts";
import type { TraceEvent } from "../../sim/trace.ts";
import type { World } from "../../sim/world.ts";
import { areClientsDone } from "./client.ts";
import type { WorkloadSettings } from "./settings.ts";

export interface HistoryCheck<S> extends Pick<Monitor, "id" | "title" | "eli5" | "source"> {
  readonly start: S;
  called?(state: S, call: Call): S;
  /** @param healthySince - When the last fault ended, in simulated µs, or infinity while there is a fault. */
  returned(state: S, answer: Return, healthySince: Micros, world: World): S | Violation;
  /** Runs when every client has finished. */
  finished?(state: S): S | Violation;
  isUndecided?(state: S): boolean;
  /** Sees every other event. */
  observed?(state: S, event: TraceEvent): S;
}

interface MonitorState<S> {
  readonly inner: S;
  readonly healthySince: Micros;
  readonly violation: CheckResult | null;
}

/** A link counts as faulty if a message can take longer than this, in simulated µs, and than `SLOW_FACTOR` usual delays. */
const SLOW_LINK = 2 * SECOND;
const SLOW_FACTOR = 12;

const UNDECIDED = notChecked("the checker couldn’t reach a verdict on this history");

/** Creates a monitor that reports the check's first violation. */
export function historyMonitor<S>(check: HistoryCheck<S>, { latency }: WorkloadSettings): Monitor {
  const limits = { maxDelay: Math.max(SLOW_LINK, SLOW_FACTOR * latency) };

  function healthyAfter(event: TraceEvent, before: Micros, world: World): Micros {
    const what = event.type === "intervention" ? event.data.what : null;
    if (what?.type === "set") return before;
    if (anyFault(world, limits) !== null) return Infinity;
    const end = event.time + (what?.type === "delay" ? Math.max(0, what.by) : 0);
    return before === Infinity ? end : Math.max(before, end);
  }

  function apply({ inner, healthySince }: MonitorState<S>, event: TraceEvent, world: World) {
    if (event.type === "call") return check.called ? check.called(inner, callIn(event)!) : inner;
    if (event.type === "return") {
      const answer = returnIn(event)!;
      // A crashed client's request ends without any details, and says nothing about the program.
      return "server" in answer.about ? check.returned(inner, answer, healthySince, world) : inner;
    }
    return check.observed ? check.observed(inner, event) : inner;
  }

  function withResult(state: MonitorState<S>, inner: S | Violation): MonitorState<S> {
    if (inner === state.inner) return state;
    return inner instanceof Violation ? { ...state, violation: inner.result } : { ...state, inner };
  }

  const monitor: Monitor<MonitorState<S>> = {
    id: check.id,
    title: check.title,
    eli5: check.eli5,
    source: check.source,
    start: () => ({ inner: check.start, healthySince: 0, violation: null }),
    observe(before, { node, events }, world) {
      let state = before;
      // A stalled link recovers on its own, without an event that says so.
      if (state.healthySince === Infinity && node?.spec.kind === "client")
        if (anyFault(world, limits) === null) state = { ...state, healthySince: world.time };
      for (const event of events) {
        if (state.violation) return state;
        if (isDisturbance(event))
          state = { ...state, healthySince: healthyAfter(event, state.healthySince, world) };
        state = withResult(state, apply(state, event, world));
      }
      if (state.violation || !check.finished || node?.stateName !== "done") return state;
      return areClientsDone(world) ? withResult(state, check.finished(state.inner)) : state;
    },
    check: ({ violation, inner }) => violation ?? (check.isUndecided?.(inner) ? UNDECIDED : HOLDS),
  };
  return monitor;
}
