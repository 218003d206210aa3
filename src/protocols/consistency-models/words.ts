/** The values that clients write by themselves. They're short enough to fit inside a replica on a phone. */
const WORDS = `Pie Taco Soup Kiwi Corn Plum Rice Tuna Pear Figs Nuts Lime Stew Tofu Milk Eggs
  Jam Ham Tea Cola Mint Oats Peas Buns Ribs Yams Dip Brie Feta Kale Okra Pita
  Naan Flan Tart Roll Wrap Crab Clam Cod Beet Leek Miso Udon Soda Chai Slaw Ziti`.split(/\s+/);

/** Returns a different word for each index from 0 up. Once the list runs out, it repeats as `Pie2`, `Taco2`, and so on. */
export function wordAt(index: number, words: readonly string[] = WORDS): string {
  const round = Math.floor(index / words.length);
  return `${words[index % words.length]}${round === 0 ? "" : round + 1}`;
}
