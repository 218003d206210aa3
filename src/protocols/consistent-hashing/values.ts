/** The words that are stored as values, and their pictures. */

export const FOODS: readonly string[] = [
  "apple",
  "bagel",
  "carrot",
  "donut",
  "egg",
  "fries",
  "grapes",
  "honey",
  "jam",
  "kiwi",
  "lobster",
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

/** The emblems that aren't named after their food. */
const EMBLEMS: Readonly<Record<string, string>> = {
  apple: "red-apple",
  cake: "shortcake",
  donut: "doughnut",
  fries: "french-fries",
  honey: "honey-pot",
  jam: "jar",
  kiwi: "kiwi-fruit",
  noodles: "steaming-bowl",
};

/** Returns whether there are few enough keys for each to be named after its first value. */
export const isMenu = (keys: number): boolean => keys <= FOODS.length;

/** Returns the picture of the food that a key starts with. */
export const emblemOf = (key: string): string => emblemOfValue(firstValue(key));

/** Returns the picture of a value. One that isn't a food is a written note. */
export const emblemOfValue = (value: string): string =>
  FOODS.includes(value) || value === "cake" ? (EMBLEMS[value] ?? value) : "memo";
