/**
 * The servers' disks at the start of the 2015 bug (Ongaro, raft-dev, July 10, 2015). n1 led term 1, committed its no-op on
 * n1 to n4, and added n5. Only n5 received that change before every server crashed. No rule has been violated so far, and
 * any of the five servers can be elected next.
 */
import { createLog, votersOnly, type Disk } from "#sdk";
import type { Entry } from "../../protocols/raft/messages.ts";

/** The number of voters before the change. */
export const VOTERS_BEFORE = 4;

const opening: Entry = { term: 1, command: { is: "noop" } };

/** The entry has no request, because the administrator is no longer waiting for a response. */
const addition: Entry = {
  term: 1,
  command: {
    is: "configuration",
    configuration: votersOnly(["n1", "n2", "n3", "n4", "n5"]),
    request: null,
  },
};

const before: Disk = { currentTerm: 1, votedFor: "n1", log: createLog([opening]) };

export const partlyReplicatedDisks: Readonly<Record<string, Disk>> = {
  n1: { currentTerm: 1, votedFor: "n1", log: createLog([opening, addition]) },
  n2: before,
  n3: before,
  n4: before,
  // n5 wasn't a voter during the election.
  n5: { currentTerm: 1, votedFor: null, log: createLog([opening, addition]) },
};
