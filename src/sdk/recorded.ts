/** Types for scenarios that replay a recording of a real system instead of simulating one (see `src/recordings`). */
import type { TimedIntervention } from "../sim/intervention.ts";
import type { Micros } from "../sim/time.ts";

/** A recording's metadata. Text fields that the recording omits are empty strings. */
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
  /**
   * The ID of the data model that the consistency checker uses for this recording, or `none` if the recorded operations
   * don't act on a shared object.
   */
  readonly model: string;
  /** False if the timestamps give only the order of events, not real durations. */
  readonly timed: boolean;
}

/** A period during which a fault affected the recorded system. `to` is null if the fault lasts to the end. */
export interface RecordedFault {
  readonly label: string;
  readonly from: Micros;
  readonly to: Micros | null;
}

/** The differences between a recording and its simulated counterpart. */
export interface Differences {
  readonly rows: readonly {
    readonly what: string;
    readonly real: string;
    readonly simulated: string;
  }[];
  readonly paragraphs: readonly string[];
}

/** Everything that the UI shows about a recording. */
export interface RecordingFacts extends RecordingInfo {
  readonly duration: Micros;
  /** The minimum time that a message takes to cross the canvas. Faster messages are slowed down to take this long. */
  readonly stretch: Micros;
  /**
   * The median recorded latency of the messages that were too fast to animate at real speed, or null if there are none.
   */
  readonly usual: Micros | null;
  readonly disturbances: readonly RecordedFault[];
  /** How the real system differs from the simulated version, or null if there is no simulated version. */
  readonly differences: Differences | null;
}

export interface Recorded {
  readonly facts: RecordingFacts;
  /**
   * The interventions, such as crashes, that were applied to the real system. The user can't add others during
   * playback.
   */
  readonly steps: readonly TimedIntervention[];
}

/** The part of a scenario that describes a recording of a real system. */
export interface ScenarioRecording {
  /** What the real system did. It is set if and only if the scenario replays a recording (that is, has a `player`). */
  readonly recorded?: Recorded;
}
