/**
 * SWIM's guarantees, in Chandra & Toueg's terms (1996). Completeness means that every crash is detected, and accuracy
 * means that no live member is accused. No detector can guarantee both if delays are unbounded, so each invariant
 * applies only when the recorded faults (see `faults.ts`) leave the protocol a chance.
 */
import {
  HOLDS,
  logEventMatcher,
  ruleOn,
  isDisturbance,
  notChecked,
  notGuaranteed,
  numberOf,
  outOfModel,
  formatSeconds,
  type CheckResult,
  type EventId,
  type LogDataOf,
  type Micros,
  type Monitor,
  type NodeId,
  type Settings,
  type StepView,
  type World,
} from "#sdk";
import {
  afterStep,
  faultAmong,
  initialFaultHistory,
  faultFreeSince,
  linkOf,
  longestFaultFreeSpan,
  faultyPathCount,
  type FaultHistory,
} from "./faults.ts";
import { invariantInfo, verdicts, type logEvents } from "./text.ts";
import * as parameters from "./parameters.ts";
import { believedStatus } from "./selectors.ts";

interface Checked {
  readonly faults: FaultHistory;
  readonly result: CheckResult;
}

/** Builds a monitor that checks each step against the fault history. `check` returns null if nothing is wrong. */
function faultAwareMonitor(
  check: (step: StepView, faults: FaultHistory, world: World) => CheckResult | null,
): Pick<Monitor<Checked>, "start" | "observe" | "check"> {
  return {
    start: (world) => ({ faults: initialFaultHistory(world), result: HOLDS }),
    observe(state, step, world) {
      if (step.events.length === 0) return state;
      const faults = afterStep(state.faults, step, world);
      const broken = state.result.verdict === "violated";
      const result = (broken ? null : check(step, faults, world)) ?? state.result;
      return faults === state.faults && result === state.result ? state : { faults, result };
    },
    check: ({ result }) => result,
  };
}

/** The events that a member logs when it decides on its own to suspect or confirm another. */
type Accusations = Pick<typeof logEvents, "suspects" | "confirms">;
type Accusation = LogDataOf<Accusations[keyof Accusations]>;

const accusationIn = logEventMatcher<Accusations>();

/** Checks each accusation against a member that hasn't crashed. */
function checkAccusations(
  names: readonly (keyof Accusations)[],
  check: (
    accusation: Accusation & { readonly by: NodeId; readonly event: EventId },
    faults: FaultHistory,
    world: World,
  ) => CheckResult | null,
): ReturnType<typeof faultAwareMonitor> {
  return faultAwareMonitor(({ events }, faults, world) => {
    for (const event of events)
      for (const name of names) {
        const noted = accusationIn(event, name);
        if (noted === null || world.node(noted.data.member).status === "crashed") continue;
        const accusation = { ...noted.data, by: noted.node, event: event.id };
        const result = check(accusation, faults, world);
        if (result) return result;
      }
    return null;
  });
}

function membersOf({ parameters }: Settings): number {
  return numberOf(parameters["members"]);
}

/** Returns the time in which every member probes every other in round-robin order (§4.3). */
function timeToProbeAll(settings: Settings): Micros {
  return parameters.roundsToReach(membersOf(settings)) * parameters.protocolPeriod(settings);
}

// ── Accuracy ──────────────────────────────────────────────────────────────────────────────────────────────────

/**
 * Returns whether the suspicion timeout leaves time to probe the suspect again, even after a short pause. With random
 * targets (§3.1), no timeout guarantees that.
 */
export function isLongEnough(settings: Settings): boolean {
  const n = membersOf(settings);
  return (
    parameters.probeOrder(settings) === "round-robin" &&
    parameters.suspicionPeriods(settings, n) >= parameters.roundsToReach(n) + PAUSE_SPARED + 1
  );
}

/** A pause or a cut link that lasts this many periods never gets a member confirmed as failed. */
export const PAUSE_SPARED = 2;

/** A member that could have refuted a suspicion is never confirmed as failed. */
export const accuracy: Monitor<Checked> = {
  ...invariantInfo.accuracy,
  guaranteed: isLongEnough,
  ...checkAccusations(["confirms"], ({ member: whom, by: node, event }, faults, world) => {
    const { settings, time } = world;
    const timeout = parameters.suspicionTimeout(settings, membersOf(settings));
    const period = parameters.protocolPeriod(settings);
    // Find the longest time that the two could communicate during the last suspicion timeout. The time before the
    // run counts as fault-free.
    const locations = [node, whom, linkOf(node, whom)];
    const undisturbed = longestFaultFreeSpan(faults, locations, time - timeout, time, period);
    const periods = Math.floor(undisturbed / period);
    const proof = { nodes: [node, whom], events: [event] };
    // A timeout that is too short for a full round guarantees nothing, but its mistakes are still reported.
    if (undisturbed < Math.min(timeToProbeAll(settings), timeout - PAUSE_SPARED * period))
      return {
        verdict: "unknown",
        guaranteed: false,
        ...verdicts.confirmedOutOfReach(node, whom, time, timeout, periods),
        ...proof,
      };
    return {
      verdict: "violated",
      ...verdicts.falselyConfirmed(
        node,
        whom,
        time,
        timeout,
        periods,
        parameters.roundsToReach(membersOf(settings)),
      ),
      ...proof,
    };
  }),
};

