/** Works out how a step's run relates to the one that the learner has just watched. */

/** The fields that tell one event of a run from another. `time` is in simulated µs. */
interface Happening {
  readonly type: string;
  readonly time: number;
  readonly node?: string | null;
  readonly peer?: string | null;
}

/** A moment in a run, in simulated µs, along with the run's events. */
export interface Moment {
  readonly trace: readonly Happening[];
  readonly time: number;
}

/** A `rewind` goes back to an earlier moment of the same story, and a `new run` has a different past. */
export type RunChange = "rewind" | "new run";

function historyOf({ trace }: Moment, until: number): string {
  return trace
    .filter(({ time }) => time <= until)
    .map(({ type, time, node, peer }) => `${time} ${type} ${node} ${peer}`)
    .join();
}

/** Compares the moment that was on the screen with the next one. Returns null if the story just continues. */
export function changeBetween(before: Moment, after: Moment): RunChange | null {
  const shared = Math.min(before.time, after.time);
  if (historyOf(before, shared) !== historyOf(after, shared)) return "new run";
  if (after.time >= before.time) return null;
  // Two runs can start alike and still have other settings, so only a shared exchange of messages counts as a past.
  const hasPast = after.trace.some(({ type, time }) => type === "deliver" && time <= shared);
  return hasPast ? "rewind" : "new run";
}
