/**
 * Wraps a monitor so that its invariant is guaranteed only under stated assumptions. For example, a protocol that
 * assumes durable disks guarantees nothing once a disk is wiped. A violation that the wipe causes is reported with that
 * reason and doesn't count against the protocol.
 */
import { TRUE_RATE } from "./clock.ts";
import type { Intervention } from "./intervention.ts";
import {
  isGuaranteed,
  isUnviolated,
  type CheckResult,
  type Monitor,
  type Replay,
  type StepView,
} from "./monitor.ts";
import { SECOND, formatSeconds, type Micros } from "./time.ts";
import type { TraceEvent } from "./trace.ts";
import type { World } from "./world.ts";

/** Describes an event that broke one of a protocol's assumptions, such as a disk being wiped. */
export interface AssumptionViolation {
  /** What happened, as a clause in the past tense: `n2’s disk was wiped at 1.20 s`. */
  readonly what: string;
  /** What the invariant assumes, as a clause: `this holds only while disks survive`. */
  readonly needs: string;
  /**
   * Until this time (simulated µs), the broken assumption can excuse an invariant violation. Infinity means the rest of
   * the run.
   */
  readonly until: Micros;
  /** Rewrites an intervention so that it respects the assumption. Returns null to remove the intervention. */
  readonly amend: (what: Intervention) => Intervention | null;
}

/**
 * Tracks violations of one assumption. Takes the violations so far and the next trace event, and returns the updated
 * list, or the same array if nothing changed.
 */
export type Assumption = (
  violations: readonly AssumptionViolation[],
  event: TraceEvent,
) => readonly AssumptionViolation[];

/** Assumes that data on disk survives a crash. */
export const disksSurvive: Assumption = (violations, event) => {
  if (event.type !== "restart" || !event.data.wiped) return violations;
  const { node, time } = event;
  return [
    ...violations,
    {
      what: `${node}’s disk was wiped at ${formatSeconds(time)}`,
      needs: "this holds only while disks survive",
      until: Infinity,
      amend: (what) =>
        what.type === "restart" && what.node === node ? { ...what, wiped: false } : what,
    },
  ];
};

/**
 * Assumes that all clocks show the same time and run at the same rate. A violation is permanent, because timestamps
 * from a wrong clock remain after the clock is corrected.
 */
export const clocksAgree: Assumption = (violations, event) => {
  if (event.type !== "intervention") return violations;
  const { what } = event.data;
  const wrong =
    (what.type === "clock" && what.offset !== 0) ||
    (what.type === "drift" && what.rate !== TRUE_RATE);
  if (!wrong) return violations;
  const { node } = what;
  const description = `${node}’s clock was set wrong`;
  // All changes to the same clock count as one violation.
  if (violations.some((violation) => violation.what.startsWith(description))) return violations;
  return [
    ...violations,
    {
      what: `${description} at ${formatSeconds(event.time)}`,
      needs: "this holds only while clocks agree",
      until: Infinity,
      amend: (intervention) =>
        (intervention.type === "clock" || intervention.type === "drift") &&
        intervention.node === node
          ? null
          : intervention,
    },
  ];
};

/**
 * Assumes that no clock drifts more than a lease allows for. For example, a `bound` of 0.1 lets a clock run up to 10%
 * fast or slow.
 */
export function driftWithin(bound: number): Assumption {
  return (violations, event) => {
    if (event.type !== "intervention" || event.data.what.type !== "drift") return violations;
    const { node, rate } = event.data.what;
    if (Math.abs(rate / TRUE_RATE - 1) <= bound + 1e-6) return violations;
    return [
      ...violations,
      {
        what: `${node}’s clock was set to run at ${rate / TRUE_RATE} times the true rate at ${formatSeconds(event.time)}`,
        needs: `this lesson assumes a rate of ${1 - bound} to ${1 + bound}`,
        until: Infinity,
        amend: (what) => (what.type === "drift" && what.node === node ? null : what),
      },
    ];
  };
}

/**
 * Assumes that timers fire when they are due.
 *
 * @param settles - How long the nodes may need to catch up after the user releases the timers, in simulated µs.
 */
export function timersFire(settles: Micros): Assumption {
  return (violations, event) => {
    if (event.type !== "intervention") return violations;
    const { what } = event.data;
    if ((what.type !== "hold" && what.type !== "release") || what.link !== "timers")
      return violations;
    if (what.type === "release")
      return violations.map((violation) => ({
        ...violation,
        until: Math.min(violation.until, event.time + settles),
      }));
    return [
      ...violations,
      {
        what: `timers were put on hold at ${formatSeconds(event.time)}`,
        needs: "this holds only while timers fire on time",
        until: Infinity,
        amend: (intervention) =>
          (intervention.type === "hold" || intervention.type === "release") &&
          intervention.link === "timers"
            ? null
            : intervention,
      },
    ];
  };
}

/**
 * Tracks an invariant violation that a broken assumption caused. Such a violation is outside the protocol's fault
 * model, so it is excused.
 */
interface OutOfModel<M> {
  readonly result: CheckResult;
  /**
   * The state of a second copy of the monitor. The copy starts fresh after a violation is excused, so it can detect new
   * violations.
   */
  readonly restarted: M;
  /**
   * The earliest time at which `recheck` can replay the run again. Replays are expensive, so the interval between them
   * (`wait`) doubles each time.
   */
  readonly next: Micros;
  readonly wait: Micros;
}

interface Assumed<M> {
  readonly inner: M;
  /** The recorded violations of the assumptions, with one list per assumption. */
  readonly violations: readonly (readonly AssumptionViolation[])[];
  readonly result: CheckResult;
  readonly outOfModel: OutOfModel<M> | null;
}

