/** Works out what a global index says when only some of the writes for the panda's move have landed. */
import type { Indexes } from "../../../../protocols/sharding/depot.ts";

export const PANDA = "420";
/** The number of writes that Alice can send. */
export const MAX_WRITES = 3;

type Counter = Indexes["counters"][number];

/** Returns what the panda's move changes on a shard. */
export function changeAt({ list, rows }: Counter, { city, destination }: Indexes): string {
  if (list?.city === destination) return `add\n${PANDA}`;
  if (list?.city === city) return `remove\n${PANDA}`;
  return rows.some(({ key }) => key === PANDA) ? "edit\nrow" : "no\nchange";
}

/** Returns the shards as they are once those in `told` have recorded the move. */
export function afterWrites(
  { counters, city, destination }: Indexes,
  told: readonly string[],
): Indexes["counters"] {
  if (destination === null) return counters;
  const keysOf = (list: NonNullable<Counter["list"]>) =>
    list.city === destination
      ? [...list.keys, PANDA]
      : list.keys.filter((key) => list.city !== city || key !== PANDA);
  return counters.map((counter) =>
    told.includes(counter.id)
      ? {
          ...counter,
          rows: counter.rows.map((row) =>
            row.key === PANDA ? { ...row, city: destination } : row,
          ),
          list: counter.list && { ...counter.list, keys: keysOf(counter.list) },
        }
      : counter,
  );
}

/** Says where the lists send the panda's dinner, and whether the row and the lists all agree. */
export function dinnerIn({ counters, destination }: Indexes) {
  const cities = counters.flatMap(({ list }) => (list?.keys.includes(PANDA) ? [list.city] : []));
  const row = counters.flatMap(({ rows }) => rows).find(({ key }) => key === PANDA);
  const isFed = cities.some((city) => city === destination);
  const problem = (text: string) => ({ text, isFed, isConsistent: false });
  if (cities.length === 0) return problem("I’m not on any list!");
  if (cities.length > 1) return problem("I’m in two cities?");
  if (!isFed) return problem(`My dinner is in ${cities[0]}!`);
  if (row?.city !== destination) return problem("My row is still wrong!");
  return { text: "Everyone agrees. Yum!", isFed, isConsistent: true };
}
