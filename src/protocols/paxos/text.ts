/** The text that this protocol shows to learners. */
import {
  formatSeconds,
  listOf,
  type LogEvents,
  type Micros,
  type Narration,
  type NodeId,
} from "#sdk";
import type { AcceptorDisk } from "./acceptor-state.ts";
import type { Ballot, Proposal } from "./messages.ts";

// In the child's story, kids send numbered notes to cooks, who write a fruit for the jam on their slates.

/** `own` is the proposer’s own value, and `bound` is the reported proposal with the highest ballot. */
interface Proposed extends Proposal {
  readonly own: string;
  readonly promised: readonly NodeId[];
  readonly bound: Proposal | null;
}

/** `promised` is the higher ballot that caused the rejection. */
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

/** Explains why a proposer picked this value. */
function proposing(n: NodeId, data: Proposed): Texts {
  const { number, value, own, bound } = data;
  const promised = listOf(data.promised);
  if (bound === null)
    return {
      eli5: `The cooks’ slates are empty, so ${n} can ask for ${value}.`,
      expert: `${n} has promises from ${promised}. None of them reported a value, so ${n} proposes ${value} with ballot ${number}.`,
    };
  if (value !== bound.value)
    return {
      eli5: `A cook already wrote ${bound.value}, but ${n} asks for ${value} anyway.`,
      expert: `The promises from ${promised} report ${bound.value} from ballot ${bound.number}, but ${n} ignores that and proposes ${value} with ballot ${number}.`,
    };
  if (value === own)
    return {
      eli5: `A cook already wrote ${value}. That’s just what ${n} wants!`,
      expert: `The highest ballot reported by ${promised} is ${bound.number}, with ${n}’s own value, so ${n} proposes ${value} with ballot ${number}.`,
    };
  return {
    eli5: `${n} wants ${own}, but a cook already wrote ${value}. So ${n} asks for ${value}, too.`,
    expert: `The highest ballot reported by ${promised} is ${bound.number}, with ${value}. It might be chosen, so ${n} proposes it instead of ${own}, with ballot ${number}.`,
  };
}

/** Describes an acceptor’s promise. */
function promising(n: NodeId, data: Promised): Texts {
  const { to, number, accepted, written } = data;
  if (!written)
    return {
      eli5: `${n} promises ${to} to throw away notes below ${number}, but doesn’t write that down.`,
      expert: `${n} promises ballot ${number} to ${to} without writing it to disk.`,
    };
  if (accepted === null)
    return {
      eli5: `${n} promises to throw away notes below ${number}. There’s no fruit on the slate yet.`,
      expert: `${n} promises ballot ${number} and writes that to disk. It has no accepted value to report.`,
    };
  return {
    eli5: `${n} promises to throw away notes below ${number}, and tells ${to} that the slate says ${accepted.value}.`,
    expert: `${n} promises ballot ${number}, writes that to disk, and reports ${accepted.value} from ballot ${accepted.number}.`,
  };
}

