/** What each promise is called, and what is said when it is broken. */
import { formatSeconds, type Micros } from "../../../kernel/time.ts";

export const invariantInfo = {
  agreement: {
    id: "agreement",
    title: "Agreement",
    eli5: "One name is chosen, and never a second one.",
    source: "Lamport 2001 §2.1",
  },
  validity: {
    id: "validity",
    title: "Validity (non-triviality)",
    eli5: "The name that is chosen is one that somebody wished for.",
    source: "Lamport 2001 §2.1; Lamport 2006, non-triviality",
  },
  learnedOnlyIfChosen: {
    id: "learned-is-chosen",
    title: "Learned only if chosen",
    eli5: "Nobody says “this is the name” before it really is.",
    source: "Lamport 2001 §2.1",
  },
  progress: {
    id: "progress",
    title: "Progress: decided in the end",
    eli5: "When everybody is awake and can talk again, the name is found before long, and everybody hears of it.",
    source: "Lamport 2001 §2.1 and §2.4",
  },
  p2c: {
    id: "p2c",
    title: "P2c: a proposal carries on what may be chosen",
    eli5: "A proposer asks for a name only after it has made sure that more than half cannot have agreed on another one.",
    source: "Lamport 2001 §2.2, P2c",
  },
};

export const verdicts = {
  twoChosen: (
    first: { value: string; by: readonly string[]; number: number },
    second: { by: readonly string[]; value: string; number: number },
  ) => ({
    eli5: `${first.value} had been chosen, by ${first.by.join(", ")}. Now ${second.by.join(", ")} have written ${second.value}: two names are chosen.`,
    expert: `Two values are chosen: ${first.value} under number ${first.number}, accepted by ${first.by.join(", ")}, and ${second.value} under number ${second.number}, accepted by ${second.by.join(", ")}.`,
  }),
  neverProposed: (chosen: { value: string; number: number }) => ({
    eli5: `${chosen.value} is chosen, and nobody had wished for it.`,
    expert: `${chosen.value} is chosen under number ${chosen.number}, and is no proposer’s value.`,
  }),
  notChosen: (id: string, learned: { value: string; number: number }) => ({
    eli5: `${id} says that the name is ${learned.value}, and it is not.`,
    expert: `${id} learned ${learned.value} under number ${learned.number}, which no majority has accepted.`,
  }),
  nothingLearned: (id: string, since: Micros) => ({
    eli5: `${id} still does not know the name, although nothing has been wrong since ${formatSeconds(since)}.`,
    expert: `${id} has learned no value, with no failure since ${formatSeconds(since)}: the proposers do not come to an end.`,
  }),
  acceptedTooLate: (
    id: string,
    accepts: { value: string; number: number },
    proposer: string,
    number: number,
    value: string,
  ) => ({
    eli5: `${id} has written ${accepts.value} under the old ticket ${accepts.number}, and ${proposer} had been told that nobody would.`,
    expert: `${id} accepted ${accepts.value} under number ${accepts.number} although ${proposer} had issued number ${number} with ${value}: no majority S makes P2c true for it any more.`,
  }),
  unsafeProposal: (proposer: string, value: string, number: number) => ({
    eli5: `${proposer} asks for ${value}, and more than half may have agreed on another name already.`,
    expert: `${proposer} issued ${value} under number ${number}, and no majority S makes P2c true for it.`,
  }),
};
