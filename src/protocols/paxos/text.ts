/** The text that this protocol shows to learners. */
import { formatSeconds, type LogEvents, type Micros, type Narration, type NodeId } from "#sdk";
import type { AcceptorDisk } from "./acceptor-state.ts";
import type { Ballot, Proposal } from "./messages.ts";

// Each note of Paxos as a sentence: to a child (tickets with numbers, keepers with notebooks, one name), and to an expert with the paper's section.

/** `own`: the proposer's own value. `bound`: the proposal to which its promises bind it. */
interface Proposed extends Proposal {
  readonly own: string;
  readonly promised: readonly NodeId[];
  readonly bound: Proposal | null;
}

/** `promised`: the higher number that stands in the way of this one. */
interface Refused {
  readonly number: Ballot;
  readonly promised: Ballot;
}

/** `waits`: whether the proposer backs off. */
interface RoundRefused extends Refused {
  readonly by: NodeId;
  readonly waits: boolean;
}

interface RoundTimedOut {
  readonly number: Ballot;
  readonly phase: 1 | 2;
  readonly answers: number;
  readonly acceptors: number;
}

interface ByMajority extends Proposal {
  readonly by: readonly NodeId[];
}

/** `accepted`: what the acceptor had accepted before. `written`: whether the promise is on disk. */
interface Promised {
  readonly to: NodeId;
  readonly number: Ballot;
  readonly accepted: Proposal | null;
  readonly written: boolean;
}

/** `promised`: what the acceptor had promised before. */
interface Acceptance extends Proposal {
  readonly promised: Ballot;
  readonly written: boolean;
}

type Texts = Pick<Narration, "eli5" | "expert">;

/** Why a proposer asks for this value. */
function proposing(n: NodeId, data: Proposed): Texts {
  const { number, value, own, bound } = data;
  const promised = data.promised.join(", ");
  if (bound === null)
    return {
      eli5: `${promised} have promised, and none of them has written a name. So ${n} may ask for its own: ${value}.`,
      expert: `${n} has the promises of ${promised}, none of which has accepted anything: it is free to propose its own value, ${value}, under number ${number}.`,
    };
  if (value !== bound.value)
    return {
      eli5: `One of ${promised} has written ${bound.value} already. ${n} does not care, and asks for its own name: ${value}.`,
      expert: `Among the promises of ${promised} the highest accepted proposal is ${bound.number} with ${bound.value}; ${n} ignores it and proposes ${value} under number ${number}.`,
    };
  if (value === own)
    return {
      eli5: `One of ${promised} has written ${value} already. That is what ${n} wants, too, and so it asks for it.`,
      expert: `Among the promises of ${promised} the highest accepted proposal is ${bound.number} with ${n}’s own value, ${value}: it proposes that under number ${number}.`,
    };
  return {
    eli5: `One of ${promised} has written ${value} already. ${n} would like ${own}, but now it has to ask for ${value}.`,
    expert: `Among the promises of ${promised} the highest accepted proposal is ${bound.number} with ${value}, which may be chosen: ${n} adopts it in place of ${own}, under number ${number}.`,
  };
}

/** What an acceptor does when it promises. */
function promising(n: NodeId, data: Promised): Texts {
  const { to, number, accepted, written } = data;
  if (!written)
    return {
      eli5: `${n} promises ${to} to turn away all tickets below ${number}, and writes nothing down.`,
      expert: `${n} promises number ${number} to ${to} at once; its disk does not say so.`,
    };
  if (accepted === null)
    return {
      eli5: `${n} writes down that it will turn away all tickets below ${number}. No name stands in its notebook.`,
      expert: `${n} writes its promise of number ${number} to disk; it has accepted nothing.`,
    };
  return {
    eli5: `${n} writes down that it will turn away all tickets below ${number}. It tells ${to} the name in its notebook: ${accepted.value}.`,
    expert: `${n} writes its promise of number ${number} to disk and reports what it has accepted: ${accepted.value} under ${accepted.number}.`,
  };
}

