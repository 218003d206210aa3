/** The words of transactions side by side. */
import type { Term } from "#sdk";

const TOPIC = "Transactions";

export const terms: readonly Term[] = [
  {
    id: "isolation-level",
    term: "isolation level",
    also: ["isolation levels"],
    about: TOPIC,
    eli5: "How much you may see of what others have only half done.",
    expert:
      "Which anomalies a store rules out among transactions that run at the same time: read uncommitted, read committed, snapshot isolation, serializable (Berenson and others 1995).",
    related: ["transaction", "snapshot-isolation", "serializable"],
  },
  {
    id: "snapshot-isolation",
    term: "snapshot isolation",
    about: TOPIC,
    eli5: "You look at a photo of the list, taken when you began.",
    expert:
      "A transaction reads what had been committed when it began. It commits only if nobody else has committed a write to the same data since (Berenson and others 1995).",
    related: ["isolation-level", "write-skew", "lost-update"],
  },
  {
    id: "write-skew",
    term: "write skew",
    about: TOPIC,
    eli5: "Each leaves because the other one stays.",
    expert:
      "Two transactions read the same data, and each then changes another part of them. Each keeps a rule by itself, both together break it. Snapshot isolation allows it.",
    related: ["snapshot-isolation", "serializable"],
  },
  {
    id: "serializable",
    term: "serializable",
    also: ["serializability"],
    about: TOPIC,
    eli5: "It comes out as if everybody had waited for their turn.",
    expert:
      "The result of the transactions is that of some serial order of them. The order need not be that of real time: strict serializability asks for that, too.",
    related: ["isolation-level", "linearizability"],
  },
];
