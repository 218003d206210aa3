import { between, drawAgain, fraction, happens, pick, type RandomValue } from "../sim/random.ts";

/** A deterministic random number generator. Each of the search's random runs (walks) has its own. */
export class Rng {
  private draws = 0;

  constructor(private readonly random: RandomValue) {}

  draw(): RandomValue {
    return drawAgain(this.random, this.draws++);
  }

  /** Returns a number in [0, 1). */
  fraction(): number {
    return fraction(this.draw());
  }

  chance(probability: number): boolean {
    return happens(this.draw(), probability);
  }

  between(low: number, high: number): number {
    return between(this.draw(), low, high);
  }

  /** Returns a random item. Throws if the list is empty. */
  pick<T>(items: readonly T[]): T {
    return pick(this.draw(), items);
  }

  /** Draws `draws` random integers below `count` and returns the one with the highest score. */
  best(count: number, draws: number, score: (number: number) => number): number {
    let best = 0;
    let highest = -Infinity;
    for (let i = 0; i < draws; i++) {
      const drawn = this.between(0, count - 1);
      const own = score(drawn);
      if (own > highest) [best, highest] = [drawn, own];
    }
    return best;
  }

  /** Picks an item with probability proportional to its weight. Returns null if all weights are zero. */
  weighted<T>(items: readonly T[], weight: (item: T) => number): T | null {
    let left = this.fraction() * items.reduce((sum, item) => sum + weight(item), 0);
    for (const item of items) {
      left -= weight(item);
      if (left < 0) return item;
    }
    return null;
  }
}
