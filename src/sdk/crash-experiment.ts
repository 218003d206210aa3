/**
 * An experiment that measures which commands survive a leader crash. The replicated-log protocols share it, so that
 * their results can be compared. Each leader sends two commands without retrying, then stops as if it had crashed. It
 * restarts from disk when it hears from the next leader.
 */
import { anyFault, isDisturbance } from "../sim/active-fault.ts";
import type { Parameter, Settings } from "../sim/settings.ts";
import { MILLISECOND, SECOND, type Micros } from "../sim/time.ts";
import type { World } from "../sim/world.ts";
import { defineChecks } from "./invariants.ts";
import type { StateStyle } from "./styles.ts";
import type { LogEvents } from "./logs.ts";
import type { Card } from "./view/close-up.ts";
import { formulaNote, metricValue } from "./metrics.ts";

/**
 * One of the two commands that a leader sends just before its simulated crash. `trial` is that leader's ballot or epoch
 * number.
 */
export interface CrashExperimentCommand {
  readonly trial: number;
  readonly nth: 1 | 2;
}

export const crashExperimentParameter: Parameter = {
  id: "drill",
  label: "Crash drill",
  help: "Each leader sends two commands and stops, until there is a new leader. Add message loss, and see which commands survive.",
  values: [
    { value: "off", label: "Off" },
    { value: "on", label: "On", costly: true },
  ],
};

export const isCrashExperimentOn = ({ parameters }: Pick<Settings, "parameters">): boolean =>
  parameters["drill"] === "on";

/** How long a stopped leader waits for a successor before it restarts anyway, in simulated µs on its clock. */
export const RESTART_DELAY = 60 * SECOND;

export const stoppedStyle: StateStyle = { role: "stopped", tone: "crashed", shape: "circle" };

export const crashExperimentLogEvents = {
  stopped: (node, _: Pick<CrashExperimentCommand, "trial">) => ({
    eli5: `${node} calls out two things and falls asleep.`,
    expert: `${node} sends two commands and stops, as part of the crash drill.`,
    weight: "detail",
  }),
  survived: (node, { nth }: CrashExperimentCommand) => ({
    eli5: `${node} does the ${nth === 1 ? "first" : "second"} of the two things.`,
    expert: `${node} applies command ${nth} of the stopped leader.`,
    weight: "detail",
  }),
} satisfies LogEvents;

/**
 * Labels for which of a leader's two commands survived. The index is a bit mask: 1 for the first command and 2 for the
 * second.
 */
const OUTCOMES = ["neither", "first only", "second only", "both"];
const SECOND_ONLY = 2;

export interface Trials {
  /**
   * The ID of the current trial (one leader crash), or null before the first. `survivors` is a bit mask of the trial's
   * commands that have been applied: 1 for the first and 2 for the second.
   */
  readonly trial: number | null;
  readonly survivors: number;
  /**
   * How many finished trials had each outcome, in the order of `OUTCOMES`. A trial finishes when the next one starts.
   */
  readonly counts: readonly number[];
  /** When the current trial began, or null before the first. */
  readonly at: Micros | null;
  /** The first assumption of the formula that failed during these trials, or null. */
  readonly fault: string | null;
}

const NO_TRIALS: Trials = {
  trial: null,
  survivors: 0,
  counts: OUTCOMES.map(() => 0),
  at: null,
  fault: null,
};

const lossOf = ({ network }: World, from = 0, to = 1) => network.link(from, to)!.conditions.loss;

/** The formula assumes the full protocol, one loss rate, no other faults, and commands that arrive before the election. */
function formulaFault(world: World): string | null {
  const off = Object.entries(world.settings.rules).find(([, on]) => !on);
  if (off) return `the rule “${off[0]}” is off`;
  for (const [from, to] of world.network.directions()) {
    const joinsServers = [from, to].every((i) => world.nodes[i]!.spec.kind !== "client");
    if (joinsServers && lossOf(world, from, to) !== lossOf(world))
      return "the links have different loss rates";
  }
  const fault = anyFault(world, { maxLoss: 1, maxDuplication: 0, maxDelay: 500 * MILLISECOND });
  return fault && `${fault} for some of these crashes`;
}

/**
 * Counts the finished trials (leader crashes). Also counts the trials in which only the leader's second command
 * survived.
 */
export function tally({ counts }: Trials) {
  return { crashes: counts.reduce((sum, count) => sum + count), secondOnly: counts[SECOND_ONLY]! };
}

/**
 * Creates the metric that counts the experiment's outcomes. It starts over when the loss rate or a rule changes.
 * @param protocol - The protocol's name, for the figure's title.
 * @param expected - Maps a message loss rate to the expected fraction of trials in which only the second command
 * survives. Both are from 0 to 1. If the formula doesn't apply, it returns the reason as a clause instead.
 */
export function crashExperimentMetric(
  protocol: string,
  expected: (loss: number, world: World) => number | string,
) {
  const percent = (share: number) => `${(100 * share).toFixed(1)}%`;
  return defineChecks<typeof crashExperimentLogEvents>().defineMetric<Trials>({
    id: "drill",
    start: () => NO_TRIALS,
    measuredAt: ({ at }) => at,
    // On a lossy network, one trial can take several election timeouts.
    staleAfter: 30 * SECOND,
    step: (trials, { events }, world) =>
      trials.trial !== null && trials.fault === null && events.some(isDisturbance)
        ? { ...trials, fault: formulaFault(world) }
        : trials,
    on: {
      intervention: (trials, { data: { what } }) =>
        what.type === "loss" || what.type === "rule" ? NO_TRIALS : trials,
      log: {
        stopped: (last, { trial }, { time }, world) => ({
          at: time,
          fault: last.trial === null ? formulaFault(world) : last.fault,
          trial,
          survivors: 0,
          counts: last.counts.map(
            (n, i) => n + Number(last.trial !== null && i === last.survivors),
          ),
        }),
        survived: (trials, { trial, nth }) =>
          trial === trials.trial ? { ...trials, survivors: trials.survivors | nth } : trials,
      },
    },
    read(trials) {
      const { crashes, secondOnly } = tally(trials);
      if (crashes === 0) return [];
      return [
        metricValue("crashes", "crashes", crashes),
        metricValue("second-only", "second only", secondOnly),
      ];
    },
    figure(trials, world) {
      const { crashes } = tally(trials);
      if (crashes === 0) return null;
      const loss = lossOf(world);
      const computed = trials.fault ?? expected(loss, world);
      const cards = [3, 1, 0, SECOND_ONLY].map((outcome): Card => {
        const count = trials.counts[outcome]!;
        return {
          title: OUTCOMES[outcome]!,
          value: String(count),
          tokens: [1, 2].map((nth) => ({
            emblem: "admission-tickets",
            ...(!(outcome & nth) && { state: "open" }),
          })),
          stamp: percent(count / crashes),
          ...(outcome === SECOND_ONLY && {
            state: "current",
            severity: count > 0 ? "bad" : "good",
          }),
        };
      });
      return {
        type: "cards",
        title: `${protocol}, ${Number((100 * loss).toFixed(2))}% loss: what survived`,
        rows: [{ cards }],
        ...(typeof computed === "number" && {
          below: `The formula predicts ${percent(computed)} “second only.”`,
        }),
        ...(typeof computed === "string" && { note: formulaNote(computed) }),
      };
    },
  });
}
