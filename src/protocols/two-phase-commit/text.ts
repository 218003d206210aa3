/** The text that this protocol shows to learners. */
import { formatSeconds, type LogEvents, type Micros, type NodeId } from "#sdk";
import type { AbortReason } from "./coordinator-state.ts";
import type { Decision, RejectionReason, Tx, Work } from "./messages.ts";

// Each note of two-phase commit as a sentence: to a child (a party, promises, a key in the pocket), and to an expert with the book's section.

/** A reason as a clause at both levels. */
type Because = Readonly<Record<"eli5" | "expert", string>>;

interface Decided {
  readonly tx: Tx;
  readonly yes: readonly NodeId[];
  /** How many have a vote. */
  readonly of: number;
  readonly written: boolean;
  readonly why?: AbortReason;
  /** Whose No decided it. */
  readonly by?: NodeId;
  readonly silent: readonly NodeId[];
}

interface VotedNo {
  readonly tx: Tx;
  readonly day: string;
  readonly why: RejectionReason;
  /** The transaction that holds the day locked; 0 when it is free. */
  readonly holder: Tx;
}

/** `peer`: the decision came from another participant. */
interface Concluded {
  readonly tx: Tx;
  readonly from: NodeId;
  readonly day: string;
  readonly peer: boolean;
}

interface Blocked {
  readonly txs: readonly Tx[];
  readonly days: readonly string[];
  readonly asks: readonly NodeId[];
}

type Begun = Work & { readonly tx: Tx; readonly client: NodeId };

const list = (names: readonly string[]): string => names.join(", ");
const transactions = (txs: readonly Tx[]): string => list(txs.map((tx) => `T${tx}`));

/** Why a participant said No. */
function whyNo(n: NodeId, { tx, day, why, holder }: VotedNo): Because {
  switch (why) {
    case "locked":
      return {
        eli5: `${n} says no to T${tx}: it holds the key to ${day} for T${holder} and does not know yet what becomes of that.`,
        expert: `${n} votes No on T${tx}: ${day} is locked by T${holder}, and locks are not waited for.`,
      };
    case "sold-out":
      return {
        eli5: `${n} says no to T${tx}: nothing is left for ${day}.`,
        expert: `${n} votes No on T${tx}: no place is left on ${day}. It has aborted and need not hear the decision.`,
      };
    case "nothing-booked":
      return {
        eli5: `${n} says no to T${tx}: nobody has booked ${day}.`,
        expert: `${n} votes No on T${tx}: there is nothing to cancel on ${day}.`,
      };
    default:
      return {
        eli5: `${n} says no to T${tx}: it does not want to.`,
        expert: `${n} votes No on T${tx}: a participant may abort for any reason until it has voted Yes.`,
      };
  }
}

