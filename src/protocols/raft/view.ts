/** How Raft's servers and their messages show. */
import { describeOperation, printValue } from "../../kernel/operation.ts";
import { tellTime } from "../../kernel/time.ts";
import type { Badge, Cell, Field, LegendEntry } from "../../sdk/view/view.ts";
import { isJoint, isVoter, type Configuration } from "../../structures/configuration.ts";
import { EMPTY_LOG, lastIndex, lastTerm, type Log } from "../../structures/log.ts";
import { majority } from "../../structures/quorum.ts";
import { plural } from "../../text/plural.ts";
import { inMemory, legendOf, messageView, onDisk, presenterOf } from "../look.ts";
import type { MessageLooks, ModeLook, NodeLook, Rows } from "../look.ts";
import { help } from "./en/help.ts";
import type { Command, RaftMessage } from "./messages.ts";
import { notes } from "./en/notes.ts";
import { leaseEnd } from "./reads.ts";
import { numbersRounds, type RaftContext, type RaftDisk } from "./state.ts";

const modes = {
  leader: { role: "leader", tone: "leader", shape: "hexagon", crown: true, means: "leader" },
  follower: { role: "follower", tone: "follower", shape: "circle", means: "follower" },
  candidate: {
    role: "candidate",
    tone: "candidate",
    shape: "dashed",
    ring: "electionTimeout",
    means: "candidate",
  },
  preCandidate: { role: "asking", tone: "candidate", shape: "dashed", ring: "electionTimeout" },
} satisfies Record<string, ModeLook>;

/** A follower without a vote: one that waits to be added, or has been removed. */
const SPARE = { role: "no vote", tone: "plain", shape: "rounded" } as const;

const reply = { glyph: "circle", tone: "follower" } as const;

const messages: MessageLooks<RaftMessage> = {
  RequestVote: {
    glyph: "triangle",
    tone: "candidate",
    label: ({ term }) => `RequestVote ${term}`,
    means: "RequestVote",
  },
  PreVote: {
    glyph: "ring",
    tone: "candidate",
    label: ({ term }) => `PreVote ${term}`,
    means: "PreVote",
  },
  AppendEntries: {
    glyph: "square",
    tone: "leader",
    label: ({ entries }) =>
      entries.length === 0 ? "heartbeat" : `AppendEntries +${entries.length}`,
    means: "AppendEntries",
  },
  InstallSnapshot: {
    glyph: "star",
    tone: "leader",
    label: ({ snapshot }) => `snapshot to ${snapshot.lastIncludedIndex}`,
    means: "InstallSnapshot",
  },
  RequestVoteReply: {
    ...reply,
    label: ({ term }) => `vote for term ${term}`,
    means: "reply",
    varies: ({ voteGranted }) => (voteGranted ? {} : { glyph: "cross", label: "no vote" }),
  },
  PreVoteReply: {
    ...reply,
    label: "would vote",
    varies: ({ voteGranted }) => (voteGranted ? {} : { glyph: "cross", label: "would not vote" }),
  },
  AppendEntriesReply: {
    ...reply,
    label: "ok",
    varies: ({ success }) => (success ? {} : { glyph: "cross", label: "no" }),
  },
  InstallSnapshotReply: { ...reply, label: ({ index }) => `has ${index}` },
};

export const viewMessage = messageView(messages);

export const raftLegend: readonly LegendEntry[] = [
  ...legendOf([modes], messages),
  { label: "client", tone: "client", glyph: "diamond" },
];

const look: NodeLook<RaftContext, RaftDisk> = {
  modes,
  notes,
  help,
  message: viewMessage,
  view(server, mode) {
    const caption = captionOf(server, mode);
    const spare = !isVoter(server.members.configuration, server.id);
    return {
      ...(mode === "follower" && (spare ? SPARE : { ring: "electionTimeout" })),
      badge: termBadge(server.currentTerm),
      ...(caption === null ? {} : { caption }),
      cells: cellsOf(server.log, server.commitIndex),
    };
  },
  fields: (server, mode) => [...durableFields(server), ...memoryFields(server, mode)],
  down({ currentTerm = 0, votedFor = null, log = EMPTY_LOG, snapshot = null }) {
    return {
      badge: termBadge(currentTerm),
      cells: cellsOf(log, snapshot?.lastIncludedIndex ?? 0),
      fields: durableFields({ currentTerm, votedFor, log, snapshot }),
    };
  },
};

export const serverPresenter = presenterOf(look);

/** Also says what a server has carried out: what it would answer by itself. */
export const storePresenter = presenterOf<RaftContext, RaftDisk>({
  ...look,
  view(server, mode) {
    const view = look.view(server, mode);
    const store = describeStore(server.machine.store);
    return { ...view, caption: view.caption ? `${store} · ${view.caption}` : store };
  },
});

