/** The values that clients write automatically. They're short enough to fit inside a replica on a phone. */
const FOODS = `Pie Taco Soup Kiwi Corn Plum Rice Tuna Pear Figs Nuts Lime Stew Tofu Milk Eggs
  Jam Ham Tea Cola Mint Oats Peas Buns Ribs Yams Dip Brie Feta Kale Okra Pita
  Naan Flan Tart Roll Wrap Crab Clam Cod Beet Leek Miso Udon Soda Chai Slaw Ziti`.split(/\s+/);

const SNACKS = "Pies Figs Nuts Eggs Buns Ribs Dips Teas Subs".split(" ");

/** Returns a different food for each index from 0 up. Once the list runs out, it continues with `2 Pies`, `2 Figs`, and so on. */
export function foodAt(index: number): string {
  if (index < FOODS.length) return FOODS[index]!;
  const n = index - FOODS.length;
  return `${2 + Math.floor(n / SNACKS.length)} ${SNACKS[n % SNACKS.length]}`;
}

const MONTHS = "May Jun Jul Aug Sep Oct Nov Dec Jan Feb Mar Apr".split(" ");
/** Every month has at least this many days. */
const DAYS = 28;

/** Returns a different date for each index from 0 up, starting with `May 1`. The second year starts with `May 1 (2)`. */
export function dateAt(index: number): string {
  const month = Math.floor(index / DAYS);
  const year = Math.floor(month / MONTHS.length);
  const date = `${MONTHS[month % MONTHS.length]} ${(index % DAYS) + 1}`;
  return year === 0 ? date : `${date} (${year + 1})`;
}

/** Returns whether a value is a day of the week or a result of {@link dateAt}. */
export function isDay(value: string): boolean {
  return /^(Mon|Tue|Wed|Thu|Fri|Sat|Sun)\d*$/.test(value) || MONTHS.includes(value.split(" ")[0]!);
}
