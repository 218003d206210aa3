/** What each promise is called, and what is said when it is broken. */
import { formatSeconds, type Micros } from "../../../kernel/time.ts";
import { plural } from "../../../text/plural.ts";

export const invariantInfo = {
  noKeyLost: {
    id: "no-key-lost",
    title: "No key is lost",
    eli5: "Every book stands on a shelf, or is on its way to one.",
    source: "Lamport 1977, safety; DeCandia et al. 2007 §4.9",
  },
  lookupsFind: {
    id: "lookup-finds",
    title: "A lookup finds what was stored",
    eli5: "If you ask for a book, you get it, with everything that was last written into it.",
    source: "Herlihy & Wing 1990, for the newest version known",
  },
  monotone: {
    id: "monotone",
    title: "Monotonicity",
    eli5: "When a house is built, books go there and nowhere else. All others stay where they are.",
    source: "Karger et al. 1997, monotonicity",
  },
  loadBound: {
    id: "load-bound",
    title: "Loads are bounded",
    eli5: "No house has more books than the number on its door allows.",
    source: "Mirrokni, Thorup & Zadimoghaddam 2016",
  },
};

export const verdicts = {
  keysLost: (count: number, names: string, time: Micros) => ({
    eli5: plural(
      count,
      `Book ${names} is gone: no house has it, and nobody carries it.`,
      `{n} books are gone, ${names} among them: no house has them, and nobody carries them.`,
    ),
    expert: plural(
      count,
      `{n} key is on no disk and in no message at ${formatSeconds(time)}: ${names}.`,
      `{n} keys are on no disk and in no message at ${formatSeconds(time)}: ${names}, …`,
    ),
  }),
  wroteElsewhere: (who: string, key: string, at: string, version: number, least: number) => ({
    eli5: `${who} was told that book ${key} is written, but it was written into another one than everybody knows.`,
    expert: `${who}’s write of ${key} was acknowledged at ${at} as version ${version}; version ${least} had been acknowledged before it began.`,
  }),
  keyNotFound: (who: string, key: string, isThere: boolean, at: string, least: number) => ({
    eli5: `${who} asked for book ${key} and heard that there is none. ${isThere ? "There is." : "There was one, and no house has it now."}`,
    expert: `${who}’s lookup of ${key} was answered at ${at} with “no such key”; version ${least} ${isThere ? "is stored" : "was stored once, and is on no disk now"}.`,
  }),
  staleRead: (who: string, key: string, version: number, at: string, least: number) => ({
    eli5: `${who} got an old book ${key}, without what was last written into it.`,
    expert: `${who} read version ${version} of ${key} at ${at}; version ${least} was known before the lookup began.`,
  }),
  needlessMove: (keys: number, from: string, to: string, came: string | null, epoch: number) => ({
    eli5: `${plural(keys, "{n} book goes", "{n} books go")} from ${from} to ${to}, between two old houses.`,
    expert: came
      ? `${plural(keys, "{n} key moves", "{n} keys move")} from ${from} to ${to}, though ${came} joined (view ${epoch}).`
      : `${plural(keys, `{n} key of ${from}, which stays, moves`, `{n} keys of ${from}, which stays, move`)} to ${to} (view ${epoch}).`,
  }),
  overloaded: (id: string, count: number, most: number) => ({
    eli5: `House ${id} has ${count} books; with a number on its door it would have ${most} at most.`,
    expert: `${id} has ${count} keys; ⌈c·K/N⌉ is ${most}.`,
  }),
};