/** With k helpers there are k + 1 paths, so it takes more than k faults to make a healthy member look silent. */
export const noFalseSuspicion: Monitor<Checked> = {
  ...invariantInfo.noFalseSuspicion,
  ...checkAccusations(["suspects", "confirms"], (accusation, faults, world) => {
    const { settings, time } = world;
    const { member: whom, by: node, event, asked = [] } = accusation;
    // An expired suspicion isn't the result of a single probe.
    if ("hasty" in accusation && !accusation.hasty) return null;
    const period = parameters.protocolPeriod(settings);
    const faulty = faultyPathCount(faults, [node, whom], time - period, time, period);
    // The rule guarantees one extra path per helper.
    const detours = ruleOn(settings, parameters.INDIRECT_PROBE)
      ? asked.length
      : parameters.indirectProbeCount(settings);
    if (faulty === null || faulty > detours)
      return outOfModel(
        {
          verdict: "violated",
          eli5: `${node} thought that ${whom} was asleep, but ${whom} was awake.`,
          expert: `${node} suspected ${whom} at ${formatSeconds(time)}, although ${whom} hadn’t crashed.`,
          nodes: [node, whom],
          events: [event],
        },
        faulty === null
          ? "But one of the two wasn’t running normally, or the settings had just changed, so nothing was guaranteed."
          : "But faults may have blocked every path that the probe tried, so nothing was guaranteed.",
      );
    const helpers = parameters.indirectProbeCount(settings);
    return {
      verdict: "violated",
      ...verdicts.falselySuspected(whom, node, faulty, helpers),
      nodes: [node, whom],
      events: [event],
    };
  }),
};

// ── Completeness ──────────────────────────────────────────────────────────────────────────────────────────────

/**
 * Returns how long all members can take to confirm a crash without other faults: a round of probes, a suspicion
 * timeout, and another round for late updates.
 */
export function completenessBound(settings: Settings): Micros {
  return 2 * timeToProbeAll(settings) + parameters.suspicionTimeout(settings, membersOf(settings));
}

interface Completeness extends Checked {
  readonly nextReview: Micros;
  /** When a member last crashed or restarted. */
  readonly changed: Micros;
}

/** Without other faults, every member confirms a crash within a bounded time. */
export const strongCompleteness: Monitor<Completeness> = {
  ...invariantInfo.strongCompleteness,
  guaranteed: (settings) => parameters.probeOrder(settings) === "round-robin",
  start: (world) => ({
    faults: initialFaultHistory(world),
    result: HOLDS,
    nextReview: 0,
    changed: 0,
  }),
  observe(state, step, world) {
    if (state.result.verdict === "violated" && state.result.guaranteed !== false) return state;
    const { time, settings } = world;
    const faults = afterStep(state.faults, step, world);
    if (time < state.nextReview && !step.events.some(isDisturbance))
      return faults === state.faults ? state : { ...state, faults };
    const changed = step.events.some(({ type }) => type === "crash" || type === "restart")
      ? time
      : state.changed;
    const nextReview = time + parameters.protocolPeriod(settings);
    return { faults, changed, nextReview, result: reviewCrashes(faults, changed, world) };
  },
  check: ({ result }) => result,
};

function reviewCrashes(faults: FaultHistory, changed: Micros, world: World): CheckResult {
  const down = world.nodes.flatMap(({ spec, status }) => (status === "crashed" ? [spec.id] : []));
  if (down.length === 0) return HOLDS;
  const running = world.nodes.filter(({ status }) => status !== "crashed");
  if (running.length === 0) return notChecked("every member is down");
  const [unaware] = running.flatMap(({ spec: { id: who } }) =>
    down
      .filter((whom) => believedStatus(world, who, whom) !== "confirm")
      .map((whom) => ({ who, whom })),
  );
  if (!unaware) return HOLDS;
  const { who, whom } = unaware;
  const evidence = { nodes: [who, whom], events: [] };
  const bound = completenessBound(world.settings);
  // A faulty link to a crashed member changes nothing, because the member wouldn't answer anyway.
  const since = faultFreeSince(faults, (where) =>
    where.split("|").some((end) => down.includes(end)),
  );
  if (since !== null)
    return world.time - since > bound
      ? {
          verdict: "violated",
          ...verdicts.crashUnnoticed(whom, who, world.time - since),
          ...evidence,
        }
      : notChecked(
          `${who} has until ${formatSeconds(since + bound)} to confirm that ${whom} is down`,
        );
  const fault = faultAmong(world, running) ?? "a member’s clock runs at the wrong rate";
  if (world.time - changed <= bound) return notChecked(fault);
  const seen = `${whom} crashed long ago, and ${who} still hasn’t confirmed it.`;
  return notGuaranteed({ ...evidence, eli5: seen, expert: seen }, fault);
}
