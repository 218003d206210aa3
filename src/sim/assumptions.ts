/**
 * What a promise takes for granted. A model that assumes durable disks promises nothing once a disk has been wiped: what
 * breaks afterwards is told with that reason, and nobody is blamed for it.
 */
import { TRUE_RATE } from "./clock.ts";
import type { Intervention } from "./intervention.ts";
import {
  isGuaranteed,
  type CheckResult,
  type Monitor,
  type Replay,
  type StepView,
} from "./monitor.ts";
import { SECOND, formatSeconds, type Micros } from "./time.ts";
import type { TraceEvent } from "./trace.ts";
import type { World } from "./world.ts";

/** An assumption that does not hold (any more). */
export interface AssumptionViolation {
  /** What happened, as a part of a sentence that stays true: `n2’s disk was wiped at 1.20 s`. */
  readonly what: string;
  /** What the promise needs: `this holds only while disks survive`. */
  readonly needs: string;
  /** Until when it may explain a broken promise, in simulated µs; Infinity: for the rest of the run. */
  readonly until: Micros;
  /** What would have been done instead had the assumption held; null: nothing. */
  readonly amend: (what: Intervention) => Intervention | null;
}

/** A fold over trace events: the breaches after one more of them. The very same list when there is no other. */
export type Assumption = (
  breaches: readonly AssumptionViolation[],
  event: TraceEvent,
) => readonly AssumptionViolation[];

/** What is on disk is there after a crash. */
export const disksSurvive: Assumption = (breaches, event) => {
  if (event.type !== "restart" || !event.data.wiped) return breaches;
  const { node, time } = event;
  return [
    ...breaches,
    {
      what: `${node}’s disk was wiped at ${formatSeconds(time)}`,
      needs: "this holds only while disks survive",
      until: Infinity,
      amend: (what) =>
        what.type === "restart" && what.node === node ? { ...what, wiped: false } : what,
    },
  ];
};

/** All clocks show the same time and run at the same rate. A timestamp of a wrong clock outlives the repair. */
export const clocksAgree: Assumption = (breaches, event) => {
  if (event.type !== "intervention") return breaches;
  const { what } = event.data;
  const wrong =
    (what.type === "clock" && what.offset !== 0) ||
    (what.type === "drift" && what.rate !== TRUE_RATE);
  if (!wrong) return breaches;
  const { node } = what;
  const told = `${node}’s clock was set wrong`;
  // All that was done to one clock counts as one breach.
  if (breaches.some((breach) => breach.what.startsWith(told))) return breaches;
  return [
    ...breaches,
    {
      what: `${told} at ${formatSeconds(event.time)}`,
      needs: "this holds only while clocks agree",
      until: Infinity,
      amend: (each) =>
        (each.type === "clock" || each.type === "drift") && each.node === node ? null : each,
    },
  ];
};

/** No clock runs faster or slower than a lease reckons with. `bound`: a share of the true rate. */
export function driftWithin(bound: number): Assumption {
  return (breaches, event) => {
    if (event.type !== "intervention" || event.data.what.type !== "drift") return breaches;
    const { node, rate } = event.data.what;
    if (Math.abs(rate / TRUE_RATE - 1) <= bound + 1e-6) return breaches;
    return [
      ...breaches,
      {
        what: `${node}’s clock was made to run at ${rate / TRUE_RATE} times the true rate at ${formatSeconds(event.time)}`,
        needs: `this lesson reckons with ${1 - bound} to ${1 + bound}`,
        until: Infinity,
        amend: (what) => (what.type === "drift" && what.node === node ? null : what),
      },
    ];
  };
}

/**
 * Timers ring when they are due.
 *
 * @param settles how long after a hand has released them the nodes may need to catch up, in simulated µs.
 */
export function timersRing(settles: Micros): Assumption {
  return (breaches, event) => {
    if (event.type !== "intervention") return breaches;
    const { what } = event.data;
    if ((what.type !== "hold" && what.type !== "release") || what.link !== "timers")
      return breaches;
    if (what.type === "release")
      return breaches.map((breach) => ({
        ...breach,
        until: Math.min(breach.until, event.time + settles),
      }));
    return [
      ...breaches,
      {
        what: `timers were held by hand from ${formatSeconds(event.time)} on`,
        needs: "this holds only while they ring",
        until: Infinity,
        amend: (each) =>
          (each.type === "hold" || each.type === "release") && each.link === "timers" ? null : each,
      },
    ];
  };
}

/** A promise that is broken, but only because an assumption was. */
interface OutOfModel<M> {
  readonly result: CheckResult;
  /** The same promise, judged anew from the excuse on: it notices what else breaks it. */
  readonly anew: M;
  /** When that may be looked into at the earliest, and how long to wait after that: each look costs a run. */
  readonly next: Micros;
  readonly wait: Micros;
}

