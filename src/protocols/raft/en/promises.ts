/** What each promise is called, and what is said when it is broken. */
import type { Operation } from "../../../kernel/behavior.ts";
import { formatSeconds, type Micros } from "../../../kernel/time.ts";

export const invariantInfo = {
  electionSafety: {
    id: "election-safety",
    title: "Election Safety",
    eli5: "In each election at most one captain is chosen.",
    source: "Raft §5.2, Figure 3",
  },
  leaderHasQuorum: {
    id: "leader-has-quorum",
    title: "A leader leads a majority",
    eli5: "A captain whom most friends cannot answer does not stay captain.",
    source: "Ongaro 2014 §6.2",
  },
  healthyLeaderStays: {
    id: "healthy-leader-stays",
    title: "A healthy leader is not deposed",
    eli5: "While most friends hear their captain, nobody who was away can overthrow it.",
    source: "Ongaro 2014 §9.6",
  },
  storedIsCommitted: {
    id: "stored-is-committed",
    title: "A log that a majority stores is committed",
    eli5: "When most friends have the captain's whole notebook, every page in it is agreed.",
    source: "Raft §5.4.2, §8",
  },
  stateMachineSafety: {
    id: "state-machine-safety",
    title: "State Machine Safety",
    eli5: "What one friend has read out from page 5 of the notebook, nobody reads out differently.",
    source: "Raft §5.4.3, Figure 3",
  },
  leaderCompleteness: {
    id: "leader-completeness",
    title: "Leader Completeness",
    eli5: "Every new captain's notebook has all the pages that were agreed.",
    source: "Raft §5.4, Figure 3",
  },
  logMatching: {
    id: "log-matching",
    title: "Log Matching",
    eli5: "If two notebooks have the same page 5 from the same captain, all pages before it are the same too.",
    source: "Raft §5.3, Figure 3",
  },
  leaderAppendOnly: {
    id: "leader-append-only",
    title: "Leader Append-Only",
    eli5: "A captain only adds pages to its notebook; it never tears one out.",
    source: "Raft §5.3, Figure 3",
  },
  effectOnce: {
    id: "effect-once",
    title: "A repeated request takes effect once",
    eli5: "If you ask twice because you heard no answer, it is still done only once.",
    source: "Raft §8; Ongaro 2014 §6.3",
  },
};

export const verdicts = {
  twoLeaders: (first: string, id: string, term: number) => ({
    eli5: `${first} and ${id} were both chosen as captain number ${term}.`,
    expert: `${first} and ${id} were both elected leader in term ${term}.`,
  }),
  leaderWithoutQuorum: (id: string, since: Micros, currentTerm: number) => ({
    eli5: `${id} stays captain although most friends have not answered it since ${formatSeconds(since)}.`,
    expert: `${id} is still leader of term ${currentTerm}, though no majority has answered it since ${formatSeconds(since)}: nothing can be committed, and nobody else is elected where its heartbeats still arrive.`,
  }),
  leaderDeposed: (
    id: string,
    currentTerm: number,
    majority: string,
    leading: { id: string; currentTerm: number },
  ) => ({
    eli5: `${id} starts election ${currentTerm} although ${majority} all hear their captain ${leading.id}.`,
    expert: `${id} entered term ${currentTerm} and will depose ${leading.id}, which leads term ${leading.currentTerm} in unbroken touch with the majority ${majority}.`,
  }),
  leftUncommitted: (id: string, currentTerm: number, index: number, term: number) => ({
    eli5: `Most friends have page ${index} of captain ${id}'s notebook, but it is not agreed. It waits until somebody asks for something new.`,
    expert: `A majority stores all of ${id}'s log, but it cannot commit entry ${index} of term ${term}: it has no entry of its own term ${currentTerm}, until a client sends a new request.`,
  }),
  appliedDifferently: (
    node: string,
    index: number,
    first: { node: string; term: number },
    term: number,
  ) => ({
    eli5: `${node} read out something else from page ${index} than ${first.node} had before.`,
    expert: `${node} applied entry ${index} of term ${term}, where ${first.node} had applied entry ${index} of term ${first.term}: the state machines have parted.`,
  }),
  committedEntryMissing: (
    id: string,
    index: number,
    term: number,
    entry: { term: number; by: string; in: number },
    held: string,
  ) => ({
    eli5: `${id} became captain although page ${index}, which everybody had agreed on, is missing from its notebook.`,
    expert: `${id} leads term ${term} without entry ${index} of term ${entry.term}, which ${entry.by} committed in term ${entry.in}; there it holds ${held}.`,
  }),
  logsDiffer: (id: string, other: string, agreed: number, index: number, term: number) => ({
    eli5: `The notebooks of ${id} and ${other} have the same page ${agreed}, but different pages ${index} before it.`,
    expert: `${id} and ${other} both hold entry ${agreed} of term ${term}, yet their entries ${index} differ.`,
  }),
  entryRemoved: (after: { id: string; currentTerm: number }, index: number) => ({
    eli5: `Captain ${after.id} tore page ${index} out of its notebook.`,
    expert: `${after.id}, leading term ${after.currentTerm}, no longer holds its entry ${index}.`,
  }),
  doneTwice: (client: string, write: Operation, op: number, firstIndex: number, index: number) => ({
    eli5: `${client} asked once to write ${write.key} = ${String(write.value)}, and it was done twice.`,
    expert: `${client}'s request ${op} (${write.key} = ${String(write.value)}) took effect by entry ${firstIndex} and again by entry ${index}.`,
  }),
};