export const logEvents = {
  // ── A proposer ──────────────────────────────────────────────────────────────────────────────────────────────
  "round-begun": (n, { number }: { readonly number: Ballot }) => ({
    eli5: `${n} sends note number ${number} to every cook: “What’s on your slate?”`,
    expert: `${n} writes ballot ${number} to disk and sends a prepare request to every acceptor.`,
    source: "Lamport 2001 §2.2, phase 1 (a)",
  }),
  proposed: (n, data: Proposed) => ({
    ...proposing(n, data),
    source: "Lamport 2001 §2.2, phase 2 (a)",
    weight: "turn",
  }),
  "round-refused": (n, { number, by, promised, waits }: RoundRefused) => ({
    eli5: waits
      ? `${by} tells ${n}, “Too late! I’ve seen number ${promised}.” ${n} waits a little before trying again.`
      : `${by} tells ${n}, “Too late! I’ve seen number ${promised}.” ${n} picks a bigger number right away.`,
    expert: waits
      ? `${by} has promised ballot ${promised}, so ${n} abandons ballot ${number} and backs off for a random time.`
      : `${by} has promised ballot ${promised}, so ${n} abandons ballot ${number} and retries immediately.`,
    source: "Lamport 2001 §2.2 and §2.4",
  }),
  "round-timed-out": (n, { number, phase, answers, acceptors }: RoundTimedOut) => ({
    eli5: `Only ${answers} of the ${acceptors} cooks answered, so ${n} gives up on number ${number}.`,
    expert:
      phase === 1
        ? `${n} times out with ${answers} of ${acceptors} promises for ballot ${number}, which isn’t a majority.`
        : `${n} times out with ${answers} of ${acceptors} acceptances for ballot ${number}. The value might still be chosen.`,
    source: "Lamport 2001 §2.2",
  }),
  "round-completed": (n, { number, value, by, own }: ByMajority & { readonly own: string }) => ({
    ...(value === own
      ? {
          eli5: `Most of the cooks wrote ${value}, so ${n} gets ${value} jam!`,
          expert: `${listOf(by)} accepted ballot ${number}, so ${n} knows that ${value} is chosen.`,
        }
      : {
          eli5: `Most of the cooks wrote ${value}. It’s ${value} jam, even though ${n} wanted ${own}.`,
          expert: `${listOf(by)} accepted ballot ${number}, so ${n} knows that ${value} is chosen instead of ${own}.`,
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
          eli5: `${n} writes ${value} on the slate, next to number ${number}.`,
          expert: `${n} accepts ${value} with ballot ${number} and writes it to disk.`,
        }
      : {
          eli5: `${n} says yes to ${value}, but doesn’t write it down.`,
          expert: `${n} accepts ${value} with ballot ${number} without writing it to disk.`,
        }),
    source: "Lamport 2001 §2.2, phase 2 (b)",
    weight: "detail",
  }),
  "promise-broken": (n, { number, value, promised }: Acceptance) => ({
    label: "promise broken",
    eli5: `${n} promised to throw away notes below ${promised}, but takes number ${number} anyway and writes ${value}.`,
    expert: `${n} accepts ${value} with ballot ${number}, even though it promised ballot ${promised}.`,
    source: "Lamport 2001 §2.2, P1a",
    weight: "turn",
  }),
  refused: (n, data: Refused & { readonly what: string; readonly from: NodeId }) => ({
    eli5: `${n} throws away the note from ${data.from}, because ${data.number} is less than ${data.promised}.`,
    expert: `${n} rejects ${data.from}’s ${data.what.toLowerCase()} request for ballot ${data.number}, because it has promised ballot ${data.promised}.`,
    source: "Lamport 2001 §2.2, P1a",
    weight: "detail",
  }),
  "acceptor-recovered": (n, { promised, accepted }: AcceptorDisk) => ({
    ...(accepted === null
      ? {
          eli5: `${n} wakes up and reads the slate: throw away notes below ${promised}.`,
          expert: `${n} restarts with its promise for ballot ${promised} on disk, and no accepted value.`,
        }
      : {
          eli5: `${n} wakes up and reads the slate: ${accepted.value}, and throw away notes below ${promised}.`,
          expert: `${n} restarts with its promise for ballot ${promised} on disk, along with ${accepted.value} from ballot ${accepted.number}.`,
        }),
    source: "Lamport 2001 §2.5",
  }),

  // ── A learner ───────────────────────────────────────────────────────────────────────────────────────────────
  learned: (n, { number, value, by }: ByMajority) => ({
    eli5: `${n} hears that most of the cooks wrote ${value}. It’s ${value} jam!`,
    expert: `${n} learns that ${value} is chosen, because ${listOf(by)} accepted ballot ${number}.`,
    source: "Lamport 2001 §2.3",
    weight: "turn",
  }),
  contradicted: (
    n,
    { number, value, by, learned }: ByMajority & { readonly learned: Proposal },
  ) => ({
    label: "two values chosen",
    eli5: `${n} heard that it’s ${learned.value} jam, but now the cooks say ${value}!`,
    expert: `${n} learned ${learned.value} from ballot ${learned.number}, but ${listOf(by)} accepted ${value} with ballot ${number}.`,
    source: "Lamport 2001 §2.1",
    weight: "turn",
  }),
} satisfies LogEvents;

