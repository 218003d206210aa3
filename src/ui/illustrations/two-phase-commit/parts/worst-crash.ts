/** What one crash can do to a coordinator that waits for some copies of its decision before announcing it. */

export const MACHINES = 3;

export interface Crash {
  /** The machine that crashes. The coordinator is machine 0, and the copies go to the lowest numbers first. */
  readonly victim: number;
  /** Whether it crashes before logging the decision, rather than just after the hall hears it. */
  readonly isEarly: boolean;
}

export type Ending = "committed" | "split" | "blocked";

const ALL = Array.from({ length: MACHINES }, (_, machine) => machine);

function endingOf(copies: number, { victim, isEarly }: Crash): Ending {
  const survivors = ALL.filter((machine) => machine !== victim);
  if (isEarly) return survivors.length < copies ? "blocked" : "committed";
  // If no survivor has the decision, a standby presumes abort, although the hall has committed.
  return survivors.some((machine) => machine < copies) ? "committed" : "split";
}

/** Tries every crash, and returns one that spoils the party. If none does, it returns the coordinator's. */
export function worstCrash(copies: number): Crash & { readonly ending: Ending } {
  const trials = [
    ...ALL.map((victim) => ({ victim, isEarly: false })),
    ...ALL.toReversed().map((victim) => ({ victim, isEarly: true })),
  ].map((crash) => ({ ...crash, ending: endingOf(copies, crash) }));
  return trials.find(({ ending }) => ending !== "committed") ?? trials[0]!;
}
