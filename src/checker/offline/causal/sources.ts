/**
 * Which write each read read from, where a value was written more than once. Models of consistency are defined over
 * histories in which that is known; here a history satisfies one when some choice does.
 *
 * Choices that fail are remembered by the reads that made them fail. When every choice of a read is ruled out by such
 * memories, they rule out together what the earlier reads chose (resolution), until a choice succeeds or none is left:
 * the way of conflict-driven solvers, with a consistency's patterns as the theory.
 */
import { NOBODY, type Accesses } from "./accesses.ts";
import { LimitReached, type Limits } from "./limits.ts";
import type { Pattern, Sources } from "./pattern.ts";

/** Why a history with known sources is not consistent; null when it is. */
export type Condition = (accesses: Accesses, sources: Sources, limits: Limits) => Pattern | null;

export interface Explained {
  readonly answer: "yes" | "no" | "unknown";
  /** No: the places of all accesses that took part in ruling out every choice, and the last pattern met. */
  readonly accesses: readonly number[];
  readonly pattern: Pattern | null;
}

/** Choices of sources that fail together: for each read its source. */
type Failure = ReadonlyMap<number, number>;

/** States that looking at one access counts for: about the time that a state takes other judges. */
const COST = 10;
/** Estimated bytes of a remembered failure, and of each choice in it. */
const BYTES = { failure: 300, choice: 50 };

/** Whether some choice of sources satisfies the condition. */
export function explain(accesses: Accesses, condition: Condition, limits: Limits): Explained {
  try {
    return search(accesses, condition, limits);
  } catch (error) {
    if (!(error instanceof LimitReached)) throw error;
    return { answer: "unknown", accesses: [], pattern: null };
  } finally {
    limits.retained = 0;
  }
}

function search(accesses: Accesses, condition: Condition, limits: Limits): Explained {
  const { list } = accesses;
  const sources = list.map(({ candidates }) => candidates[0] ?? NOBODY);
  const choosers = list.flatMap(({ candidates }, place) => (candidates.length > 1 ? [place] : []));
  const depthOf = new Map(choosers.map((place, depth) => [place, depth]));
  /** Failures by the last read that takes part, and by its choice. */
  const failures: Map<number, Failure[]>[] = choosers.map(() => new Map());
  const involved = new Set<number>();
  let pattern: Pattern | null = null;

  const failing = (depth: number, source: number) => {
    const known = failures[depth]!.get(source) ?? [];
    limits.explored += known.length;
    return known.find((failure) => {
      for (const [place, choice] of failure)
        if (place !== choosers[depth] && sources[place] !== choice) return false;
      return true;
    });
  };
  /** Remembers a failure and goes back to the last read that takes part; −1 when none does. */
  const learn = (failure: Failure): number => {
    const depth = Math.max(-1, ...[...failure.keys()].map((place) => depthOf.get(place)!));
    if (depth < 0) return depth;
    const bytes = BYTES.failure + BYTES.choice * failure.size;
    limits.requireMemory(bytes);
    limits.retained += bytes;
    const choice = failure.get(choosers[depth]!)!;
    const known = failures[depth]!.get(choice);
    if (known) known.push(failure);
    else failures[depth]!.set(choice, [failure]);
    return depth;
  };
  const result = (answer: Explained["answer"]): Explained => ({
    answer,
    accesses: [...involved],
    pattern,
  });

  for (let depth = 0; ;) {
    if (depth === choosers.length) {
      limits.spend(COST * Math.max(1, list.length));
      pattern = condition(accesses, sources, limits);
      if (!pattern) return result("yes");
      for (const place of pattern.accesses) involved.add(place);
      const choices = pattern.accesses.filter((place) => depthOf.has(place));
      depth = learn(new Map(choices.map((place) => [place, sources[place]!])));
    } else {
      limits.spend(1);
      const place = choosers[depth]!;
      const blocked: Failure[] = [];
      const choice = likeliest(list[place]!.candidates, place, (source) => {
        const failure = failing(depth, source);
        if (failure) blocked.push(failure);
        return !failure;
      });
      if (choice !== undefined) {
        sources[place] = choice;
        depth++;
      } else {
        const together = new Map(blocked.flatMap((failure) => [...failure]));
        together.delete(place);
        depth = learn(together);
      }
    }
    if (depth < 0) return result("no");
  }
}

/** The first source that fits: earlier writes from the latest back, then the initial value, then later writes. */
function likeliest(
  candidates: readonly number[],
  read: number,
  fits: (source: number) => boolean,
): number | undefined {
  let [low, high] = [0, candidates.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (candidates[middle]! < read) low = middle + 1;
    else high = middle;
  }
  for (let i = 0; i < candidates.length; i++) {
    const source = candidates[i < low ? low - 1 - i : i]!;
    if (fits(source)) return source;
  }
  return undefined;
}

/** The accesses and the sources that each read among them may have. */
export function withCandidates({ list }: Accesses, places: Iterable<number>): Set<number> {
  const all = new Set(places);
  for (const place of [...all])
    for (const source of list[place]!.candidates) if (source >= 0) all.add(source);
  return all;
}
