/**
 * Which server gets the next request. Each algorithm is a pure function of the servers that may be chosen, of what it remembers and of
 * one draw of chance.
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

/** The servers as the balancer knows them, each by its place in the balancer's list. */
export interface ServerPool {
  /** Those that may be chosen, in order; at least one. */
  readonly indexes: readonly number[];
  /** Requests that were sent to each server of the list and are not answered. */
  readonly active: readonly number[];
  /** How much a server is taken to be able to do, beside the others. */
  readonly weight: (index: number) => number;
}

/** What the algorithms remember from one choice to the next. */
export interface RotationState {
  /** Whose turn it was last, by place; -1 before the first. */
  readonly turn: number;
  /** Smooth weighted round robin: how much each server, by place, is owed. */
  readonly owed: readonly number[];
}

export const INITIAL_ROTATION: RotationState = { turn: -1, owed: [] };

export interface Choice {
  readonly index: number;
  readonly rota: RotationState;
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
      return { index, rota: { ...rotation, turn: index } };
    }
    case "random":
      return { index: pick(random, indexes), rota: rotation };
    case "least-connections": {
      const fewest = Math.min(...indexes.map((index) => active[index]!));
      const idlest = indexes.filter((index) => active[index] === fewest);
      return { index: pick(random, idlest), rota: rotation };
    }
    case "two-choices": {
      // Two independent draws, which may fall on the same server (Mitzenmacher 2001).
      const [a, b] = [pick(drawAgain(random, 1), indexes), pick(drawAgain(random, 2), indexes)];
      return { index: active[b]! < active[a]! ? b : a, rota: rotation };
    }
    case "weighted":
      return weighted(pool, rotation);
  }
}

/** Smooth weighted round robin, as nginx has it: each is owed its weight, who is owed most is chosen and pays for all. */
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
  return { index: most, rota: { ...rotation, owed } };
}