/** What a server is busy with, in a few words; null when nothing is worth a line. */
function captionOf(server: RaftContext, mode: string): string | null {
  const { configuration, index } = server.members;
  const { voters, outgoing } = configuration;
  if (mode === "candidate" || mode === "preCandidate") {
    const { length } = server.granted;
    const count =
      mode === "candidate"
        ? plural(length, "{n} vote", "{n} votes")
        : plural(length, "{n} promise", "{n} promises");
    return `${count}, needs ${isJoint(configuration) ? "two majorities" : majority(voters.length)}`;
  }
  // Until a leader is known, everybody wants to know who got the vote.
  if (mode === "follower" && server.leader === null && server.votedFor !== null)
    return isVoter(configuration, server.id) || server.votedFor !== server.id
      ? `voted for ${server.votedFor}`
      : null;
  if (mode !== "leader") return null;
  if (server.catchingUp) return `${server.catchingUp.servers.join(" ")} catching up`;
  if (isJoint(configuration)) return `${outgoing.join(" ")} → ${voters.join(" ")}`;
  if (index > server.commitIndex) return `members to be ${voters.join(" ")}`;
  return server.reads.length > 0
    ? plural(server.reads.length, "{n} read waits", "{n} reads wait")
    : null;
}

function describeMembers({ voters, outgoing, learners }: Configuration): string {
  const all =
    (outgoing.length === 0 ? voters.join(" ") : `${outgoing.join(" ")} and ${voters.join(" ")}`) ||
    "unknown";
  return learners.length === 0 ? all : `${all}, learning: ${learners.join(" ")}`;
}

function durableFields({ currentTerm, votedFor, log, snapshot }: RaftDisk): Field[] {
  const end = `to entry ${lastIndex(log)} of term ${lastTerm(log)}, ${log.entries.length} kept`;
  return onDisk({
    currentTerm,
    votedFor: votedFor ?? "nobody",
    log: lastIndex(log) === 0 ? "empty" : end,
    snapshot: snapshot && `to entry ${snapshot.lastIncludedIndex}`,
  });
}

function memoryFields(server: RaftContext, mode: string): Field[] {
  const { leader, commitIndex, lastHeard, machine, members, granted } = server;
  const sessions = Object.entries(machine.sessions).map(([client, { op }]) => `${client}:${op}`);
  return inMemory(
    {
      leader: leader ?? "none known",
      commitIndex,
      "last heard": lastHeard === null ? "never" : tellTime(lastHeard),
      store: describeStore(machine.store),
      sessions: sessions.join("  ") || "none",
    },
    [
      "members",
      describeMembers(members.configuration),
      members.index > commitIndex
        ? `Entry ${members.index} of its log says so; it is not committed yet.`
        : "Who votes, as its log says.",
    ],
    { granted: /candidate/i.test(mode) ? granted.join(" ") || "nobody" : null },
    mode === "leader" ? leaderRows(server) : {},
  );
}

function leaderRows(server: RaftContext): Rows {
  const list = (record: Readonly<Record<string, number>>) =>
    Object.entries(record)
      .map(([peer, index]) => `${peer}:${index}`)
      .join("  ");
  const numbered = numbersRounds(server);
  const lease = leaseEnd(server);
  return {
    nextIndex: list(server.nextIndex),
    matchIndex: list(server.matchIndex),
    "heard from": server.heard.join(" ") || "nobody",
    round: numbered ? server.round : null,
    "reads waiting": numbered ? server.reads.length : null,
    "lease until": lease === null ? null : tellTime(lease),
  };
}

function termBadge(term: number): Badge {
  return { text: String(term), epoch: term, title: `term ${term}` };
}

/** How many entries are shown. */
const SHOWN = 24;

/** Most steps leave a log and its commit index as they were. */
const shownOf = new WeakMap<Log<Command>, { commitIndex: number; cells: readonly Cell[] }>();

/** The log's last entries, by term; in front of them what a snapshot stands for. */
function cellsOf(log: Log<Command>, commitIndex: number): readonly Cell[] {
  const known = shownOf.get(log);
  if (known?.commitIndex === commitIndex) return known.cells;
  const cells = makeCells(log, commitIndex);
  shownOf.set(log, { commitIndex, cells });
  return cells;
}

function makeCells(log: Log<Command>, commitIndex: number): Cell[] {
  const first = Math.max(0, log.entries.length - SHOWN);
  const cells = log.entries.slice(first).map((entry, i): Cell => {
    const index = log.baseIndex + first + i + 1;
    const settled = index <= commitIndex;
    const value = valueIn(entry.command);
    return {
      text: entry.command.is === "configuration" ? "C" : String(entry.term),
      ...(value === null ? {} : { value }),
      column: String(index),
      epoch: entry.term,
      settled,
      title: `entry ${index}, term ${entry.term}: ${describeCommand(entry.command)}${settled ? ", committed" : ""}`,
    };
  });
  if (log.baseIndex === 0 || first > 0) return cells;
  const compacted: Cell = {
    text: "S",
    column: String(log.baseIndex),
    epoch: log.baseTerm,
    settled: true,
    title: `entries 1 to ${log.baseIndex}, replaced by a snapshot`,
  };
  return [compacted, ...cells];
}

/** What an entry writes. */
function valueIn(command: Command): string | null {
  if (command.is !== "operation" || command.operation.f !== "write") return null;
  return printValue(command.operation.value);
}

function describeCommand(command: Command): string {
  switch (command.is) {
    case "noop":
      return "empty, opens the term";
    case "operation":
      return describeOperation(command.operation);
    case "configuration":
      return `members ${describeMembers(command.configuration)}`;
    case "answer":
      return `answer to ${command.client}: ${command.refusal === undefined ? "nothing to change" : "refused"}`;
  }
}

function describeStore(store: Readonly<Record<string, unknown>>): string {
  const pairs = Object.entries(store).map(([key, value]) => `${key} = ${String(value)}`);
  return pairs.length === 0 ? "empty" : pairs.join(", ");
}
