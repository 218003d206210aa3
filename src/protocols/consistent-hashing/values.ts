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

/** The values that clients write in the lab, as in “pizza = spicy.” */
export const STYLES = ["spicy", "sweet", "salty", "smoky", "crispy", "tangy", "baked", "grilled"];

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

/** Returns the picture of a key's value or, if that isn't a food, of the food that the key starts with. */
export function emblemOf(key: string, value = ""): string {
  const food = FOODS.includes(value) || value === "cake" ? value : firstValue(key);
  return EMBLEMS[food] ?? food;
}
