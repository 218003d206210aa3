/** The text that this protocol shows to learners. */
import {
  formatSeconds,
  type LogEvents,
  type LogText,
  type Micros,
  type Narration,
  type NodeId,
  type Operation,
  type Parameter,
} from "#sdk";
import type { VoteRejection } from "./elections.ts";
import type { ChangeRejection, LogEnd, Request } from "./messages.ts";

// Each note of a Raft server as a sentence: to a child (captains and egg timers), and to an expert with the paper's section.

interface InTerm {
  readonly term: number;
}
interface At {
  readonly index: number;
}
interface OfLeader {
  readonly leader: NodeId;
}
interface OfClient {
  readonly client: NodeId;
}
interface OfFollower extends At {
  readonly follower: NodeId;
}
interface Newer extends InTerm {
  readonly ownTerm: number;
}
interface Candidacy extends InTerm {
  readonly candidate: NodeId;
}
interface Refused extends Candidacy, Newer {
  readonly reason: VoteRejection;
  readonly votedFor: NodeId | null;
  readonly leader: NodeId | null;
  readonly ownLast: LogEnd;
  readonly theirLast: LogEnd;
}
interface Votes extends InTerm {
  readonly votes: readonly NodeId[];
  readonly refused: readonly NodeId[];
}
interface Members {
  readonly voters: readonly NodeId[];
  readonly old: readonly NodeId[];
  readonly joint: boolean;
}
interface ChangeRequested extends OfClient {
  readonly what: string;
  readonly servers: readonly NodeId[];
}
interface ChangeRefused extends OfClient {
  readonly reason: ChangeRejection;
  readonly servers?: readonly NodeId[];
}

/** A reason at both levels. */
type Reason = Required<Pick<Narration, "eli5" | "expert" | "source">>;

/** What refused a vote. */
const VOTE_REJECTIONS: Readonly<Record<VoteRejection, (node: NodeId, data: Refused) => Reason>> = {
  "stale-term": (n, { candidate, term, ownTerm }) => ({
    eli5: `${candidate} is running in an election that is already over.`,
    expert: `term ${term} is older than ${n}'s term ${ownTerm}.`,
    source: "Raft §5.1",
  }),
  "already-voted": (n, { votedFor, term }) => ({
    eli5: `${n} has given its one vote to ${votedFor} already.`,
    expert: `${n} voted for ${votedFor} in term ${term}; a server votes once a term, so that two majorities cannot form.`,
    source: "Raft §5.2",
  }),
  "log-behind": (n, { candidate, theirLast, ownLast }) => ({
    eli5: `${candidate}'s notebook misses pages that ${n} has. A captain must know everything that was agreed.`,
    expert: `${candidate}'s log ends at entry ${theirLast.lastLogIndex} of term ${theirLast.lastLogTerm}, ${n}'s at entry ${ownLast.lastLogIndex} of term ${ownLast.lastLogTerm}. A candidate must be at least as up to date as its voters.`,
    source: "Raft §5.4.1",
  }),
  "leader-alive": (n, { leader }) => ({
    eli5: `${n} has just heard the captain, so there is nothing to vote about.`,
    expert: `${n} heard from ${leader === n ? "itself, the leader," : (leader ?? "a leader")} less than an election timeout ago. PreVote keeps a server that was away from deposing a healthy leader.`,
    source: "Ongaro 2014 §9.6",
  }),
};

function describeRejection(node: NodeId, data: Refused, label: string, lead: string): LogText {
  const { eli5, expert, source } = VOTE_REJECTIONS[data.reason](node, data);
  return {
    label,
    eli5: `${lead} ${eli5}`,
    expert: `${lead} ${expert}`,
    source,
  };
}

/** Why a leader does not change the members. */
const CHANGE_REJECTIONS: Readonly<Record<ChangeRejection, Reason>> = {
  "change-under-way": {
    eli5: "the change before is not agreed yet, and two at once could make two crews.",
    expert:
      "the latest configuration in its log is not committed. Two changes under way could leave majorities that share no server.",
    source: "Ongaro 2014 §4.1",
  },
  "no-own-commit": {
    eli5: "it is a new captain and first must see that a page of its own is agreed.",
    expert:
      "it has not committed an entry of its own term, so an older leader's change may still be about.",
    source: "Ongaro, raft-dev, July 2015",
  },
  "not-one-server": {
    eli5: "only one friend may join or leave at a time.",
    expert:
      "without joint consensus the configurations may differ by one server only, so that their majorities overlap.",
    source: "Ongaro 2014 §4.1",
  },
  "unknown-server": {
    eli5: "nobody of that name is here.",
    expert: "it names no server that exists.",
    source: "Ongaro 2014 §4.1",
  },
  "nobody-left": {
    eli5: "nobody would be left.",
    expert: "no voter would be left.",
    source: "Ongaro 2014 §4.1",
  },
  "catch-up-failed": {
    eli5: "the newcomer did not manage to copy the notebook.",
    expert: "the new server did not catch up within four election timeouts.",
    source: "Ongaro 2014 §4.2.1",
  },
};

