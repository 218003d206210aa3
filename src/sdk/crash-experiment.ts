/**
 * An experiment that replicated logs share, so that they can be compared. Each leader sends two commands once and stops at that very
 * point, as if it had crashed. It starts again from its disk when it hears from its successor. A meter counts which commands survive.
 */
import type { Parameter, Settings } from "../sim/settings.ts";
import { SECOND } from "../sim/time.ts";
import type { World } from "../sim/world.ts";
import { defineChecks } from "./invariants.ts";
import type { StateStyle } from "./styles.ts";
import type { LogEvents } from "./logs.ts";
import { metricValue } from "./metrics.ts";

/** One of a trial's two commands. A trial bears the ballot or epoch of its leader. */
export interface DrillCommand {
  readonly trial: number;
  readonly nth: 1 | 2;
}

export const drillParameter: Parameter = {
  id: "drill",
  label: "Crash drill",
  help: "Each leader sends two commands and stops, until there is a new leader. Add message loss, and see which commands survive.",
  values: [
    { value: "off", label: "Off" },
    { value: "on", label: "On", costly: true },
  ],
};

export const inDrill = ({ parameters }: Pick<Settings, "parameters">): boolean =>
  parameters["drill"] === "on";

/** A stopped leader that hears of no successor starts again after so many local µs. */
export const RESTART_DELAY = 60 * SECOND;

export const stoppedLook: StateStyle = { role: "stopped", tone: "crashed", shape: "circle" };

export const drillLogEvents = {
  stopped: (node, _: Pick<DrillCommand, "trial">) => ({
    eli5: `${node} calls out two things and falls asleep.`,
    expert: `${node} has sent two commands and stops, as the drill demands.`,
    weight: "detail",
  }),
  survived: (node, { nth }: DrillCommand) => ({
    eli5: `${node} does the ${nth === 1 ? "first" : "second"} of the two things.`,
    expert: `${node} applies command ${nth} of the stopped leader.`,
    weight: "detail",
  }),
} satisfies LogEvents;

/** By the sum of the surviving commands' numbers. */
const OUTCOMES = ["neither", "first only", "second only", "both"];
const SECOND_ONLY = 2;

export interface Trials {
  /** The trial under way, and the sum of the numbers of its commands that have been applied. */
  readonly trial: number | null;
  readonly survivors: number;
  /** Finished trials, by their outcome. A trial is finished when the next one begins. */
  readonly counts: readonly number[];
}

/** How many trials are finished, and in how many the second command survived without the first. */
export function tally({ counts }: Trials) {
  return { crashes: counts.reduce((sum, count) => sum + count), secondOnly: counts[SECOND_ONLY]! };
}

/** @param expected the share of trials that keep the second command alone, 0 to 1, when that share of messages is lost. */
export function drillMetric(protocol: string, expected: (loss: number, world: World) => number) {
  const percent = (share: number) => ({ text: `${(100 * share).toFixed(1)} %` });
  return defineChecks<typeof drillLogEvents>().defineMetric<Trials>({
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
        title: `${protocol}, ${Math.round(100 * loss)} % loss: what survived`,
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
