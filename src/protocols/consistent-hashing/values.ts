/** The words that are stored as values. */

export const FOODS: readonly string[] = [
  "apple",
  "bagel",
  "carrot",
  "donut",
  "egg",
  "fig",
  "grape",
  "honey",
  "jam",
  "kiwi",
  "lemon",
  "mango",
  "noodles",
  "olive",
  "peach",
  "pizza",
];

/** Returns the value that a key such as `k12` starts with. */
export function firstValue(key: string): string {
  return FOODS[(Number(key.slice(1)) - 1) % FOODS.length]!;
}
