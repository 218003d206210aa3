/**
 * Explores a system's states breadth-first, so the path to the first violation is as short as possible. To save memory,
 * it keeps only the hash (fingerprint) and the parent of each explored state. It rebuilds the path by replaying it.
 */
import { Seen } from "./seen.ts";
import type { Successor, TransitionSystem } from "./transition-system.ts";

/** The progress of an exploration. */
export interface Progress {
  /** The number of distinct states seen. States with the same hash, or that differ only by symmetry, count once. */
  readonly states: number;
  /** The number of successors generated, including duplicates. */
  readonly generated: number;
  /** The depth completed so far. The successors of every state at this depth or less have been generated. */
  readonly depth: number;
  /** The number of states that have been found but not expanded. */
  readonly frontier: number;
}

/** The result of an exploration. */
export interface Exploration<S, L> extends Progress {
  /** Whether every reachable state was explored. */
  readonly complete: boolean;
  readonly violation: Violation<S, L> | null;
}

/** A state that violates an invariant, and a shortest path to it. */
export interface Violation<S, L> {
  readonly what: string;
  readonly state: S;
  readonly initial: S;
  readonly path: readonly Successor<S, L>[];
}

/** The limits at which an exploration stops. Null means no limit. */
export interface Limits {
  readonly states: number | null;
  readonly depth: number | null;
}

export const NO_LIMITS: Limits = { states: null, depth: null };

/** The number of states to expand between progress reports. */
const STRIDE = 64;

interface QueuedState<S> {
  readonly number: number;
  readonly state: S;
}

/**
 * Explores a system until it finds a violation, reaches a limit, or runs out of states. Yields progress every few
 * states. The caller can stop at any yield, and the counts so far remain valid.
 */
export function* breadthFirst<S, L>(
  system: TransitionSystem<S, L>,
  limits: Limits = NO_LIMITS,
): Generator<Progress, Exploration<S, L>> {
  const seen = new Seen();
  let level: QueuedState<S>[] = [];
  let next: QueuedState<S>[] = [];
  let depth = -1;
  let index = 0;
  let generated = 0;
  const progress = (): Progress => ({
    states: seen.size,
    generated,
    depth: Math.max(0, depth),
    frontier: level.length - index + next.length,
  });
  const checkViolation = (number: number, state: S): Exploration<S, L> | null => {
    const what = system.violation?.(state) ?? null;
    if (what === null) return null;
    const path = retrace(system, seen.pathTo(number));
    return { ...progress(), complete: false, violation: { what, state, ...path } };
  };

  for (const state of system.initial()) {
    const number = seen.add(fingerprintOf(system, state), -1);
    if (number < 0) continue;
    next.push({ number, state });
    const end = checkViolation(number, state);
    if (end) return end;
  }
  while (next.length > 0) {
    level = next;
    next = [];
    index = 0;
    if (limits.depth !== null && depth + 1 >= limits.depth) {
      depth++;
      break;
    }
    while (index < level.length) {
      const { number: parent, state } = level[index]!;
      // Release the state so that it can be garbage collected.
      level[index++] = undefined as never;
      for (const successor of system.successors(state)) {
        generated++;
        const number = seen.add(fingerprintOf(system, successor.state), parent);
        if (number < 0) continue;
        next.push({ number, state: successor.state });
        const end = checkViolation(number, successor.state);
        if (end) return end;
      }
      if (limits.states !== null && seen.size >= limits.states)
        return { ...progress(), complete: progress().frontier === 0, violation: null };
      if (index % STRIDE === 0) yield progress();
    }
    depth++;
    yield progress();
  }
  return { ...progress(), complete: progress().frontier === 0, violation: null };
}

function fingerprintOf<S, L>(system: TransitionSystem<S, L>, state: S): number {
  return system.fingerprint(system.canonical ? system.canonical(state) : state);
}

/** Rebuilds a path of states and steps from the states' hashes. Throws if the system isn't deterministic. */
function retrace<S, L>(
  system: TransitionSystem<S, L>,
  fingerprints: readonly number[],
): { readonly initial: S; readonly path: readonly Successor<S, L>[] } {
  const lost = (): never => {
    throw new Error(
      "the system is not deterministic: replaying a discovered path gave different states",
    );
  };
  const first = [...system.initial()].findIndex(
    (state) => fingerprintOf(system, state) === fingerprints[0],
  );
  if (first < 0) return lost();
  const initial = [...system.initial()][first] as S;
  const path: Successor<S, L>[] = [];
  let state = initial;
  for (const fingerprint of fingerprints.slice(1)) {
    let step: Successor<S, L> | null = null;
    for (const successor of system.successors(state)) {
      if (fingerprintOf(system, successor.state) !== fingerprint) continue;
      step = successor;
      break;
    }
    if (step === null) return lost();
    path.push(step);
    state = step.state;
  }
  return { initial, path };
}

/** Runs {@link breadthFirst} to completion and returns its result. */
export function exploreAll<S, L>(
  system: TransitionSystem<S, L>,
  limits: Limits = NO_LIMITS,
): Exploration<S, L> {
  const search = breadthFirst(system, limits);
  for (;;) {
    const next = search.next();
    if (next.done) return next.value;
  }
}
