/** The text that this protocol shows to learners. */
import { formatSeconds, listOf, type LogEvents, type Micros, type NodeId } from "#sdk";
import type { AbortReason } from "./coordinator-state.ts";
import type { Decision, RejectionReason, Tx, Work } from "./messages.ts";

interface Decided {
  readonly tx: Tx;
  readonly yes: readonly NodeId[];
  /** The number of participants. */
  readonly of: number;
  readonly written: boolean;
  readonly why?: AbortReason;
  /** The participant whose no vote caused the abort. */
  readonly by?: NodeId;
  readonly silent: readonly NodeId[];
}

interface VotedNo {
  readonly tx: Tx;
  readonly day: string;
  readonly why: RejectionReason;
  /** The transaction that holds the day's lock, or 0. */
  readonly holder: Tx;
}

/** `peer` is true if the decision came from another participant. */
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

const transactions = (txs: readonly Tx[]): string => listOf(txs.map((tx) => `T${tx}`));

const DAY_NAMES: Readonly<Record<string, string>> = {
  mon: "Monday",
  tue: "Tuesday",
  wed: "Wednesday",
};

/** Spells out the days in a text, so that `book mon` becomes `book Monday`. */
export const withDayNames = (text: string): string =>
  text.replaceAll(/\b(?:mon|tue|wed)\b/g, (key) => DAY_NAMES[key]!);

function describeNoVote(n: NodeId, { tx, day: key, why, holder }: VotedNo) {
  const day = withDayNames(key);
  switch (why) {
    case "locked":
      return {
        eli5: `${n} says no, because it’s saving ${day} for another party.`,
        expert: `${n} votes no on T${tx} because T${holder} has locked ${day}.`,
      };
    case "sold-out":
      return {
        eli5: `${n} says no, because ${day} is sold out.`,
        expert: `${n} votes no on T${tx} and aborts because ${day} is sold out.`,
      };
    case "nothing-booked":
      return {
        eli5: `${n} says no, because there’s no party to cancel on ${day}.`,
        expert: `${n} votes no on T${tx} because there’s nothing to cancel on ${day}.`,
      };
    default:
      return {
        eli5: `${n} says, “Sorry, not this time.”`,
        expert: `${n} votes no on T${tx}. Until it votes yes, a participant can abort for any reason.`,
      };
  }
}