export const logEvents = {
  // ── The coordinator ─────────────────────────────────────────────────────────────────────────────────────────
  "transaction-begun": (n, { change, client, day, tx }: Begun) => ({
    eli5:
      change === 1
        ? `${client} wants to give ${day} back. ${n} asks everybody: “Can you?” That is T${tx}.`
        : `${client} wants a party on ${day}. ${n} asks everybody: “Can you?” That is T${tx}.`,
    expert: `${n} wrote the start of T${tx} and sends VOTE-REQ to every participant.`,
    source: "BHG 1987 §7.4, step 1",
  }),
  "decided-commit": (n, { written, yes, tx }: Decided) => ({
    eli5: written
      ? `${n} has heard ${list(yes)} say yes to T${tx}. It writes “it happens” into its book, and then it tells everybody.`
      : `${n} has heard ${list(yes)} say yes to T${tx} and shouts “it happens”, without writing it down.`,
    expert: written
      ? `${n} has the Yes of ${list(yes)}: it wrote the commit of T${tx} to disk, which is the decision, and sends COMMIT.`
      : `${n} has the Yes of ${list(yes)} and sends COMMIT for T${tx}; its log does not say so.`,
    source: "BHG 1987 §7.4, step 3",
    weight: "turn",
  }),
  "decided-abort": (n, { why, silent, tx, by }: Decided) =>
    why === "no-vote-in-time"
      ? {
          eli5: `${n} has waited long enough for ${list(silent)}. Not to answer is to say no: T${tx} is off.`,
          expert: `${n} timed out on the votes of ${list(silent)} and aborts T${tx}, as if they had voted No.`,
          source: "BHG 1987 §7.4, timeout actions",
          weight: "turn",
        }
      : {
          eli5: `${by!} said no, so T${tx} is off for everybody.`,
          expert: `${n} aborts T${tx} on the No of ${by!} and tells everybody else.`,
          source: "BHG 1987 §7.4, step 3",
          weight: "turn",
        },
  "transaction-ended": (n, { tx }: { readonly tx: Tx; readonly decision: Decision }) => ({
    eli5: `Everybody has written down what became of T${tx}. ${n} may forget it.`,
    expert: `${n} has every acknowledgement of T${tx} and writes its end: nobody can ask for it any more.`,
    source: "Gray 1978",
    weight: "detail",
  }),
  "coordinator-recovered": (
    n,
    { aborted, known }: { readonly aborted: readonly Tx[]; readonly known: readonly Tx[] },
  ) =>
    aborted.length > 0
      ? {
          eli5: `${n} wakes and reads its book: ${transactions(aborted)} had begun, and there is no word of how it ended. So it is off.`,
          expert: `${n} recovers: it found the start of ${transactions(aborted)} without a decision and aborts. Decisions it did find it sends again.`,
          source: "BHG 1987 §7.4, recovery",
          weight: "turn",
        }
      : {
          eli5: `${n} wakes, reads in its book what was decided about ${transactions(known)}, and tells everybody again.`,
          expert: `${n} recovers the decision of ${transactions(known)} from its log and sends it again.`,
          source: "BHG 1987 §7.4, recovery",
          weight: "turn",
        },

  // ── A participant ───────────────────────────────────────────────────────────────────────────────────────────
  "voted-yes": (
    n,
    { written, tx, day }: { readonly tx: Tx; readonly day: string; readonly written: boolean },
  ) => ({
    eli5: written
      ? `${n} puts one aside for T${tx}, writes “I have promised” into its book, and says yes. Now it has to wait.`
      : `${n} puts one aside for T${tx} and says yes, without writing down that it has promised.`,
    expert: written
      ? `${n} locked ${day}, wrote its Yes to T${tx} to disk and sent it. It is prepared: it may no longer decide alone.`
      : `${n} locked ${day} and sent Yes to T${tx}; its log holds no vote, so a crash would undo the work.`,
    source: "BHG 1987 §7.4, step 2",
  }),
  "voted-no": (n, no: VotedNo) => ({
    ...whyNo(n, no),
    source: "BHG 1987 §7.4, step 2",
  }),
  committed: (n, { peer, from, tx, day }: Concluded) => ({
    eli5: peer
      ? `${from} tells ${n} that T${tx} happens. ${n} does it and puts the key back.`
      : `${n} hears that T${tx} happens, does it, and puts the key back.`,
    expert: peer
      ? `${n} learned the commit of T${tx} from ${from}, which had received it, and released ${day}.`
      : `${n} committed T${tx} and released ${day}.`,
    source: "BHG 1987 §7.4, step 4",
  }),
  aborted: (n, { peer, from, tx, day }: Concluded) => ({
    eli5: peer
      ? `${from} tells ${n} that T${tx} is off. ${n} puts everything back.`
      : `${n} hears that T${tx} is off and puts everything back.`,
    expert: peer
      ? `${n} learned the abort of T${tx} from ${from} and released ${day}.`
      : `${n} aborted T${tx} and released ${day}.`,
    source: "BHG 1987 §7.4, step 4",
  }),
  blocked: (n, { asks, txs, days }: Blocked) => ({
    eli5: `${n} has promised and hears nothing. It asks ${list(asks)} what becomes of ${transactions(txs)}, and keeps the key to ${list(days)}.`,
    expert: `${n} is blocked on ${transactions(txs)}: prepared, it sends DECISION-REQ to ${list(asks)} and keeps ${list(days)} locked.`,
    source: "BHG 1987 §7.4, termination protocol",
    weight: "turn",
  }),
  "aborted-when-asked": (n, { from, tx }: { readonly tx: Tx; readonly from: NodeId }) => ({
    eli5: `${from} asks about T${tx}. ${n} has never promised it, so it calls it off, and now somebody knows.`,
    expert: `${n} has not voted on T${tx}, so it may abort, does, and tells ${from}: nobody can commit without its Yes.`,
    source: "BHG 1987 §7.4, cooperative termination",
    weight: "turn",
  }),
  "heuristic-abort": (n, { txs }: Pick<Blocked, "txs">) => ({
    eli5: `${n} is tired of waiting and calls ${transactions(txs)} off by itself, although it had promised.`,
    expert: `${n} takes a heuristic decision: it aborts ${transactions(txs)} while prepared. Its lock is free, and atomicity is left to luck.`,
    source: "X/Open XA 1991; BHG 1987 §7.4",
    weight: "turn",
  }),
  "mixed-outcome": (n, { heard, tx }: { readonly tx: Tx; readonly heard: Decision }) => ({
    eli5:
      heard === "commit"
        ? `${n} hears that T${tx} happens. But it has called it off already!`
        : `${n} hears that T${tx} is off. But it has done it already!`,
    expert:
      heard === "commit"
        ? `${n} is told to commit T${tx}, which it has aborted: a mixed outcome, which nothing in the protocol can repair.`
        : `${n} is told to abort T${tx}, which it has committed: a mixed outcome, which nothing in the protocol can repair.`,
    source: "BHG 1987 §7.3, AC1",
    weight: "turn",
  }),
  "participant-recovered": (
    n,
    { undone, prepared }: { readonly prepared: readonly Tx[]; readonly undone: readonly Tx[] },
  ) =>
    undone.length > 0
      ? {
          eli5: `${n} wakes and finds in its book that it had begun with ${transactions(undone)}, and no promise. It puts everything back.`,
          expert: `${n} recovers: its log holds ${transactions(undone)} without a vote, and what was not voted on is undone.`,
          source: "BHG 1987 §7.4, recovery",
          weight: "turn",
        }
      : {
          eli5: `${n} wakes and reads in its book that it has promised ${transactions(prepared)}. It takes the key again and asks.`,
          expert: `${n} recovers: its log holds a Yes to ${transactions(prepared)} and no decision, so it locks again and asks.`,
          source: "BHG 1987 §7.4, recovery",
          weight: "turn",
        },
  "read-refused": (
    n,
    { client, day, tx }: { readonly client: NodeId; readonly day: string; readonly tx: Tx },
  ) => ({
    eli5: `${client} wants to know about ${day}. ${n} cannot say: it depends on T${tx}.`,
    expert: `${n} refuses a read of ${day}, which T${tx} holds locked: its value is not decided.`,
    source: "BHG 1987 §7.4, blocking",
  }),
} satisfies LogEvents;

// What each promise is called, and what is said when it is broken.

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

/** What the inspector’s rows are for, by their names. */
export const help = {
  log: "The decisions that it has written down. Without one a restarted coordinator aborts.",
  "last number": "Every transaction has a number of its own.",
  "only remembered": "Decisions that a crash would make it forget.",
  votes: "Who has said Yes to what is not decided yet.",
  acknowledged: "Who has the decision on disk.",
  free: "Places left by the transactions that have committed.",
  locks: "What is locked for whom. After a crash it is locked again, as the log says.",
};

export const participantHelp = {
  ...help,
  log: "Its votes and what became of them.",
  "only remembered": "Votes that a crash would make it forget.",
};
