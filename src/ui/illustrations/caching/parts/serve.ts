/** The rules of the eviction game. */
export const DISHES = { Mon: "soup", Tue: "spaghetti", Wed: "pizza", Thu: "tacos", Fri: "fish" };
type Day = keyof typeof DISHES;

export const READS: readonly Day[] = [
  "Wed",
  "Mon",
  "Thu",
  "Wed",
  "Fri",
  "Thu",
  "Wed",
  "Fri",
  "Tue",
  "Fri",
  "Wed",
  "Mon",
  "Wed",
  "Fri",
];
/** This many reads happen before the game starts. */
export const WARM_UP = 4;
export const LRU_MISSES = 3;

export interface Game {
  readonly slots: readonly Day[];
  /** The indexes of the reads that missed. */
  readonly misses: readonly number[];
  /** The index of the read that needs room. At the end, it's the number of reads. */
  readonly next: number;
  readonly evicted: Day | null;
}

export const NEW_GAME: Game = {
  slots: ["Wed", "Mon", "Thu"],
  misses: [WARM_UP],
  next: WARM_UP,
  evicted: null,
};

/** Stores the waiting menu in a slot, and serves reads until the next miss. */
export function serve(game: Game, slot: number): Game {
  const slots = game.slots.with(slot, READS[game.next]!);
  const miss = READS.findIndex((day, i) => i > game.next && !slots.includes(day));
  return {
    slots,
    misses: miss < 0 ? game.misses : [...game.misses, miss],
    next: miss < 0 ? READS.length : miss,
    evicted: game.slots[slot]!,
  };
}
