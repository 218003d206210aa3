/** What each promise is called, and what is said when it is broken. */
import { formatValue } from "../../../kernel/operation.ts";

export const invariantInfo = {
  noAcknowledgedWriteLost: {
    id: "no-lost-write",
    title: "No acknowledged write is lost",
    eli5: "What somebody was told is done stays done, also when another server takes over.",
    source: "Alsberg & Day 1976; Gray & Reuter 1993 §12.6",
  },
  onePrimary: {
    id: "one-primary",
    title: "One primary in an epoch",
    eli5: "No two servers ever take the same number for their time in charge.",
    source: "Budhiraja et al. 1993, Pb1",
  },
};

export const verdicts = {
  writeLost: (
    client: string,
    key: string,
    value: unknown,
    present: { id: string; epoch: number },
  ) => ({
    eli5: `${client} was told that ${key} = ${formatValue(value)} is done, and ${present.id}, who is primary now, has never heard of it.`,
    expert: `${client}'s write ${key} = ${formatValue(value)} was acknowledged, and the log of ${present.id}, primary of epoch ${present.epoch}, lacks it.`,
  }),
  twoPrimaries: (other: string, id: string, epoch: number) => ({
    eli5: `${other} and ${id} are both in charge under the number ${epoch}.`,
    expert: `Epoch ${epoch} has two primaries: ${other} and ${id}.`,
  }),
};