interface Assumed<M> {
  readonly inner: M;
  /** Of each assumption. */
  readonly violations: readonly (readonly AssumptionViolation[])[];
  readonly result: CheckResult;
  readonly outOfModel: OutOfModel<M> | null;
}

/** So much later a promise may break in a run without the breach: restarts and answers shift a little. */
const SPARE = SECOND;

/**
 * The same promise, made only while these assumptions hold. A violation that would not be there without the breach of one of them
 * becomes `unknown`, with the reason; one that has nothing to do with it stays a violation.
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
        // What clients remember, and what their clocks show, a service does not build on.
        if (isAboutClient(event, world)) continue;
        const after = violations.map((known, i) => assumptions[i]!(known, event));
        if (after.some((known, i) => known !== violations[i])) violations = after;
      }
      const inner = monitor.observe(state.inner, step, world);
      if (state.outOfModel) {
        const result = monitor.check(inner, world);
        if (result.verdict !== "violated") return { inner, violations, result, outOfModel: null };
        const again = lookAgain(monitor, state.outOfModel, violations, step, world);
        return { inner, violations, ...again };
      }
      if (inner === state.inner)
        return violations === state.violations ? state : { ...state, violations };
      const result = monitor.check(inner, world);
      const next = { inner, violations, result, outOfModel: null };
      const began = result.verdict === "violated" && state.result.verdict !== "violated";
      // What is not promised under these settings needs no excuse.
      if (!began || !isGuaranteed(monitor, result, world.settings)) return next;
      const counts = violations.flat().filter(({ until }) => world.time <= until);
      const blamed = counts.length === 0 ? [] : blamedFor(monitor.id, counts, step.replay);
      if (blamed.length === 0) return next;
      const excused = excusedBy(result, blamed);
      const excuse = {
        result: excused,
        anew: monitor.start(world),
        next: world.time + SECOND,
        wait: SECOND,
      };
      return { ...next, result: excused, outOfModel: excuse };
    },
    check: (state) => state.result,
  };
}

/** After an excuse: whether something else breaks the promise, which no breach explains. */
function lookAgain<M>(
  monitor: Monitor<M>,
  excuse: OutOfModel<M>,
  breaches: readonly (readonly AssumptionViolation[])[],
  step: StepView,
  world: World,
): Pick<Assumed<M>, "outOfModel" | "result"> {
  const { result, next, wait } = excuse;
  const anew = monitor.observe(excuse.anew, step, world);
  const found = monitor.check(anew, world);
  if (found.verdict !== "violated" || world.time < next || !step.replay)
    return { result, outOfModel: anew === excuse.anew ? excuse : { ...excuse, anew } };
  const { verdict, eli5, expert, nodes } = step.replay(
    monitor.id,
    amendedBy(breaches.flat()),
    SPARE,
  );
  // Its events are another run's.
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
  const later = { anew: monitor.start(world), next: world.time + 2 * wait, wait: 2 * wait };
  return { result, outOfModel: { result, ...later } };
}

function amendedBy(breaches: readonly AssumptionViolation[]) {
  return (what: Intervention): Intervention | null =>
    breaches.reduce<Intervention | null>((left, { amend }) => left && amend(left), what);
}

/** The breaches without which the promise would hold, and no more of them than it takes; none when it would be broken all the same. */
function blamedFor(
  monitor: string,
  breaches: readonly AssumptionViolation[],
  replay: Replay | null,
): readonly AssumptionViolation[] {
  if (replay === null) return breaches.slice(0, 1);
  const without = (amended: readonly AssumptionViolation[]) =>
    replay(monitor, amendedBy(amended), SPARE).verdict;
  if (without(breaches) === "violated") return [];
  let blamed = breaches;
  for (const breach of breaches) {
    const fewer = blamed.filter((violation) => violation !== breach);
    if (fewer.length > 0 && without(fewer) === "holds") blamed = fewer;
  }
  return blamed;
}

function isAboutClient(event: TraceEvent, world: World): boolean {
  const what = event.type === "intervention" ? event.data.what : null;
  const id = what && "node" in what ? what.node : event.node;
  return id !== null && world.node(id).spec.kind === "client";
}

function excusedBy(result: CheckResult, blamed: readonly AssumptionViolation[]): CheckResult {
  const happened = blamed.map(({ what }) => what).join(", ");
  const needs = [...new Set(blamed.map((breach) => breach.needs))].join(", and ");
  const told = `But ${happened}, and ${needs}. Nothing was promised.`;
  return {
    ...result,
    verdict: "unknown",
    guaranteed: false,
    eli5: [result.eli5, told].filter(Boolean).join(" "),
    expert: [result.expert, told].filter(Boolean).join(" "),
  };
}
