import type { Term } from "#sdk";

const TOPIC = "The log";

export const terms: readonly Term[] = [
  {
    id: "zab",
    term: "Zab",
    also: ["ZooKeeper Atomic Broadcast"],
    about: TOPIC,
    eli5: "Friends build the same tower, and never put a block on thin air.",
    expert:
      "The broadcast protocol of ZooKeeper. A leader goes through discovery and synchronisation, and then broadcasts state changes in primary order (Junqueira, Reed and Serafini 2011).",
    related: ["primary-order", "total-order-broadcast", "multi-paxos"],
  },
  {
    id: "zxid",
    term: "zxid",
    about: TOPIC,
    eli5: "The label on a block: which captain called it, and as which of that captain’s blocks.",
    expert:
      "The id of a transaction in Zab: its leader’s epoch and a counter within that epoch. ZooKeeper packs the two into 64 bits.",
    related: ["zab", "epoch"],
  },
  {
    id: "primary-order",
    term: "primary order",
    about: TOPIC,
    eli5: "A block stays only if all the blocks below it stay.",
    expert:
      "Local: a server that delivers a change has delivered all earlier changes of that leader. Global: changes of an earlier leader are never delivered after those of a later one.",
    related: ["primary-integrity", "primary-backup"],
  },
  {
    id: "primary-integrity",
    term: "primary integrity",
    about: TOPIC,
    eli5: "A new captain knows all the glued blocks before calling a new one.",
    expert:
      "Before a leader broadcasts, it has delivered every change of earlier epochs that any server ever delivers. So it computes its changes from the right state.",
    related: ["zab"],
  },
];
