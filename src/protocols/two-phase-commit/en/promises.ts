/** What each promise is called, and what is said when it is broken. */
import { formatSeconds, type Micros } from "../../../kernel/time.ts";

export const invariantInfo = {
  sameDecision: {
    id: "ac1",
    title: "AC1: one decision",
    eli5: "Either everybody does it, or nobody does.",
    source: "BHG 1987 §7.3, AC1",
  },
  decisionStands: {
    id: "ac2",
    title: "AC2: a decision stands",
    eli5: "Who has decided does not change its mind, not even after a nap.",
    source: "BHG 1987 §7.3, AC2",
  },
  commitNeedsAll: {
    id: "ac3",
    title: "AC3: everybody has a veto",
    eli5: "It is done only if everybody has said yes.",
    source: "BHG 1987 §7.3, AC3",
  },
  noNeedlessAbort: {
    id: "ac4",
    title: "AC4: no abort without a reason",
    eli5: "If everybody says yes and nothing goes wrong, it is done.",
    source: "BHG 1987 §7.3, AC4",
  },
  decidesInTheEnd: {
    id: "ac5",
    title: "AC5: a decision in the end",
    eli5: "When everybody is awake and can talk again, nobody stays in doubt for long.",
    source: "BHG 1987 §7.3, AC5",
  },
};

export const verdicts = {
  notAtomic: (committed: string, tx: number, aborted: string) => ({
    eli5: `${committed} goes through with T${tx}, and ${aborted} has called it off: half of it is done.`,
    expert: `T${tx} was committed at ${committed} and aborted at ${aborted}: it is not atomic.`,
  }),
  reversed: (process: string, tx: number, was: string, is: string) => ({
    eli5: `${process} had decided about T${tx}, forgot it, and has now decided the other way.`,
    expert: `${process} had ${was} T${tx} and has now ${is} it.`,
  }),
  vetoIgnored: (process: string, tx: number, voters: string) => ({
    eli5: `${process} goes through with T${tx} although ${voters} never said yes.`,
    expert: `${process} decided to commit T${tx} without a Yes of ${voters}.`,
  }),
  needlessAbort: (tx: number) => ({
    eli5: `Everybody had said yes to T${tx} and nothing was broken, and still it was called off.`,
    expert: `T${tx} was aborted although every participant voted Yes and nothing failed.`,
  }),
  undecided: (process: string, tx: number, since: Micros) => ({
    eli5: `${process} still does not know what becomes of T${tx}, although nothing has been wrong since ${formatSeconds(since)}.`,
    expert: `${process} has reached no decision on T${tx}, with no failure since ${formatSeconds(since)}.`,
  }),
};
