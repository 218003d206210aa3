/**
 * Determines which write each read saw (its source) when a value was written more than once. Consistency models are
 * defined for histories where the sources are known, so a history satisfies a model if some assignment of sources does.
 *
 * The search works like a conflict-driven SAT solver. When an assignment violates the model, the search records the
 * choices that caused the failure. When recorded failures rule out every source for a read, it combines them into a
 * failure of the earlier choices (resolution). This repeats until an assignment succeeds or none is left.
 */
import { NOBODY, type Accesses } from "./accesses.ts";
import { LimitReached, type Limits } from "./limits.ts";
import type { Pattern, Sources } from "./pattern.ts";

/**
 * Checks one consistency model, given the write that each read saw (`sources`). Returns the violation, or null if the
 * history is consistent.
 */
export type Condition = (accesses: Accesses, sources: Sources, limits: Limits) => Pattern | null;

export interface Explained {
  readonly answer: "yes" | "no" | "unknown";
  /**
   * If the answer is "no", the indexes of the reads and writes in all the violations found during the search. `pattern`
   * is the last of those violations.
   */
  readonly accesses: readonly number[];
  readonly pattern: Pattern | null;
}

/**
 * A set of guesses about which write each read saw, known to violate the model. Maps each read's index to the guessed
 * write's index.
 */
type Failure = ReadonlyMap<number, number>;

/**
 * The number of search states charged to the budget for examining one read or write. It is chosen so that a given
 * budget lasts about as long as in the other checkers.
 */
const COST = 10;
/** The estimated bytes needed to store one failed set of guesses (`failure`) and each guess in it (`choice`). */
const BYTES = { failure: 300, choice: 50 };

/**
 * Decides whether the reads can be matched to writes in a way that satisfies the consistency condition. Answers
 * "unknown" if a resource limit is reached.
 */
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
  const choosers = list.flatMap(({ candidates }, index) => (candidates.length > 1 ? [index] : []));
  const depthOf = new Map(choosers.map((index, depth) => [index, depth]));
  /**
   * The search guesses which write each read saw. `failures[depth].get(write)` lists the failed sets of guesses whose
   * last guess was `write`, made at that search depth.
   */
  const failures: Map<number, Failure[]>[] = choosers.map(() => new Map());
  const involved = new Set<number>();
  let pattern: Pattern | null = null;

  const failing = (depth: number, source: number) => {
    const known = failures[depth]!.get(source) ?? [];
    limits.explored += known.length;
    return known.find((failure) => {
      for (const [index, choice] of failure)
        if (index !== choosers[depth] && sources[index] !== choice) return false;
      return true;
    });
  };
  /**
   * Records a set of guesses that violates the model. Returns the depth to backtrack to, which is the depth of the
   * set's last guess, or -1 if the set is empty.
   */
  const learn = (failure: Failure): number => {
    const depth = Math.max(-1, ...[...failure.keys()].map((index) => depthOf.get(index)!));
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
      for (const index of pattern.accesses) involved.add(index);
      const choices = pattern.accesses.filter((index) => depthOf.has(index));
      depth = learn(new Map(choices.map((index) => [index, sources[index]!])));
    } else {
      limits.spend(1);
      const index = choosers[depth]!;
      const blocked: Failure[] = [];
      const choice = likeliest(list[index]!.candidates, index, (source) => {
        const failure = failing(depth, source);
        if (failure) blocked.push(failure);
        return !failure;
      });
      if (choice !== undefined) {
        sources[index] = choice;
        depth++;
      } else {
        const together = new Map(blocked.flatMap((failure) => [...failure]));
        together.delete(index);
        depth = learn(together);
      }
    }
    if (depth < 0) return result("no");
  }
}

/**
 * Picks the write that a read most likely saw, among the candidates that `fits` accepts. Tries earlier writes from
 * newest to oldest, then the initial value, then later writes.
 */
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

/** Returns the given operation indexes plus, for each read, the indexes of all writes that it could have seen. */
export function withCandidates({ list }: Accesses, indexes: Iterable<number>): Set<number> {
  const all = new Set(indexes);
  for (const index of [...all])
    for (const source of list[index]!.candidates) if (source >= 0) all.add(source);
  return all;
}
