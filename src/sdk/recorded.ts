/** A scenario that is not simulated: it plays what a real system did (`src/recordings`). */
import type { TimedIntervention } from "../sim/intervention.ts";
import type { Micros } from "../sim/time.ts";

/** What a recording says of itself. A text that it leaves out is empty. */
export interface RecordingInfo {
  readonly title: string;
  readonly product: string;
  readonly release: string;
  readonly date: string;
  readonly settings: readonly (readonly [name: string, value: string])[];
  readonly what: string;
  readonly guess: string;
  readonly seen: string;
  readonly capture: string;
  readonly thinned: string;
  /** The id of the judge's model; `none` where operations are no history of a shared object. */
  readonly model: string;
  /** False where times only say what came first. */
  readonly timed: boolean;
}

/** A time in which a recording's system was disturbed; `to` is null when it lasts to the end. */
export interface Disturbance {
  readonly label: string;
  readonly from: Micros;
  readonly to: Micros | null;
}

/** How a recording and its simulated twin differ. */
export interface Differences {
  readonly rows: readonly {
    readonly what: string;
    readonly real: string;
    readonly simulated: string;
  }[];
  readonly paragraphs: readonly string[];
}

/** All that the page says of a recording. */
export interface RecordingFacts extends RecordingInfo {
  readonly duration: Micros;
  /** The stage shows every message for at least so long. */
  readonly stretch: Micros;
  /** The median time of the messages that were faster than that; null where none was. */
  readonly usual: Micros | null;
  readonly disturbances: readonly Disturbance[];
  /** Null: no simulation stands beside it. */
  readonly differences: Differences | null;
}

export interface Recorded {
  readonly facts: RecordingFacts;
  /** What was done to the real system: the steps of the only script that it has. */
  readonly steps: readonly TimedIntervention[];
}

/** The part of a scenario that describes a recording of a real system. */
export interface ScenarioRecording {
  /** What the real system did. Present exactly when the scenario has a `player`. */
  readonly recorded?: Recorded;
}