/**
 * How much extra simulated time a replay gets to reproduce an invariant violation. The replay changes some
 * interventions, which can delay the violation.
 */
const REPLAY_MARGIN = SECOND;

/**
 * Wraps a monitor so that its invariant is required only while the assumptions hold. If a broken assumption causes a
 * violation, the verdict is `unknown`, with an explanation. Other violations are reported as usual.
 */
export function assuming<M>(
  monitor: Monitor<M>,
  ...assumptions: readonly Assumption[]
): Monitor<Assumed<M>> {
  return {
    ...monitor,
    start(world) {
      const inner = monitor.start(world);
      const result = monitor.check(inner, world);
      return { inner, violations: assumptions.map(() => []), result, outOfModel: null };
    },
    observe(state, step, world) {
      let { violations } = state;
      for (const event of step.events) {
        if (event.type !== "intervention" && event.type !== "restart") continue;
        // Ignore faults on clients, because the assumptions don't cover a client's disk or clock.
        if (isAboutClient(event, world)) continue;
        const after = violations.map((known, i) => assumptions[i]!(known, event));
        if (after.some((known, i) => known !== violations[i])) violations = after;
      }
      const inner = monitor.observe(state.inner, step, world);
      if (state.outOfModel) {
        const result = monitor.check(inner, world);
        if (result.verdict !== "violated") return { inner, violations, result, outOfModel: null };
        const again = recheck(monitor, state.outOfModel, violations, step, world);
        return { inner, violations, ...again };
      }
      if (inner === state.inner)
        return violations === state.violations ? state : { ...state, violations };
      const result = monitor.check(inner, world);
      const next = { inner, violations, result, outOfModel: null };
      // A guaranteed violation is also new if it replaces one that wasn't guaranteed.
      const wasViolated = state.result.verdict === "violated" && state.result.guaranteed !== false;
      const began = result.verdict === "violated" && !wasViolated;
      // If the current settings don't guarantee the invariant anyway, there's no need to look for a broken assumption.
      if (!began || !isGuaranteed(monitor, result, world.settings)) return next;
      const active = violations.flat().filter(({ until }) => world.time <= until);
      const blamed = active.length === 0 ? [] : blamedFor(monitor.id, active, step.replay);
      if (blamed.length === 0) return next;
      const explained = explainOutOfModel(result, blamed);
      const outOfModel = {
        result: explained,
        restarted: monitor.start(world),
        next: world.time + SECOND,
        wait: SECOND,
      };
      return { ...next, result: explained, outOfModel };
    },
    check: (state) => state.result,
  };
}

/**
 * Watches for a new invariant violation after an earlier one was blamed on a broken assumption. If it finds one, it
 * replays the run with all assumptions intact to see whether the protocol is at fault.
 */
function recheck<M>(
  monitor: Monitor<M>,
  outOfModel: OutOfModel<M>,
  violations: readonly (readonly AssumptionViolation[])[],
  step: StepView,
  world: World,
): Pick<Assumed<M>, "outOfModel" | "result"> {
  const { result, next, wait } = outOfModel;
  const restarted = monitor.observe(outOfModel.restarted, step, world);
  const found = monitor.check(restarted, world);
  if (found.verdict !== "violated" || world.time < next || !step.replay)
    return {
      result,
      outOfModel: restarted === outOfModel.restarted ? outOfModel : { ...outOfModel, restarted },
    };
  const { verdict, eli5, expert, nodes } = step.replay(
    monitor.id,
    amendedBy(violations.flat()),
    REPLAY_MARGIN,
  );
  // Leave out the result's event IDs, because they refer to the replay and not to this run.
  if (verdict === "violated")
    return {
      result: {
        verdict,
        ...(eli5 === undefined ? {} : { eli5 }),
        ...(expert === undefined ? {} : { expert }),
        ...(nodes ? { nodes } : {}),
      },
      outOfModel: null,
    };
  const later = { restarted: monitor.start(world), next: world.time + 2 * wait, wait: 2 * wait };
  return { result, outOfModel: { result, ...later } };
}

function amendedBy(violations: readonly AssumptionViolation[]) {
  return (what: Intervention): Intervention | null =>
    violations.reduce<Intervention | null>((left, { amend }) => left && amend(left), what);
}

/**
 * Returns a minimal set of broken assumptions that explains an invariant violation. Returns an empty list if the
 * violation also happens with all assumptions intact.
 */
function blamedFor(
  monitor: string,
  violations: readonly AssumptionViolation[],
  replay: Replay | null,
): readonly AssumptionViolation[] {
  if (replay === null) return violations.slice(0, 1);
  const without = (amended: readonly AssumptionViolation[]) =>
    replay(monitor, amendedBy(amended), REPLAY_MARGIN);
  if (without(violations).verdict === "violated") return [];
  let blamed = violations;
  for (const candidate of violations) {
    const fewer = blamed.filter((violation) => violation !== candidate);
    if (fewer.length > 0 && isUnviolated(without(fewer))) blamed = fewer;
  }
  return blamed;
}

function isAboutClient(event: TraceEvent, world: World): boolean {
  const what = event.type === "intervention" ? event.data.what : null;
  const id = what && "node" in what ? what.node : event.node;
  return id !== null && world.node(id).spec.kind === "client";
}

function explainOutOfModel(
  result: CheckResult,
  blamed: readonly AssumptionViolation[],
): CheckResult {
  const happened = blamed.map(({ what }) => what).join(", ");
  const needs = [...new Set(blamed.map((violation) => violation.needs))].join(", and ");
  const description = `But ${happened}, and ${needs}. Nothing was guaranteed.`;
  return {
    ...result,
    verdict: "unknown",
    guaranteed: false,
    expert: [result.expert, description].filter(Boolean).join(" "),
  };
}
