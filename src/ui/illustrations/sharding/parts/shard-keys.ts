/** A small example table, and where each choice of shard key puts its rows. */
export const COLUMNS = ["Time", "City", "Customer"] as const;
export const METHODS = ["Range", "Hash"] as const;
export type Column = (typeof COLUMNS)[number];
export type Method = (typeof METHODS)[number];

export const ZOO = "Zoo";
export const MAX_ROWS = 4;
export const SHARDS = ["s1", "s2", "s3", "s4"];

const CUSTOMERS = "Zoo Sam Tia Ann Gus Zoo Tia Max Sam Gus Zoo Ann".split(" ");
const CITIES = "Rome Rome Oslo Rome Lima Oslo Rome Rome Oslo Rome Rome Lima".split(" ");

export const ROWS: readonly Readonly<Record<Column, string>>[] = CUSTOMERS.map((Customer, i) => ({
  Time: `9:${10 + i}`,
  City: CITIES[i]!,
  Customer,
}));

const LETTERS = ["A–F", "G–L", "M–R", "S–Z"];
const HOURS_PER_SHARD = 3;

/** Names the range of values that a shard owns. */
export function rangeOf(column: Column, shard: number): string {
  const start = HOURS_PER_SHARD * shard;
  return column === "Time" ? `${start}:00–${start + HOURS_PER_SHARD - 1}:59` : LETTERS[shard]!;
}

function shardOf(value: string, column: Column, method: Method): number {
  if (method === "Hash")
    return value.split("").reduce((sum, letter) => sum + letter.charCodeAt(0), 0) % SHARDS.length;
  return column === "Time"
    ? Math.floor(Number(value.split(":")[0]) / HOURS_PER_SHARD)
    : LETTERS.findIndex((range) => value.charAt(0) <= range.at(-1)!);
}

/** Places every row, and measures the load and the cost of listing the zoo's packages. */
export function placeRows(column: Column, method: Method) {
  const owners = ROWS.map((row) => shardOf(row[column], column, method));
  const loads = SHARDS.map((_, shard) => owners.filter((owner) => owner === shard).length);
  const fullest = Math.max(...loads);
  const lookups = new Set(owners.filter((_, i) => ROWS[i]!.Customer === ZOO)).size;
  return { owners, loads, fullest, lookups, isSolved: fullest <= MAX_ROWS && lookups === 1 };
}