const list = (nodes: readonly NodeId[]) => nodes.join(", ");

export const logEvents = {
  "pre-vote-started": (n, { term }: InTerm) => ({
    label: "pre vote started",
    eli5: `${n}'s timer rang: it heard no captain. Before it makes a fuss it asks around: “Would you vote for me?”`,
    expert: `${n}'s election timeout elapsed; it polls for term ${term} without entering it.`,
    source: "Ongaro 2014 §9.6",
  }),
  "pre-vote-granted": (n, { candidate, term }: Candidacy) => ({
    label: "pre vote granted",
    eli5: `${n} would vote for ${candidate}: it has not heard a captain either.`,
    expert: `${n} granted ${candidate} a pre-vote for term ${term}.`,
    source: "Ongaro 2014 §9.6",
    weight: "detail",
  }),
  "pre-vote-refused": (n, a: Refused) =>
    describeRejection(n, a, "pre vote refused", `${n} would not vote for ${a.candidate}:`),
  "election-started": (n, { term }: InTerm) => ({
    label: "election started",
    eli5: `${n} wants to be captain number ${term}. It votes for itself and asks everybody else.`,
    expert: `${n} began an election: term ${term}, its own vote, RequestVote to all.`,
    source: "Raft §5.2",
  }),
  "vote-granted": (n, { candidate, term }: Candidacy) => ({
    label: "vote granted",
    eli5: `${n} gives its one vote of election ${term} to ${candidate}.`,
    expert: `${n} voted for ${candidate} in term ${term}, after writing the vote to disk.`,
    source: "Raft §5.2",
  }),
  "vote-refused": (n, a: Refused) =>
    describeRejection(n, a, "vote refused", `${n} refused ${a.candidate} its vote:`),
  "split-vote": (n, { term, votes }: Votes) => ({
    label: "split vote",
    eli5: `Nobody got enough votes in election ${term}. ${n}'s timer rang again, so it tries once more.`,
    expert: `${n} gathered only ${votes.length} votes in term ${term} before its timeout; randomised timeouts make another split unlikely.`,
    source: "Raft §5.2",
    weight: "turn",
  }),
  "election-lost": (n, { term, refused }: Votes) => ({
    label: "election lost",
    eli5: `${n} cannot win election ${term} any more: too many said no. It waits for the next.`,
    expert: `${n} stands down in term ${term}: refused by ${list(refused)}, it can no longer reach a majority.`,
    source: "Raft §5.2",
    weight: "turn",
  }),
  "election-won": (
    n,
    { term, votes, empty = true }: Pick<Votes, "term" | "votes"> & { readonly empty?: boolean },
  ) => ({
    label: "election won",
    eli5: `${n} is captain number ${term}: ${votes.length} friends said yes, and that is more than half.`,
    expert: `${n} won term ${term} with the votes of ${list(votes)}${empty ? ", opens it with an empty entry" : ""} and announces itself.`,
    source: "Raft §5.2, §8",
    weight: "turn",
  }),
  "leader-recognised": (n, { leader, term }: OfLeader & InTerm) => ({
    label: "leader recognised",
    eli5: `${n} hears the captain ${leader} and turns its timer back.`,
    expert: `${n} recognised ${leader} as the leader of term ${term}.`,
    source: "Raft §5.2",
    weight: "detail",
  }),
  "stale-leader": (n, { leader, term, ownTerm }: OfLeader & Newer) => ({
    label: "stale leader",
    eli5: `${leader} still thinks it is captain, but ${n} knows of a newer election and says so.`,
    expert: `${n} rejected AppendEntries of ${leader}'s old term ${term}; its own is ${ownTerm}.`,
    source: "Raft §5.1",
  }),
  "stepped-down": (n, { from, term, ownTerm }: Newer & { readonly from: NodeId }) => ({
    label: "stepped down",
    eli5: `${n} heard of election ${term}, newer than its own, and stands back.`,
    expert: `${n} saw term ${term} from ${from}, higher than its ${ownTerm}, and became a follower.`,
    source: "Raft §5.1",
    weight: "turn",
  }),
  "lost-quorum": (n, { term, heard }: InTerm & { readonly heard: readonly NodeId[] }) => ({
    label: "lost quorum",
    eli5: `${n} is captain, but too few friends answer. It steps down rather than lead nobody.`,
    expert: `${n} heard only from ${list(heard) || "nobody"} within an election timeout: less than a majority with itself, so it gave up term ${term}.`,
    source: "Ongaro 2014 §6.2",
    weight: "turn",
  }),
  "log-repair": (n, { follower, next }: OfFollower & { readonly next: number }) => ({
    label: "log repair",
    eli5: `${follower}'s notebook differs from the captain's. ${n} looks further back for the last page they share.`,
    expert: `${follower} rejected the consistency check; ${n} tries again from entry ${next}.`,
    source: "Raft §5.3",
  }),
  "entry-committed": (
    n,
    { from, index, term }: InTerm & { readonly from: number; readonly index: number },
  ) => ({
    label: "entry committed",
    eli5:
      from === index
        ? `More than half of the notebooks have page ${index} now: it is agreed, and ${n} may read it out.`
        : `More than half of the notebooks have pages ${from} to ${index} now: they are agreed, and ${n} may read them out.`,
    expert: `${n}, leading term ${term}, found ${from === index ? `entry ${index}` : `entries ${from} to ${index}`} on a majority: committed, with all before.`,
    source: "Raft §5.3, §5.4.2",
    weight: "detail",
  }),
  "snapshot-taken": (n, { index, term }: InTerm & At) => ({
    label: "snapshot taken",
    eli5: `${n}'s notebook has grown thick. It writes the result of pages 1 to ${index} on one sheet and tears old pages out.`,
    expert: `${n} took a snapshot of its state machine up to entry ${index} of term ${term} and discarded older entries.`,
    source: "Raft §7",
  }),
  "snapshot-sent": (n, { follower, index }: OfFollower) => ({
    label: "snapshot sent",
    eli5: `${follower} needs pages that ${n} has torn out. ${n} sends it the sheet with their result.`,
    expert: `${follower} is behind ${n}'s first entry: ${n} sends its snapshot up to entry ${index} instead.`,
    source: "Raft §7, InstallSnapshot RPC",
  }),
  "snapshot-installed": (n, { leader, index }: OfLeader & At) => ({
    label: "snapshot installed",
    eli5: `${n} takes over ${leader}'s sheet, in place of pages 1 to ${index}.`,
    expert: `${n} installed ${leader}'s snapshot: its state machine stands at entry ${index}.`,
    source: "Raft §7, Figure 13",
  }),
  "duplicate-recognised": (n, { client, op }: Request) => ({
    label: "duplicate recognised",
    eli5: `${client} has asked for this before. ${n} gives the same answer as then and does nothing more.`,
    expert: `${n} found request ${op} in ${client}'s session: it answers as before and changes nothing.`,
    source: "Raft §8; Ongaro 2014 §6.3",
  }),
  "read-queued": (n, { client, index, round }: OfClient & At & { readonly round: number }) => ({
    label: "read queued",
    eli5: `${client} wants to know something. Before it answers, ${n} asks around whether it is still captain.`,
    expert: `${n} notes commit index ${index} for ${client}'s read and begins heartbeat round ${round} to confirm that it still leads.`,
    source: "Ongaro 2014 §6.4",
    weight: "detail",
  }),
  "read-confirmed": (n, { clients, index }: At & { readonly clients: readonly NodeId[] }) => ({
    label: "read confirmed",
    eli5: `More than half say that ${n} is still captain. So what its notebook says is the newest, and it answers ${list(clients)}.`,
    expert: `A majority answered the round: ${n} still led when it began, so that its state at entry ${index} or later answers ${list(clients)}.`,
    source: "Ongaro 2014 §6.4",
  }),
  "read-unconfirmed": (n, { client }: OfClient) => ({
    label: "read unconfirmed",
    eli5: `${n} believes that it is captain and answers ${client} without asking anybody.`,
    expert: `${n} answered ${client} from its own state without confirming that it still leads: it may have been deposed unawares.`,
    source: "Raft §8",
  }),
  "lease-read": (n, { client, left }: OfClient & { readonly left: Micros }) => ({
    label: "lease read",
    eli5: `${n} heard from more than half a moment ago, and they promised to choose nobody else for a while. So it answers ${client} at once.`,
    expert: `${n} answered ${client} from its state: by its own clock its lease lasts ${formatSeconds(left)} longer.`,
    source: "Ongaro 2014 §6.4.1",
  }),
  "follower-read": (n, { client, index }: OfClient & At) => ({
    label: "follower read",
    eli5: `${n} tells ${client} what its own notebook says, be it old or new.`,
    expert: `${n} answered ${client} from its state at entry ${index}, which may be behind.`,
    source: "Ongaro 2014 §6.4",
  }),
  "change-requested": (n, { client, what, servers }: ChangeRequested) => ({
    label: "change requested",
    eli5:
      servers.length > 0
        ? `${client} asks to change who belongs to the crew: ${what}. First ${list(servers)} must copy the notebook.`
        : `${client} asks to change who belongs to the crew: ${what}.`,
    expert:
      servers.length > 0
        ? `${client} asked ${n} for ${what}. Without a vote at first, to catch up: ${list(servers)}.`
        : `${client} asked ${n} for ${what}.`,
    source: "Ongaro 2014 §4.2.1",
    weight: "turn",
  }),
  "change-appended": (n, { voters, old, joint }: Members) => ({
    label: "change appended",
    eli5: joint
      ? `${n} writes both crews down, the old and the new. Until that is agreed, each of them must say yes by more than half.`
      : `${n} writes the new crew down: ${list(voters)}. From now on it counts by that.`,
    expert: joint
      ? `${n} appended the joint configuration of ${list(old)} and ${list(voters)}: elections and commitment need a majority of each.`
      : `${n} appended the configuration ${list(voters)}; a server uses the latest in its log, committed or not.`,
    source: "Raft §6; Ongaro 2014 §4.1",
    weight: "turn",
  }),
  "joint-left": (n, { voters }: Pick<Members, "voters">) => ({
    label: "joint left",
    eli5: `Both crews have agreed. ${n} writes down that only the new one counts: ${list(voters)}.`,
    expert: `The joint configuration is committed; ${n} appended the new one alone, ${list(voters)}.`,
    source: "Raft §6, Figure 11",
    weight: "turn",
  }),
  "change-committed": (n, { voters, old, joint }: Members) => ({
    label: "change committed",
    eli5: joint
      ? "More than half of either crew have it in writing: the change has begun."
      : `More than half of the new crew have it in writing: ${list(voters)} it is.`,
    expert: joint
      ? `${n} committed the joint configuration of ${list(old)} and ${list(voters)}.`
      : `${n} committed the configuration ${list(voters)}; the next change may begin.`,
    source: "Raft §6; Ongaro 2014 §4.1",
  }),
  "change-refused": (n, { client, reason }: ChangeRefused) => {
    const why = CHANGE_REJECTIONS[reason];
    return {
      label: "change refused",
      eli5: `${n} does not change the crew: ${why.eli5}`,
      expert: `${n} refused ${client}'s change: ${why.expert}`,
      source: why.source,
    };
  },
  "removed-steps-down": (n, { voters, term }: InTerm & Pick<Members, "voters">) => ({
    label: "removed steps down",
    eli5: `${n} is no longer one of the crew, so it is not captain either. ${list(voters)} choose another.`,
    expert: `${n} is not in the committed configuration ${list(voters)} and gives up term ${term}.`,
    source: "Raft §6; Ongaro 2014 §4.2.2",
    weight: "turn",
  }),
  redirected: (n, { client, leader }: OfClient & { readonly leader: NodeId | null }) => ({
    label: "redirected",
    eli5: leader
      ? `${n} is not the captain and sends ${client} to ${leader}.`
      : `${n} is not the captain and knows of none.`,
    expert: leader
      ? `${n} rejected ${client}'s request: only the leader appends, and it believes that is ${leader}.`
      : `${n} rejected ${client}'s request: only the leader appends; it knows no leader.`,
    source: "Raft §8",
    weight: "detail",
  }),
} satisfies LogEvents;

