/** The rules of the read replica puzzle. Each reader needs a server that has their own upload and isn't overloaded. */

const LOG = ["Puppy", "Wedding", "Beach", "Cake"];

/** The primary is busy with uploads, so it has room for fewer readers. */
export const SERVERS = [
  { id: "n1", photos: LOG, seats: 1 },
  { id: "n2", photos: LOG.slice(0, 1), seats: 2 },
  { id: "n3", photos: LOG.slice(0, 3), seats: 2 },
] as const;

/** Each reader's upload. Someone who uploaded nothing can read anywhere. */
export const READERS = [
  { name: "Alice", photo: "Wedding" },
  { name: "Carol", photo: "Cake" },
  { name: "Dave", photo: null },
  { name: "Bob", photo: "Beach" },
] as const;

export type Result = "found" | "stale" | "overloaded";

/** Returns each reader's result, given the index of each reader's server. */
export const resultsOf = (choices: readonly number[]): Result[] =>
  choices.map((choice, i) => {
    const { photos, seats } = SERVERS[choice]!;
    const { photo } = READERS[i]!;
    if (photo !== null && !photos.includes(photo)) return "stale";
    return choices.filter((other) => other === choice).length > seats ? "overloaded" : "found";
  });