export const logEvents = {
  // ── The coordinator ─────────────────────────────────────────────────────────────────────────────────────────
  "transaction-begun": (n, { change, client, day, tx }: Begun) => ({
    eli5: `${client} wants to ${change === 1 ? "cancel" : "have"} a party on ${withDayNames(day)}. ${n} asks every shop, “Can you promise?”`,
    expert: `${n} logs the start of T${tx} and asks every participant to prepare.`,
    source: "BHG 1987 §7.4, step 1",
  }),
  "decided-commit": (n, { written, yes, tx }: Decided) => ({
    eli5: written
      ? `${n} has enough promises, writes “It’s on” in the notebook, and tells every shop.`
      : `${n} tells every shop, “It’s on,” but doesn’t write it down.`,
    expert: written
      ? `${n} has yes votes from ${listOf(yes)}. It logs the commit of T${tx}, which makes it final, and announces it.`
      : `${n} has yes votes from ${listOf(yes)} and announces the commit of T${tx} without logging it.`,
    source: "BHG 1987 §7.4, step 3",
    weight: "turn",
  }),
  "decided-abort": (n, { why, silent, tx, by }: Decided) =>
    why === "no-vote-in-time"
      ? {
          eli5: `${n} gets no answer from ${listOf(silent, "or")}, so the party is off.`,
          expert: `${n} times out waiting for ${listOf(silent)} to vote, so it aborts T${tx}.`,
          source: "BHG 1987 §7.4, timeout actions",
          weight: "turn",
        }
      : {
          eli5: `${by!} said no, so ${n} calls the party off.`,
          expert: `${n} aborts T${tx} because ${by!} voted no.`,
          source: "BHG 1987 §7.4, step 3",
          weight: "turn",
        },
  "transaction-ended": (n, { tx }: { readonly tx: Tx; readonly decision: Decision }) => ({
    eli5: `Every shop got the news, so ${n} is all done.`,
    expert: `${n} has every acknowledgment for T${tx} and logs its end.`,
    source: "Gray 1978",
    weight: "detail",
  }),
  "coordinator-recovered": (
    n,
    { aborted, known }: { readonly aborted: readonly Tx[]; readonly known: readonly Tx[] },
  ) =>
    aborted.length > 0
      ? {
          eli5: `${n} wakes up. The notebook doesn’t say “It’s on,” so the party is off.`,
          expert: `${n} finds no decision for ${transactions(aborted)} in its log, so it aborts. It resends any logged decisions.`,
          source: "BHG 1987 §7.4, recovery",
          weight: "turn",
        }
      : {
          eli5: `${n} wakes up, reads the notebook, and tells every shop again.`,
          expert: `${n} finds the decision for ${transactions(known)} in its log and resends it.`,
          source: "BHG 1987 §7.4, recovery",
          weight: "turn",
        },

  // ── A participant ───────────────────────────────────────────────────────────────────────────────────────────
  "voted-yes": (
    n,
    { written, tx, day }: { readonly tx: Tx; readonly day: string; readonly written: boolean },
  ) => ({
    eli5: written
      ? `${n} promises to save ${withDayNames(day)} and writes that down.`
      : `${n} promises to save ${withDayNames(day)} but doesn’t write that down.`,
    expert: written
      ? `${n} locks ${withDayNames(day)}, logs its vote, and votes yes on T${tx}. It can no longer decide alone.`
      : `${n} locks ${withDayNames(day)} and votes yes on T${tx} without logging the vote, so a crash would undo it.`,
    source: "BHG 1987 §7.4, step 2",
  }),
  "voted-no": (n, no: VotedNo) => ({
    ...describeNoVote(n, no),
    source: "BHG 1987 §7.4, step 2",
  }),
  committed: (n, { peer, from, tx, day }: Concluded) => ({
    eli5: `${n} hears “It’s on” from ${from} and does its part.`,
    expert: `${n} commits T${tx}${peer ? ` after hearing from ${from},` : ""} and unlocks ${withDayNames(day)}.`,
    source: "BHG 1987 §7.4, step 4",
  }),
  aborted: (n, { peer, from, tx, day }: Concluded) => ({
    eli5: `${n} hears “It’s off” from ${from} and stops saving ${withDayNames(day)}.`,
    expert: `${n} aborts T${tx}${peer ? ` after hearing from ${from},` : ""} and unlocks ${withDayNames(day)}.`,
    source: "BHG 1987 §7.4, step 4",
  }),
  blocked: (n, { asks, txs, days }: Blocked) => ({
    eli5: `${n} made a promise and hasn’t heard back. It asks ${listOf(asks)}, “Is the party on?”`,
    expert: `${n} is blocked on ${transactions(txs)}. It asks ${listOf(asks)} for the decision and keeps ${withDayNames(listOf(days))} locked.`,
    source: "BHG 1987 §7.4, termination protocol",
    weight: "turn",
  }),
  "aborted-when-asked": (n, { from, tx }: { readonly tx: Tx; readonly from: NodeId }) => ({
    eli5: `${n} tells ${from}, “I never promised, so the party is off.”`,
    expert: `${n} hasn’t voted on T${tx}, so it aborts and tells ${from}. No node can commit without its vote.`,
    source: "BHG 1987 §7.4, cooperative termination",
    weight: "turn",
  }),
  "heuristic-abort": (n, { txs }: Pick<Blocked, "txs">) => ({
    eli5: `${n} is tired of waiting and cancels, even though it promised.`,
    expert: `${n} makes a heuristic decision and aborts ${transactions(txs)} while prepared. Other nodes may have committed.`,
    source: "X/Open XA 1991; BHG 1987 §7.4",
    weight: "turn",
  }),
  "mixed-outcome": (n, { heard, tx }: { readonly tx: Tx; readonly heard: Decision }) => ({
    eli5:
      heard === "commit"
        ? `${n} hears that the party is on, but it already canceled!`
        : `${n} hears that the party is off, but it already did its part!`,
    expert: `${n} is told to ${heard} T${tx}, but it already ${heard === "commit" ? "aborted" : "committed"}. The protocol can’t repair this mixed outcome.`,
    source: "BHG 1987 §7.3, AC1",
    weight: "turn",
  }),
  "participant-recovered": (
    n,
    { undone, prepared }: { readonly prepared: readonly Tx[]; readonly undone: readonly Tx[] },
  ) =>
    undone.length > 0
      ? {
          eli5: `${n} wakes up and finds nothing about a promise, so it cancels.`,
          expert: `${n} finds no vote for ${transactions(undone)} in its log, so it rolls back the work.`,
          source: "BHG 1987 §7.4, recovery",
          weight: "turn",
        }
      : {
          eli5: `${n} wakes up and reads its note: “I promised.” It asks whether the party is on.`,
          expert: `${n} finds a yes vote for ${transactions(prepared)} in its log, but no decision. It restores the lock and asks.`,
          source: "BHG 1987 §7.4, recovery",
          weight: "turn",
        },
  "read-refused": (
    n,
    { client, day, tx }: { readonly client: NodeId; readonly day: string; readonly tx: Tx },
  ) => ({
    eli5: `${client} asks about ${withDayNames(day)}. ${n} says, “I can’t tell you yet.”`,
    expert: `${n} refuses a read of ${withDayNames(day)} because T${tx} has locked it.`,
    source: "BHG 1987 §7.4, blocking",
  }),
} satisfies LogEvents;

