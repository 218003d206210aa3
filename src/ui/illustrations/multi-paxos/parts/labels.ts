/** This file reads a message's kind and contents from its label. */
import type { Traveler } from "../../kit/index.ts";

/** Returns the first word of a message's label, such as `prepare` or `accepted`. */
export const verbOf = ({ label }: Traveler): string => label.split(/[ :]/)[0]!;

/** Returns the ballot in which a promise's entry was accepted, if the label names one. */
export const reportedBallotOf = ({ label }: Traveler): string | undefined =>
  / from ballot (\d+)/.exec(label)?.[1];

/** Returns the log entries that a message carries. */
export const entriesOf = ({ label }: Pick<Traveler, "label">) =>
  [...label.matchAll(/(\S+) in slot (\d+)/g)].map(([, name, slot]) => ({
    name: name!,
    slot: Number(slot),
  }));
