/**
 * What one crash can do to a coordinator that waits for some copies of its decision before announcing it.
 * If the coordinator crashes, the last standby takes over, and it reads logs from the highest number down.
 */

export const MACHINES = 3;

export interface Crash {
  /** The machine that crashes. The coordinator is machine 0, and the copies go to the lowest numbers first. */
  readonly victim: number;
  /** Whether it crashes before logging the decision, rather than just after the hall hears it. */
  readonly isEarly: boolean;
}

export type Ending = "committed" | "split" | "write-blocked" | "read-blocked";

const ALL = Array.from({ length: MACHINES }, (_, machine) => machine);

function endingOf(copies: number, reads: number, { victim, isEarly }: Crash): Ending {
  const survivors = ALL.filter((machine) => machine !== victim);
  if (isEarly) return survivors.length < copies ? "write-blocked" : "committed";
  if (victim > 0) return "committed";
  if (survivors.length < reads) return "read-blocked";
  // If no log that it reads has the decision, the standby presumes abort, although the hall has committed.
  return survivors.slice(-reads).some((machine) => machine < copies) ? "committed" : "split";
}

/** Tries every crash, and returns one that spoils the party. If none does, it returns the coordinator's. */
export function worstCrash(copies: number, reads: number): Crash & { readonly ending: Ending } {
  const trials = [
    ...ALL.map((victim) => ({ victim, isEarly: false })),
    ...ALL.toReversed().map((victim) => ({ victim, isEarly: true })),
  ].map((crash) => ({ ...crash, ending: endingOf(copies, reads, crash) }));
  return trials.find(({ ending }) => ending !== "committed") ?? trials[0]!;
}
