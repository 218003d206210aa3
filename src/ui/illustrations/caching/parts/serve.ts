/** The rules of the eviction game. */
export const DISHES = { Mon: "soup", Tue: "spaghetti", Wed: "pizza", Thu: "tacos", Fri: "fish" };
type Day = keyof typeof DISHES;

/** The most misses that win a round. */
export const GOAL = 3;

export interface Game {
  readonly reads: readonly Day[];
  readonly slots: readonly Day[];
  /** The indexes of the reads that missed. The game starts at the first one. */
  readonly misses: readonly number[];
  /** The index of the read that needs room. At the end, it's the number of reads. */
  readonly next: number;
  readonly evicted: Day | null;
}

const daysIn = (text: string) => text.split(" ") as Day[];

function startAt(next: number, slots: string, reads: string): Game {
  return { reads: daysIn(reads), slots: daysIn(slots), misses: [next], next, evicted: null };
}

/** In the first round, recent reads repeat. In the second, the reads loop through one menu more than fits. */
export const ROUNDS = [
  startAt(4, "Wed Mon Thu", "Wed Mon Thu Wed Fri Thu Wed Fri Tue Fri Wed Mon Wed Fri"),
  startAt(5, "Thu Mon Wed", "Mon Tue Wed Thu Mon Tue Wed Thu Mon Tue Wed Thu Mon Tue"),
] as const;

/** Stores the waiting menu in a slot, and serves reads until the next miss. */
export function serve(game: Game, slot: number): Game {
  const { reads } = game;
  const slots = game.slots.with(slot, reads[game.next]!);
  const miss = reads.findIndex((day, i) => i > game.next && !slots.includes(day));
  return {
    reads,
    slots,
    misses: miss < 0 ? game.misses : [...game.misses, miss],
    next: miss < 0 ? reads.length : miss,
    evicted: game.slots[slot]!,
  };
}

/** Returns the indexes of the reads that LRU misses in the rest of a game. */
export function missesOfLru(game: Game): readonly number[] {
  const { reads, slots, next } = game;
  if (next === reads.length) return game.misses;
  const lastReads = slots.map((day) => reads.lastIndexOf(day, next));
  return missesOfLru(serve(game, lastReads.indexOf(Math.min(...lastReads))));
}
