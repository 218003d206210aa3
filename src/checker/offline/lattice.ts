/**
 * What implies what, and which of all consistencies a history has.
 *
 * The implications hold for every finite history as the checkers define the questions; each is proved or tested there.
 * Two of the literature's do not: a history may be sequentially consistent and yet not converge in the end, since reads
 * may stay in the past for ever; and causal consistency (CC) lets a process see two concurrent writes in turns, so that
 * it implies neither PRAM nor monotonic reads (Bouajjani et al. 2017, figure 3).
 */
import { CHECKERS, type Checker } from "./check.ts";
import type { AnyModel } from "../models/model.ts";
import type { History } from "../operation.ts";
import type { Answer, Budget, Consistency, Verdict } from "../verdict.ts";

/** A consistency, for a picture. */
export interface LatticeNode {
  readonly consistency: Consistency;
  readonly title: string;
  /** What it promises, in one sentence: to a child, to an expert. */
  readonly eli5: string;
  readonly expert: string;
  readonly source: string;
  /** The row, from 0 for the strongest: whatever it implies stands in a later one. */
  readonly row: number;
  /** What it implies directly. */
  readonly implies: readonly Consistency[];
}

/** Of objects that processes read and change one operation at a time; the strongest first. */
export const OBJECT_LATTICE: readonly LatticeNode[] = [
  {
    consistency: "linearizable",
    title: "Linearizable",
    eli5: "Every read gets the newest answer, as if there were only one copy.",
    expert: "One order of all operations explains every answer and keeps real time.",
    source: "Herlihy & Wing 1990",
    row: 0,
    implies: ["sequential", "eventual"],
  },
  {
    consistency: "sequential",
    title: "Sequential",
    eli5: "Everybody sees the same story, though perhaps late.",
    expert: "One order of all operations explains every answer and keeps each process's own order.",
    source: "Lamport 1979",
    row: 1,
    implies: ["causal-memory", "causal-convergence"],
  },
  {
    consistency: "causal-memory",
    title: "Causal memory",
    eli5: "Everybody sees causes before effects, in a story of their own that never changes.",
    expert:
      "Each process has one order of all writes and its own reads that keeps causal order and explains its reads (CM).",
    source: "Ahamad, Neiger, Burns, Kohli & Hutto 1995",
    row: 2,
    implies: ["causal", "pram", "writes-follow-reads"],
  },
  {
    consistency: "causal-convergence",
    title: "Causal convergence",
    eli5: "Everybody sees causes before effects, and all agree on who wins when two collide.",
    expert:
      "One order of all writes, which keeps causal order, makes each read return the last one in its causal past (CCv).",
    source: "Bouajjani, Enea, Guerraoui & Hamza 2017",
    row: 2,
    implies: ["causal", "monotonic-reads"],
  },
  {
    consistency: "causal",
    title: "Causal",
    eli5: "Nobody sees an effect without its cause.",
    expert: "No read returns the initial value or a write that its causal past overwrites (CC).",
    source: "Bouajjani, Enea, Guerraoui & Hamza 2017",
    row: 3,
    implies: ["read-your-writes"],
  },
  {
    consistency: "pram",
    title: "PRAM",
    eli5: "What one person does, everybody sees in the order in which it was done.",
    expert:
      "Each process has one order of all writes and its own reads that keeps every process's own order and explains its reads; also FIFO consistency.",
    source: "Lipton & Sandberg 1988",
    row: 3,
    implies: ["read-your-writes", "monotonic-writes"],
  },
  {
    consistency: "writes-follow-reads",
    title: "Writes follow reads",
    eli5: "An answer is never seen before what it answers.",
    expert:
      "A write comes after what its process had read before, for every process that reads in order.",
    source: "Terry et al. 1994",
    row: 4,
    implies: ["monotonic-reads"],
  },
  {
    consistency: "monotonic-writes",
    title: "Monotonic writes",
    eli5: "What one person writes arrives in the order in which it was written.",
    expert: "Each process's writes come in its order, for every process that reads in order.",
    source: "Terry et al. 1994",
    row: 4,
    implies: ["monotonic-reads"],
  },
  {
    consistency: "read-your-writes",
    title: "Read your writes",
    eli5: "You find what you have written.",
    expert: "A read comes after the writes that its process has made before.",
    source: "Terry et al. 1994",
    row: 5,
    implies: [],
  },
  {
    consistency: "monotonic-reads",
    title: "Monotonic reads",
    eli5: "Nobody ever goes back to something older than they have seen.",
    expert: "A process's reads return values in an order in which none comes back once replaced.",
    source: "Terry et al. 1994",
    row: 5,
    implies: [],
  },
  {
    consistency: "eventual",
    title: "Eventual",
    eli5: "When nobody writes any more, all come to agree.",
    expert: "After the last write the last reads of all processes return the same written value.",
    source: "Terry et al. 1995; Vogels 2009",
    row: 5,
    implies: [],
  },
];

