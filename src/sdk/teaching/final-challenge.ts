/**
 * The compiled form of a lesson's final challenge, which `src/course/lessons/final-challenge.ts` builds from
 * `final-challenge.md`. The learner makes a plan by picking one option for each question. The plan then has to pass
 * several rounds, each of which is a simulated run. The rounds unlock one at a time, along with the questions that they
 * need, and a plan that passes them all gets a score.
 */
import type { Micros } from "../../sim/time.ts";
import type { Hint, Html, Setting, TaskEvent } from "./scenes.ts";

export interface FinalChallenge {
  readonly task: Html;
  readonly briefing: Html;
  readonly questions: readonly PlanQuestion[];
  readonly rounds: readonly Round[];
  readonly scoring: Scoring;
  /** The explanation that comes with the gold medal. */
  readonly done: Html;
}

export interface PlanQuestion {
  readonly label: string;
  /** A sentence that says how to answer the question and what it changes. */
  readonly instruction: Html;
  /** The index of the round that unlocks this question. Until then, the plan has its initial option. */
  readonly firstRound: number;
  readonly options: readonly PlanOption[];
  /** The index of the option that is selected at first. */
  readonly initial: number;
  /** Whether the options are times for one move, which the learner drags along the schedule. */
  readonly isTimed: boolean;
  /** The emblem on the token that the learner slides between the options, or null if they are cards. */
  readonly icon: string | null;
  /** The `setting` of the picture's handle that also answers this question, or null if it has none. */
  readonly handle: string | null;
}

export interface PlanOption {
  readonly label: string;
  /** Plain text that says what the option does. It can be empty. */
  readonly help: string;
  readonly lines: readonly ScriptLine[];
  readonly cost: number;
  /** The emblem on the option's card. */
  readonly icon: string | null;
  /** The parts of the picture that select this option: node IDs, links such as `a-b`, or the labels of choices. */
  readonly subjects: readonly string[];
}

/** A line of script. `at` is its time in simulated µs, or null for a line that sets up the run. */
export interface ScriptLine {
  readonly at: Micros | null;
  readonly text: string;
}

/** The index of the chosen option for each question. */
export type Plan = readonly number[];

export interface Round {
  readonly title: string;
  /** The emblem that stands for the round until it has been played. */
  readonly icon: string | null;
  /** Plain text that says what happens in this round. */
  readonly watch: string;
  /** How the round is drawn, and when it opens. Its script is empty, because that depends on the plan. */
  readonly setting: Setting;
  readonly lines: readonly ScriptLine[];
  /** In simulated µs. */
  readonly ends: Micros;
  /** How long a finished message stays in the picture, in simulated µs, or null for the whole round. */
  readonly linger: Micros | null;
  readonly marks: readonly ScheduleMark[];
  readonly checks: readonly RoundCheck[];
  readonly hints: readonly Hint[];
  /** Why a plan that clears this round works. It's empty for the last round, which ends with a medal. */
  readonly takeaway: Html;
  /** What this round adds to the score, or null if it adds nothing. */
  readonly measure: Measure | null;
}

/** An event of a round that the schedule shows, so that the learner can time a move around it. */
export interface ScheduleMark {
  /** In simulated µs. */
  readonly at: Micros;
  readonly text: string;
  /** The event as the CLI prints it. The tests check that it occurs at this time. */
  readonly event: string;
}

/** A requirement of a round, with a plain sentence that states it. */
export type RoundCheck = { readonly text: string } & (
  | { readonly type: "goal" | "never"; readonly event: TaskEvent }
  | { readonly type: "at-most" | "at-least"; readonly limit: number; readonly measure: Measure }
);

/** A number that is read from a round, between the times when it opens and ends. */
export type Measure =
  /** The number of events that match. */
  | { readonly type: "count"; readonly event: TaskEvent }
  /** The seconds until the event, from its `after` time or else from the opening. */
  | { readonly type: "time"; readonly event: TaskEvent }
  /** The average seconds that the requests took whose `RETURNS` event matches. */
  | { readonly type: "wait"; readonly event: TaskEvent }
  /** The metric value with this ID at the end of the round. */
  | { readonly type: "metric"; readonly id: string };

export interface Scoring {
  readonly label: string;
  /** The text before and after the number, such as `$` or ` s`. */
  readonly prefix: string;
  readonly suffix: string;
  /** The number of decimal places that a score is rounded to. */
  readonly decimals: number;
  /** `cost` adds up the options' costs. The others combine the rounds' measurements. */
  readonly type: "cost" | "total" | "average";
  /** The scores that earn these medals. Lower scores are better if `gold` is below `silver`. */
  readonly silver: number;
  readonly gold: number;
}

/** What happened in one round. */
export interface RoundResult {
  readonly passed: boolean;
  readonly checks: readonly CheckOutcome[];
  /** When playback should stop, in simulated µs: at the round's end, or just after a forbidden event. */
  readonly stops: Micros;
  /** The index of the first hint that matches, or null if the round was passed or none does. */
  readonly hint: number | null;
  /** The round's measurement, as a sum and the number of samples in it. */
  readonly sum: number;
  readonly samples: number;
}

export interface CheckOutcome {
  readonly passed: boolean;
  /** When the outcome became certain, in simulated µs. */
  readonly at: Micros;
  /** For a limit, the measured value, or null if there was nothing to measure. */
  readonly value?: number | null;
  /** The value's unit, such as `s` or `%`. A count has an empty one. */
  readonly unit?: string;
}
