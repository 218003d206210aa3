/**
 * An experiment that measures which commands survive a leader crash. The replicated-log protocols share it, so that
 * their results can be compared. Each leader sends two commands without retrying, then stops as if it had crashed. It
 * restarts from disk when it hears from the next leader.
 */
import type { Parameter, Settings } from "../sim/settings.ts";
import { SECOND } from "../sim/time.ts";
import type { World } from "../sim/world.ts";
import { defineChecks } from "./invariants.ts";
import type { StateStyle } from "./styles.ts";
import type { LogEvents } from "./logs.ts";
import { metricValue } from "./metrics.ts";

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
}

/**
 * Counts the finished trials (leader crashes). Also counts the trials in which only the leader's second command
 * survived.
 */
export function tally({ counts }: Trials) {
  return { crashes: counts.reduce((sum, count) => sum + count), secondOnly: counts[SECOND_ONLY]! };
}

/**
 * Creates the metric that tabulates the experiment's outcomes.
 * @param protocol - The protocol's name, for the table's title.
 * @param expected - Maps a message loss rate to the expected fraction of trials in which only the second command
 * survives. Both are from 0 to 1.
 */
export function crashExperimentMetric(
  protocol: string,
  expected: (loss: number, world: World) => number,
) {
  const percent = (share: number) => ({ text: `${(100 * share).toFixed(1)} %` });
  return defineChecks<typeof crashExperimentLogEvents>().defineMetric<Trials>({
    id: "drill",
    start: () => ({ trial: null, survivors: 0, counts: OUTCOMES.map(() => 0) }),
    on: {
      log: {
        stopped: (last, { trial }) => ({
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
      const { loss } = world.network.link(0, 1)!.conditions;
      return {
        type: "table",
        title: `${protocol}, ${Math.round(100 * loss)}% loss: what survived`,
        columns: ["crashes", "share", "computed"],
        rows: [3, 1, 0, SECOND_ONLY].map((outcome) => ({
          label: OUTCOMES[outcome]!,
          cells: [
            { text: String(trials.counts[outcome]) },
            percent(trials.counts[outcome]! / crashes),
            outcome === SECOND_ONLY ? percent(expected(loss, world)) : null,
          ],
        })),
      };
    },
  });
}