/** Of transactions; the strongest first. */
export const TRANSACTION_LATTICE: readonly LatticeNode[] = [
  {
    consistency: "strict-serializable",
    title: "Strict serializable",
    eli5: "As if one transaction were done after another, in the order in which they happened.",
    expert:
      "One serial order explains every read and keeps real time: no dependency cycle even with real-time edges.",
    source: "Papadimitriou 1979; Herlihy & Wing 1990",
    row: 0,
    implies: ["serializable", "strong-session-snapshot-isolation"],
  },
  {
    consistency: "serializable",
    title: "Serializable",
    eli5: "As if one transaction were done after another, in some order.",
    expert: "One serial order explains every read: no G0, G1 or G2.",
    source: "Papadimitriou 1979; Adya, Liskov & O'Neil 2000",
    row: 1,
    implies: ["repeatable-read", "snapshot-isolation"],
  },
  {
    consistency: "strong-session-snapshot-isolation",
    title: "Strong session SI",
    eli5: "Each transaction works on a picture of one moment, which shows all that its client did before.",
    expert:
      "Snapshot isolation in which each snapshot has the earlier transactions of its session.",
    source: "Daudjee & Salem 2006",
    row: 1,
    implies: ["snapshot-isolation"],
  },
  {
    consistency: "repeatable-read",
    title: "Repeatable read",
    eli5: "What a transaction has read does not change until it is done.",
    expert:
      "No G0, G1 or G2-item (PL-2.99); without predicate reads that is serializability. PostgreSQL's level of this name is snapshot isolation.",
    source: "Adya, Liskov & O'Neil 2000",
    row: 2,
    implies: ["read-committed"],
  },
  {
    consistency: "snapshot-isolation",
    title: "Snapshot isolation",
    eli5: "Each transaction works on a picture of one moment, and no two change the same thing at once.",
    expert:
      "Reads come from one snapshot and the first committer wins: no G0, G1, lost update, G-single or G-nonadjacent; write skew is allowed.",
    source: "Berenson et al. 1995; Cerone & Gotsman 2018",
    row: 2,
    implies: ["read-committed"],
  },
  {
    consistency: "read-committed",
    title: "Read committed",
    eli5: "Nobody sees work that is unfinished or was taken back.",
    expert: "No aborted read (G1a), no intermediate read (G1b), no cycle of ww and wr (G1c).",
    source: "Adya, Liskov & O'Neil 2000",
    row: 3,
    implies: ["read-uncommitted"],
  },
  {
    consistency: "read-uncommitted",
    title: "Read uncommitted",
    eli5: "Transactions do not write over each other in turns.",
    expert: "No cycle of ww (G0).",
    source: "Adya, Liskov & O'Neil 2000",
    row: 4,
    implies: [],
  },
];

const NODES = [...OBJECT_LATTICE, ...TRANSACTION_LATTICE];

export interface ModelStatus {
  readonly consistency: Consistency;
  readonly answer: Answer;
  /** Whether the answer follows from another's, so that nothing was judged. */
  readonly implied: boolean;
  /** What was judged; null for an implied answer. */
  readonly verdict: Verdict | null;
}

/**
 * Which of all consistencies that have a meaning for it the history satisfies, strong ones first. A yes implies all weaker
 * ones, a no all stronger ones, so that the cheap questions at both ends spare the costly ones.
 */
export function latticeOf(
  history: History,
  model: AnyModel,
  budget: Budget,
  checkers: readonly Checker[] = CHECKERS,
): readonly ModelStatus[] {
  const asked = NODES.flatMap(({ consistency }) => {
    const checker = checkers.find((candidate) => candidate.consistency === consistency);
    return checker && checker.applies(history, model) === null ? [checker] : [];
  });
  const standing = new Map<Consistency, ModelStatus>();
  const check = (checker: Checker): void => {
    const { consistency } = checker;
    if (standing.has(consistency)) return;
    const verdict = checker.check(history, model, budget);
    standing.set(consistency, { consistency, answer: verdict.answer, implied: false, verdict });
    const follow =
      verdict.answer === "yes" ? weakerThan : verdict.answer === "no" ? strongerThan : null;
    for (const other of follow?.(consistency) ?? [])
      if (!isDecided(standing.get(other)))
        standing.set(other, {
          consistency: other,
          answer: verdict.answer,
          implied: true,
          verdict: null,
        });
  };
  // From both ends: a history is mostly fine or badly broken, and the weak questions are the cheap ones.
  for (let [strong, weak] = [0, asked.length - 1]; strong <= weak;) {
    check(asked[strong++]!);
    if (strong <= weak) check(asked[weak--]!);
  }
  return asked.map(({ consistency }) => standing.get(consistency)!);
}

function isDecided(standing: ModelStatus | undefined): boolean {
  return standing !== undefined && standing.answer !== "unknown";
}

/** All that a consistency implies. */
export function weakerThan(consistency: Consistency): readonly Consistency[] {
  const all = new Set<Consistency>();
  const open = [consistency];
  for (let next = open.pop(); next; next = open.pop())
    for (const weaker of NODES.find((node) => node.consistency === next)?.implies ?? []) {
      if (all.has(weaker)) continue;
      all.add(weaker);
      open.push(weaker);
    }
  return [...all];
}

/** All that imply a consistency. */
export function strongerThan(consistency: Consistency): readonly Consistency[] {
  return NODES.map((node) => node.consistency).filter((candidate) =>
    weakerThan(candidate).includes(consistency),
  );
}