export const logEvents = {
  // ── A proposer ──────────────────────────────────────────────────────────────────────────────────────────────
  "round-begun": (n, { number }: { readonly number: Ballot }) => ({
    eli5: `${n} draws ticket ${number} and asks every keeper: “Will you turn away all lower tickets from now on? And have you written a name already?”`,
    expert: `${n} wrote number ${number} to disk and sends prepare requests to all acceptors.`,
    source: "Lamport 2001 §2.2, phase 1 (a)",
  }),
  proposed: (n, data: Proposed) => ({
    ...proposing(n, data),
    source: "Lamport 2001 §2.2, phase 2 (a)",
    weight: "turn",
  }),
  "round-refused": (n, { number, by, promised, waits }: RoundRefused) => ({
    eli5: waits
      ? `${by} says no to ${n}: it has seen ticket ${promised}. ${n} takes a break before it draws a higher one.`
      : `${by} says no to ${n}: it has seen ticket ${promised}. ${n} draws a higher one at once.`,
    expert: waits
      ? `${by} has promised ${promised}: ${n} abandons round ${number} and backs off for a random time.`
      : `${by} has promised ${promised}: ${n} abandons round ${number} and begins another one at once.`,
    source: "Lamport 2001 §2.2 and §2.4",
  }),
  "round-timed-out": (n, { number, phase, answers, acceptors }: RoundTimedOut) => ({
    eli5: `Too few keepers have answered ${n}: ${answers} of ${acceptors}. It gives ticket ${number} up.`,
    expert:
      phase === 1
        ? `${n} has ${answers} of ${acceptors} promises for number ${number}, no majority, and gives the round up.`
        : `${n} knows of ${answers} of ${acceptors} acceptances of number ${number}, no majority, and gives the round up. Its value may be chosen all the same.`,
    source: "Lamport 2001 §2.2",
  }),
  "round-completed": (n, { number, value, by, own }: ByMajority & { readonly own: string }) => ({
    ...(value === own
      ? {
          eli5: `${by.join(", ")} have written ${value}: more than half. The name is chosen, and it is the one that ${n} wanted.`,
          expert: `${by.join(", ")} have accepted number ${number}: ${n} knows that its own value, ${value}, is chosen.`,
        }
      : {
          eli5: `${by.join(", ")} have written ${value}: more than half. The name is chosen, though ${n} had wanted ${own}.`,
          expert: `${by.join(", ")} have accepted number ${number}: ${n} knows that ${value} is chosen, not its own ${own}.`,
        }),
    source: "Lamport 2001 §2.2 and §2.3",
    weight: "turn",
  }),

  // ── An acceptor ─────────────────────────────────────────────────────────────────────────────────────────────
  promised: (n, data: Promised) => ({
    ...promising(n, data),
    source: "Lamport 2001 §2.2, phase 1 (b)",
    weight: "detail",
  }),
  accepted: (n, { number, value, written }: Acceptance) => ({
    ...(written
      ? {
          eli5: `${n} writes ${value} into its notebook, with ticket ${number} beside it.`,
          expert: `${n} accepts number ${number} with ${value} and writes it to disk.`,
        }
      : {
          eli5: `${n} says that ${value} is fine, with ticket ${number}, and writes nothing down.`,
          expert: `${n} accepts number ${number} with ${value}; its disk does not say so.`,
        }),
    source: "Lamport 2001 §2.2, phase 2 (b)",
    weight: "detail",
  }),
  "promise-broken": (n, { number, value, promised }: Acceptance) => ({
    label: "promise broken",
    eli5: `${n} had promised to turn away tickets below ${promised}. It takes ticket ${number} all the same, and writes ${value}.`,
    expert: `${n} has promised ${promised} and accepts number ${number} with ${value} nevertheless.`,
    source: "Lamport 2001 §2.2, P1a",
    weight: "turn",
  }),
  refused: (n, data: Refused & { readonly what: string; readonly from: NodeId }) => ({
    eli5: `${n} turns ${data.from} away: it has seen ticket ${data.promised}, and ${data.number} is lower.`,
    expert: `${n} refuses the ${data.what === "Prepare" ? "prepare" : "accept"} request ${data.number} of ${data.from}: it has promised ${data.promised}.`,
    source: "Lamport 2001 §2.2, P1a",
    weight: "detail",
  }),
  "acceptor-recovered": (n, { promised, accepted }: AcceptorDisk) => ({
    ...(accepted === null
      ? {
          eli5: `${n} is awake again and reads in its notebook: turn away all tickets below ${promised}.`,
          expert: `${n} restarted: its disk holds its promise of ${promised}, and nothing accepted.`,
        }
      : {
          eli5: `${n} is awake again and reads in its notebook: the name ${accepted.value}, and to turn away all tickets below ${promised}.`,
          expert: `${n} restarted: its disk holds its promise of ${promised} and the accepted proposal ${accepted.number} with ${accepted.value}.`,
        }),
    source: "Lamport 2001 §2.5",
  }),

  // ── A learner ───────────────────────────────────────────────────────────────────────────────────────────────
  learned: (n, { number, value, by }: ByMajority) => ({
    eli5: `${n} has heard from ${by.join(", ")}: more than half have written ${value}. That is the name!`,
    expert: `${n} has heard from ${by.join(", ")} that they accepted number ${number}: it learns that ${value} is chosen.`,
    source: "Lamport 2001 §2.3",
    weight: "turn",
  }),
  contradicted: (
    n,
    { number, value, by, learned }: ByMajority & { readonly learned: Proposal },
  ) => ({
    label: "two values chosen",
    eli5: `${n} knows that the name is ${learned.value}, and now hears from ${by.join(", ")} that it is ${value}.`,
    expert: `${n} learned ${learned.value} under number ${learned.number}; ${by.join(", ")} have accepted ${value} under number ${number}.`,
    source: "Lamport 2001 §2.1",
    weight: "turn",
  }),
} satisfies LogEvents;

// What each promise is called, and what is said when it is broken.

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
    eli5: `${id} still does not know the name, although enough has worked since ${formatSeconds(since)}.`,
    expert: `${id} has learned no value, although a proposer has had a working majority since ${formatSeconds(since)}.`,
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

/** What the inspector’s rows are for, by their names. */
export const help = {
  number: "The highest number that it has used. After a crash it goes on above it.",
  "own value": "What it proposes when nothing binds it.",
  promises: "Who has promised its number, and what they had accepted.",
  "bound to":
    "The proposal with the highest number among its promises: its value must be carried on.",
  proposal: "What it asks the acceptors to accept.",
  "accepted by": "With more than half of all, the value is chosen.",
  "highest heard": "Its next number will be above this.",
  failures: "Rounds given up since the last that came through. Each doubles the longest wait.",
  promised: "It accepts nothing with a lower number.",
  accepted: "What it has accepted last.",
  writing: "Answers that leave when the disk is done.",
  learned: "The value that it knows to be chosen.",
  "contradicted by": "Another value that a majority has accepted. There must never be one.",
  "has heard": "Who has said to have accepted what.",
};
