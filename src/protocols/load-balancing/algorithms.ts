/**
 * The algorithms that pick a server for the next request. Each is a pure function of the available servers, its own
 * state, and one random value.
 */
import { drawAgain, pick, type RandomValue } from "#sdk";

export const ALGORITHMS = [
  "round-robin",
  "random",
  "least-connections",
  "two-choices",
  "weighted",
] as const;

export type Algorithm = (typeof ALGORITHMS)[number];

/** The balancer's view of the servers, indexed by their position in its list. */
export interface ServerPool {
  /** The indexes of the servers in rotation, in ascending order. There is at least one. */
  readonly indexes: readonly number[];
  /** The number of unanswered requests at each server. */
  readonly active: readonly number[];
  /** Returns a server's configured capacity, relative to the others. */
  readonly weight: (index: number) => number;
}

/** The state that the algorithms keep between requests. */
export interface RotationState {
  /** The index of the server that round robin picked last, or -1 before the first request. */
  readonly turn: number;
  /** Each server's credit in smooth weighted round robin. */
  readonly owed: readonly number[];
}

export const INITIAL_ROTATION: RotationState = { turn: -1, owed: [] };

export interface Choice {
  readonly index: number;
  readonly rotation: RotationState;
  /** The servers whose counts the algorithm read, if it read any. */
  readonly compared?: readonly number[];
}

/** Chooses a server for the next request. */
export function choose(
  algorithm: Algorithm,
  pool: ServerPool,
  rotation: RotationState,
  random: RandomValue,
): Choice {
  const { indexes, active } = pool;
  switch (algorithm) {
    case "round-robin": {
      const index = indexes.find((next) => next > rotation.turn) ?? indexes[0]!;
      return { index, rotation: { turn: index, owed: rotation.owed } };
    }
    case "random":
      return { index: pick(random, indexes), rotation };
    case "least-connections": {
      const fewest = Math.min(...indexes.map((index) => active[index]!));
      const idlest = indexes.filter((index) => active[index] === fewest);
      return { index: pick(random, idlest), rotation, compared: indexes };
    }
    case "two-choices": {
      // The draws are independent, so both can pick the same server (Mitzenmacher 2001).
      const [a, b] = [pick(drawAgain(random, 1), indexes), pick(drawAgain(random, 2), indexes)];
      return { index: active[b]! < active[a]! ? b : a, rotation, compared: [a, b] };
    }
    case "weighted":
      return weighted(pool, rotation);
  }
}

/**
 * Smooth weighted round robin, as in nginx. Every server earns its weight in credit. The server with the most credit
 * is picked and pays the total weight.
 */
function weighted({ indexes, active, weight }: ServerPool, rotation: RotationState): Choice {
  const owed = active.map((_, index) => rotation.owed[index] ?? 0);
  let total = 0;
  let most = indexes[0]!;
  for (const index of indexes) {
    total += weight(index);
    owed[index]! += weight(index);
    if (owed[index]! > owed[most]!) most = index;
  }
  owed[most]! -= total;
  return { index: most, rotation: { ...rotation, owed } };
}
