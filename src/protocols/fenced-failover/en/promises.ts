/** What each promise is called, and what is said when it is broken. */
import { formatValue } from "../../../kernel/operation.ts";

export const invariantInfo = {
  oneEffectivePrimary: {
    id: "one-effective-primary",
    title: "One effective primary",
    eli5: "Several may believe that they are in charge, but only one at a time gets anything written.",
    source: "Budhiraja et al. 1993, Pb1; Burrows 2006 §2.4",
  },
  noAcknowledgedWriteLost: {
    id: "no-lost-write",
    title: "No acknowledged write is lost",
    eli5: "What somebody was told is done stays in the book.",
    source: "Davidson, Garcia-Molina & Skeen 1985",
  },
};

export const verdicts = {
  twoInOneEpoch: (other: string, by: string, epoch: number) => ({
    eli5: `${other} and ${by} both wear the hat with number ${epoch}, and both have had something written.`,
    expert: `Writes of ${other} and of ${by} have taken effect in epoch ${epoch}: it has two effective primaries.`,
  }),
  oldEpochWrites: (newest: { by: string; epoch: number }, by: string, epoch: number) => ({
    eli5: `${newest.by} has had the hat with number ${newest.epoch} for a while, and ${by} with number ${epoch} still gets something written.`,
    expert: `A write of ${by} in epoch ${epoch} has taken effect after ${newest.by} had claimed epoch ${newest.epoch}: there are two effective primaries.`,
  }),
  overwritten: (client: string, key: string, value: unknown) => ({
    eli5: `${client} was told that ${key} = ${formatValue(value)} is done, and somebody has written over it.`,
    expert: `${client}'s write ${key} = ${formatValue(value)} was acknowledged and is no longer on the disk: another primary has used its block.`,
  }),
};