export const invariantInfo = {
  sameDecision: {
    id: "ac1",
    title: "Atomicity",
    eli5: "You get the whole party or none of it.",
    source: "BHG 1987 §7.3, AC1",
  },
  decisionStands: {
    id: "ac2",
    title: "A decision is final",
    eli5: "No one changes their mind, even after a nap.",
    source: "BHG 1987 §7.3, AC2",
  },
  commitNeedsAll: {
    id: "ac3",
    title: "A commit needs a yes from every participant",
    eli5: "The party is on only if every shop said yes.",
    source: "BHG 1987 §7.3, AC3",
  },
  noNeedlessAbort: {
    id: "ac4",
    title: "No abort without a reason",
    eli5: "If every shop says yes and nothing goes wrong, the party is on.",
    source: "BHG 1987 §7.3, AC4",
  },
  eventuallyDecides: {
    id: "ac5",
    title: "Every node eventually decides",
    eli5: "Once everyone is awake and the phones work, no one has to wait long.",
    source: "BHG 1987 §7.3, AC5",
  },
};

export const verdicts = {
  notAtomic: (committed: string, tx: number, aborted: string) => ({
    eli5: `${committed} says the party is on, but ${aborted} says it’s off.`,
    expert: `T${tx} was committed at ${committed} and aborted at ${aborted}, so it isn’t atomic.`,
  }),
  reversed: (process: string, tx: number, was: string, is: string) => ({
    eli5: `${process} forgot the plan and is now saying the opposite.`,
    expert: `${process} ${was} T${tx} and later ${is} it.`,
  }),
  vetoIgnored: (process: string, tx: number, voters: string) => ({
    eli5: `${process} says the party is on, but ${voters} never said yes.`,
    expert: `${process} committed T${tx} without a yes vote from ${voters}.`,
  }),
  needlessAbort: (tx: number) => ({
    eli5: "Every shop said yes and nothing was broken, but the party was called off anyway.",
    expert: `T${tx} was aborted even though every participant voted yes and nothing failed.`,
  }),
  undecided: (process: string, tx: number, since: Micros) => ({
    eli5: `${process} still doesn’t know if the party is on, even though everything is working.`,
    expert: `${process} hasn’t decided T${tx}, although there has been no fault since ${formatSeconds(since)}.`,
  }),
};

/** The help text for the coordinator's inspector rows. */
export const help = {
  log: "The decisions on disk. After a restart, the coordinator aborts any transaction that has none.",
  "last number": "The number of the newest transaction. Numbers are never reused.",
  "not logged": "Decisions that a crash would erase.",
  votes: "The yes votes for each undecided transaction.",
  acknowledged: "The participants that have logged the decision.",
  free: "The stock for each day, counting only committed transactions.",
  locks:
    "The transaction that holds each day’s lock. Locks are restored from the log after a crash.",
};

export const participantHelp = {
  ...help,
  log: "The votes and decisions on disk.",
  "not logged": "Votes that a crash would erase.",
};
