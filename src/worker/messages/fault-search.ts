/** Shares the runs of one fault search among workers. The result doesn't depend on how many there are. */
import { numeral, plural } from "../../sim/text/plural.ts";
import type {
  Candidate,
  Finding,
  Outcome,
  Plan,
  Problem,
} from "../../sandbox/fault-search/results.ts";

export type { Finding, Outcome, Problem } from "../../sandbox/fault-search/results.ts";

/** A `FaultSearch`, either in this thread or behind a worker. */
export interface Searcher {
  plan(): Plan | Promise<Plan>;
  attempt(candidate: Candidate): Outcome | Promise<Outcome>;
}

/** A request to a fault search worker. The reply is a `Plan` without a candidate, and an `Outcome` with one. */
export interface FaultSearchCall {
  readonly problem: Problem;
  readonly candidate?: Candidate;
}

/** The runs that were played with one number of faults and violated no goal. */
export interface Tried {
  readonly faults: number;
  readonly atFullTraffic: number;
  readonly atLightTraffic: number;
  /** How many combinations the search knows of. Its budget may not cover them all. */
  readonly possible: number;
}

export interface FaultSearchProgress {
  readonly done: number;
  readonly total: number;
  /** The number of faults in the run that was started last. */
  readonly faults: number;
}

export interface FaultSearchResult {
  readonly finding: Finding | null;
  readonly tried: readonly Tried[];
  /** Whether the signal ended the search early. */
  readonly stopped: boolean;
}

interface Options {
  /** Ends the search. A run that a worker is still playing is abandoned. */
  readonly signal?: AbortSignal;
  readonly onProgress?: (progress: FaultSearchProgress) => void;
  /** The candidates that found nothing in earlier searches of the same design and goals. This search adds to them. */
  readonly cleared?: Map<string, Outcome>;
}

/**
 * Tries the planned runs in order, and returns the first finding.
 * @param searchers - At least one. The first also makes the plan.
 * @throws Whatever a searcher throws.
 */
export async function findFaults(
  searchers: readonly Searcher[],
  { signal, onProgress, cleared = new Map() }: Options = {},
): Promise<FaultSearchResult> {
  const aborted = new Promise<null>((resolve) =>
    signal?.addEventListener("abort", () => resolve(null)),
  );
  const plan = await Promise.race([searchers[0]!.plan(), aborted]);
  if (plan === null) return { finding: null, tried: [], stopped: true };
  const { unprovoked, candidates, possible } = plan;
  const outcomes: (Outcome | undefined)[] = [];
  let [next, done, end] = [0, 0, candidates.length];
  const work = async (searcher: Searcher): Promise<void> => {
    while (next < end && !signal?.aborted) {
      const index = next++;
      const candidate = candidates[index]!;
      const key = JSON.stringify(candidate);
      onProgress?.({ done, total: candidates.length, faults: candidate.faults.length });
      const outcome = cleared.get(key) ?? (await searcher.attempt(candidate));
      outcomes[index] = outcome;
      done++;
      if (typeof outcome === "string") cleared.set(key, outcome);
      else end = Math.min(end, index + 1);
      // Later runs can't come first, so nothing waits for them.
      if (candidates.slice(0, end).every((_, i) => outcomes[i] !== undefined)) return settle();
    }
  };
  let settle!: () => void;
  const settled = new Promise<void>((resolve) => (settle = resolve));
  await Promise.race([Promise.all(searchers.map(work)), settled, aborted]);

  const survived = candidates.slice(0, end).filter((_, i) => outcomes[i] === "survived");
  const tried = possible.map((count, i): Tried => {
    const runs = survived.filter(({ faults }) => faults.length === i + 1);
    const atFullTraffic = runs.filter(({ traffic }) => traffic === 1).length;
    return {
      faults: i + 1,
      atFullTraffic,
      atLightTraffic: runs.length - atFullTraffic,
      possible: count,
    };
  });
  return {
    finding: unprovoked ?? outcomes.find((outcome) => typeof outcome === "object") ?? null,
    tried: tried.filter(({ atFullTraffic, atLightTraffic }) => atFullTraffic + atLightTraffic > 0),
    stopped: signal?.aborted ?? false,
  };
}

/** Returns a sentence such as “With two faults: 12 of 840 combinations at full traffic, and 95 at light traffic.” */
export function describeTried({ faults, atFullTraffic, atLightTraffic, possible }: Tried): string {
  const what =
    faults === 1
      ? plural(possible, "{n} fault", "{n} faults")
      : plural(possible, "{n} combination", "{n} combinations");
  const light = atLightTraffic > 0 ? `, and ${numeral(atLightTraffic)} at light traffic` : "";
  const title = ["One at a time", "Two at a time", "Three at a time"][faults - 1];
  return `${title}: ${numeral(atFullTraffic)} of ${what} at full traffic${light}.`;
}

/** Says how far a finding is known to be the smallest. Returns null if it has fewer than two faults. */
export function describeMinimality({ finding, tried }: FaultSearchResult): string | null {
  const count = finding?.faults.length ?? 0;
  if (count < 2) return null;
  const runs = tried
    .filter(({ faults }) => faults < count)
    .reduce((sum, { atFullTraffic }) => sum + atFullTraffic, 0);
  const needed = "Each of these faults is needed.";
  return runs === 0
    ? needed
    : `${needed} The search tried ${plural(runs, "{n} run", "{n} runs")} with fewer faults at full traffic first, but it can’t try every moment.`;
}
