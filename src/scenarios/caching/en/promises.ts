/** What the promises are called, and what is said when one breaks. */
import { formatSeconds, type Micros } from "../../../kernel/time.ts";

export const invariantInfo = {
  noStaleReads: {
    id: "no-stale-reads",
    title: "A read finds every write that was confirmed before it began",
    eli5: "Once it is announced that lunch has changed, nobody reads the old lunch any more.",
    source: "Nishtala 2013 §3.2.1; Lamport 1986 (regular register)",
  },
  boundedStaleness: {
    id: "bounded-staleness",
    title: "Bounded staleness: no read is older than the time to live",
    eli5: "The writing on the board is never older than the chalk lasts.",
    source: "Nishtala 2013 §2",
  },
  oneLoad: {
    id: "one-load",
    title: "The cache sends one reader at a time to the database",
    eli5: "When the board is empty, only one child runs to the cook.",
    source: "Nishtala 2013 §3.2.1",
  },
  durable: {
    id: "durable",
    title: "Durability: a confirmed write is in the database",
    eli5: "When lunch is announced, the cook knows it.",
    source: "Gray & Reuter 1993",
  },
};

export const staleRead = (
  node: string,
  read: number,
  began: Micros,
  missed: { readonly version: number; readonly committed: Micros },
) => ({
  eli5: `${node} reads an old lunch off the board. It was changed at ${formatSeconds(missed.committed)}.`,
  expert: `${node} reads version ${read} of menu. Version ${missed.version} was committed at ${formatSeconds(missed.committed)}, before the read began at ${formatSeconds(began)}.`,
});

export const secondLoad = (first: string, since: Micros, second: string) => ({
  eli5: `${first} is on its way to the cook. Now ${second} runs there, too, and asks the same.`,
  expert: `${first} has been loading menu since ${formatSeconds(since)}, and the cache sends ${second} to the database for the same value.`,
});

export const onlyCached = (node: string) => ({
  eli5: `${node} announces lunch, but only the board knows it. If it is wiped now, nobody does.`,
  expert: `${node} has a confirmation for menu, but only the cache has the value. A crash of the cache would lose it.`,
});
