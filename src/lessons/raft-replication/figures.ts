/**
 * The logs of Figures 7 and 8 of the Raft paper, as servers' disks. The entries write to a separate key, so they
 * don't affect the clients' reads.
 */
import { createLog, type Disk } from "#sdk";
import type { Entry } from "../../protocols/raft/messages.ts";

/** Returns the entry that a term's leader created at an index, which is the same on every server. */
function entry(term: number, index: number): Entry {
  return {
    term,
    command: {
      is: "operation",
      operation: { f: "write", key: "z", value: `${term}.${index}` },
      client: "nobody",
      op: 1_000 * term + index,
    },
  };
}

/** Returns a server's disk, whose log has one entry for each of these terms. */
function disk(currentTerm: number, votedFor: string | null, terms: readonly number[]): Disk {
  return { currentTerm, votedFor, log: createLog(terms.map((term, i) => entry(term, i + 1))) };
}

/**
 * Figure 7: the logs of the server that is about to win term 8 and of its followers (a) to (f). Server (d) won a
 * majority in term 7, so no other server can win that term.
 */
export const figure7: Readonly<Record<string, Disk>> = {
  n1: disk(7, "n5", [1, 1, 1, 4, 4, 5, 5, 6, 6, 6]),
  n2: disk(7, "n5", [1, 1, 1, 4, 4, 5, 5, 6, 6]),
  n3: disk(7, "n5", [1, 1, 1, 4]),
  n4: disk(6, null, [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]),
  n5: disk(7, "n5", [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7]),
  n6: disk(4, null, [1, 1, 1, 4, 4, 4, 4]),
  n7: disk(3, "n7", [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]),
};

/**
 * Figure 8, between (b) and (c). n1 led term 2 and replicated its entry 2 to n2. Then n5 won term 3 with the votes of
 * n3 and n4, and appended a different entry 2.
 */
export const figure8: Readonly<Record<string, Disk>> = {
  n1: disk(3, null, [1, 2]),
  n2: disk(3, null, [1, 2]),
  n3: disk(3, "n5", [1]),
  n4: disk(3, "n5", [1]),
  n5: disk(3, "n5", [1, 3]),
};