// What each promise is called, and what is said when it is broken.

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

/** What the inspector’s rows are for, by their names. */
export const help = {
  currentTerm: "The latest term it has seen.",
  votedFor: "Who got its vote in this term.",
  log: "All entries, committed or not, that no snapshot has replaced.",
  snapshot: "The state machine as of that entry, in place of the entries.",
  leader: "Whom it believes to lead this term.",
  commitIndex: "Up to here a majority holds the log.",
  "last heard": "When the leader was last heard, by its own clock.",
  store: "What the committed entries amount to.",
  sessions: "Each client's last request that was done; what is asked again is not done again.",
  granted: "Who has said yes.",
  nextIndex: "The next entry to send to each follower.",
  matchIndex: "How far each follower's log is known to agree.",
  "heard from": "Followers that answered since the last quorum check.",
  round: "Its heartbeats are numbered, so that it knows which of them a majority has answered.",
  "reads waiting": "Reads that wait for a majority to confirm that it still leads.",
  "lease until": "Until then, by its own clock, it answers reads at once.",
};

// What the knobs of elections are for.

export const electionTimeout: Omit<Parameter, "values"> = {
  id: "election-timeout",
  label: "Election timeout",
  help: "How long a follower waits for its leader. Short finds a crash sooner, but too short deposes leaders that are well.",
  atStart: true,
  excludeFromSearch: true,
};

export const randomTimeouts: Parameter = {
  id: "random-timeouts",
  label: "Random timeouts",
  help: "Off: every election timeout is the shortest one. Servers that begin to wait together split the vote again and again.",
  excludeFromSearch: true,
  values: [
    { value: "on", label: "On" },
    { value: "off", label: "Off" },
  ],
};