export const invariantInfo = {
  agreement: {
    id: "agreement",
    title: "Agreement",
    eli5: "Only one fruit goes in the pot.",
    source: "Lamport 2001 §2.1",
  },
  validity: {
    id: "validity",
    title: "Validity: someone proposed the value",
    eli5: "The fruit in the pot is one that someone asked for.",
    source: "Lamport 2001 §2.1; Lamport 2006, non-triviality",
  },
  learnedOnlyIfChosen: {
    id: "learned-is-chosen",
    title: "No one learns a value that wasn’t chosen",
    eli5: "No one announces a fruit before it has really won.",
    source: "Lamport 2001 §2.1",
  },
  progress: {
    id: "progress",
    title: "Termination: a value is eventually learned",
    eli5: "When everyone is awake and notes get through, a fruit wins soon, and everyone hears about it.",
    source: "Lamport 2001 §2.1 and §2.4",
  },
  p2c: {
    id: "p2c",
    title: "Later proposals keep the chosen value",
    eli5: "You ask for a fruit only after making sure that no other fruit could have won.",
    source: "Lamport 2001 §2.2, P2c",
  },
};

export const verdicts = {
  twoChosen: (
    first: { value: string; by: readonly string[]; number: number },
    second: { by: readonly string[]; value: string; number: number },
  ) => ({
    eli5: `First ${first.value} won, and now ${second.value} has won, too. There are two fruits in the pot!`,
    expert: `Two values are chosen: ${first.value} with ballot ${first.number} (by ${listOf(first.by)}) and ${second.value} with ballot ${second.number} (by ${listOf(second.by)}).`,
  }),
  neverProposed: (chosen: { value: string; number: number }) => ({
    eli5: `The cooks picked ${chosen.value}, but no one asked for it.`,
    expert: `Ballot ${chosen.number} chose ${chosen.value}, which isn’t any proposer’s value.`,
  }),
  notChosen: (id: string, learned: { value: string; number: number }) => ({
    eli5: `${id} says that it’s ${learned.value} jam, but it isn’t.`,
    expert: `${id} learned ${learned.value} from ballot ${learned.number}, which no majority accepted.`,
  }),
  nothingLearned: (id: string, since: Micros) => ({
    eli5: `${id} still doesn’t know which fruit won, even though notes have been getting through since ${formatSeconds(since)}.`,
    expert: `${id} hasn’t learned a value, even though a proposer has had a working majority since ${formatSeconds(since)}.`,
  }),
  acceptedTooLate: (
    id: string,
    accepts: { value: string; number: number },
    proposer: string,
    number: number,
    value: string,
  ) => ({
    eli5: `${id} wrote ${accepts.value} from old note number ${accepts.number}, after ${proposer} was promised that no one would.`,
    expert: `${id} accepted ${accepts.value} with ballot ${accepts.number} after ${proposer} proposed ${value} with ballot ${number}, so no majority satisfies P2c for that proposal.`,
  }),
  unsafeProposal: (proposer: string, value: string, number: number) => ({
    eli5: `${proposer} asks for ${value}, but another fruit might have won already.`,
    expert: `${proposer} proposed ${value} with ballot ${number}, but no majority satisfies P2c for that proposal.`,
  }),
};

/** Help for the inspector's rows. */
export const help = {
  number:
    "The highest ballot that this proposer has used. After a crash, it continues with a higher one.",
  "own value": "What it proposes if no acceptor reports a value.",
  promises: "The acceptors that promised its ballot, and what they reported.",
  "must adopt": "The reported proposal with the highest ballot. The proposer has to use its value.",
  proposal: "What it asks the acceptors to accept.",
  "accepted by": "Once these acceptors form a majority, the value is chosen.",
  "highest seen": "Its next ballot will be higher than this one.",
  failures: "The failed rounds since the last success. Each one doubles the maximum backoff.",
  promised: "This acceptor rejects any lower ballot.",
  accepted: "The last proposal that it accepted.",
  writing: "The replies that are waiting for a disk write.",
  learned: "The value that this learner knows is chosen.",
  "contradicted by": "A second chosen value, which violates agreement.",
  reports: "The acceptances that the acceptors have reported.",
};
