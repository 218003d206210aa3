/** Checks Raft against the tables in etcd's `raft_paper_test.go` and `raft_test.go` (etcd-io/raft, Apache-2.0). */
import { describe, expect, test } from "vitest";
import type { Snapshot } from "../../src/sdk/protocol/machine.ts";
import { type Boot, type Disk, type Effect } from "../../src/sim/behavior.ts";
import { Run } from "../../src/sim/run.ts";
import type { LessonScenario } from "../../src/sdk/lesson-scenario.ts";
import { parseScript } from "../../src/sim/script.ts";
import { bareLesson } from "../../src/sdk/testing/bare-lesson.ts";
import { SECOND } from "../../src/sim/time.ts";
import {
  appendAfter,
  compactTo,
  conflictHint,
  lastIndex,
  lastTerm,
  matches,
  probeAfterHint,
  termAt,
  type Log,
} from "../../src/sdk/structures/log.ts";
import { raftClient, type RaftClientConfig } from "../../src/protocols/raft/client.ts";
import { raftServer } from "../../src/protocols/raft/machine.ts";
import type { Command, Entry } from "../../src/protocols/raft/messages.ts";
import { clientRenderer } from "../../src/sdk/clients/client-view.ts";
import { committable } from "../../src/protocols/raft/replication.ts";
import {
  initialContext,
  type RaftConfig,
  type RaftContext,
} from "../../src/protocols/raft/state.ts";
import { serverRenderer, viewMessage } from "../../src/protocols/raft/view.ts";
import { readCase } from "./cases.ts";

interface Tables {
  election_one_round: { size: number; votes: Record<string, 0 | 1>; state: string; term: number }[];
  follower_vote: { votedFor: number; candidate: number; reject: boolean }[];
  voter_up_to_date: {
    voterLogTerms: number[];
    candLastTerm: number;
    candLastIndex: number;
    reject: boolean;
  }[];
  leader_acknowledge_commit: { size: number; acceptors: number[]; committed: boolean }[];
  only_commit_current_term: {
    log: number[];
    leaderTerm: number;
    cases: { ackIndex: number; commit: number }[];
  };
  figure7: {
    leaderLog: number[];
    leaderTermBefore: number;
    followers: Record<string, number[]>;
    followers_etcd: Record<string, number[]>;
  };
  append_entries: {
    followerLog: number[];
    prevIndex: number;
    prevTerm: number;
    entries: number[];
    result: number[];
  }[];
  append_check: {
    followerLog: number[];
    commit: number;
    prevTerm: number;
    prevIndex: number;
    reject: boolean;
  }[];
  fast_log_rejection: {
    leader: number[];
    follower: number[];
    compacted: number;
    hintTerm: number;
    hintIndex: number;
    nextPrevTerm: number;
    nextPrevIndex: number;
  }[];
  dueling_candidates: {
    expected: Record<string, [string, number, number]>;
    preVote: Record<string, [string, number, number]>;
  };
}

const tables = JSON.parse(readCase("raft/paper_tables.json")) as Tables;

/** Election timeouts are so long that they fire only when a test fires them. */
const times: RaftConfig = {
  electionLow: 3_000 * SECOND,
  electionHigh: 4_000 * SECOND,
  heartbeat: SECOND,
};
const eventDefaults = { now: 0, monotonic: 0, random: 1 };
const NOOP: Command = { is: "noop" };

function entriesOf(terms: readonly number[]): Entry[] {
  return terms.map((term) => ({ term, command: NOOP }));
}

function logOf(terms: readonly number[]): Log<Command> {
  return { baseIndex: 0, baseTerm: 0, entries: entriesOf(terms) };
}

function terms(log: Log): number[] {
  return log.entries.map((entry) => entry.term);
}

function makeBoot(size: number, disk: Disk, rules: Record<string, boolean> = {}): Boot {
  const ids = Array.from({ length: size }, (_, i) => String(i + 1));
  return {
    id: "1",
    peers: ids.slice(1),
    members: { server: ids },
    disk,
    settings: { parameters: {}, rules },
    config: times,
    now: 0,
    monotonic: 0,
    random: 1,
  };
}

/** Creates a single server outside the simulator, so that a test can deliver events to it directly. */
function server(size: number, disk: Disk = {}, rules: Record<string, boolean> = {}) {
  let { state } = raftServer.boot(makeBoot(size, disk, rules));
  let effects: readonly Effect[] = [];
  return {
    deliver(event: Record<string, unknown> & { type: string }) {
      ({ state, effects } = raftServer.react(state, { ...eventDefaults, ...event }));
      return this;
    },
    /** Fires the server's election timer. */
    campaign() {
      return this.deliver({
        type: `xstate.after.electionTimeout.raft.${raftServer.stateName(state)}`,
      });
    },
    get mode() {
      return raftServer.stateName(state);
    },
    get context() {
      return (state as Snapshot).context as RaftContext;
    },
    sent<T>(type: string): T {
      const all = effects.flatMap((effect) =>
        effect.type === "send" ? [effect.params.message] : [],
      );
      return all.find((message) => message.type === type) as T;
    },
  };
}

/**
 * Creates a Raft cluster with one server for each initial disk state in `disks`. Its two clients send requests only
 * when the script tells them to.
 */
function cluster(disks: readonly Disk[]): LessonScenario {
  const config: RaftClientConfig = {
    servers: "server",
    workload: { type: "data", keys: ["x"], reads: 0 },
    thinkLow: 1e9,
    thinkHigh: 2e9,
    attempt: 100 * SECOND,
    timeout: 100 * SECOND,
    retry: 50_000,
  };
  return bareLesson({
    id: "cluster",
    nodes: [
      ...disks.map((disk, i) => ({
        id: `n${i + 1}`,
        kind: "server",
        behavior: raftServer,
        config: times,
        disk,
      })),
      { id: "c1", kind: "client", behavior: raftClient, config },
      { id: "c2", kind: "client", behavior: raftClient, config },
    ],
    links: () => ({ latency: { type: "fixed", value: 10_000 } }),
    keys: ["x"],
    renderers: { server: serverRenderer, client: clientRenderer(viewMessage) },
  });
}

/** Runs a cluster with the given script lines. @param until The end time, in simulated µs. */
function runCluster(
  disks: readonly Disk[],
  rules: Record<string, boolean>,
  lines: string,
  until = 60 * SECOND,
): Run {
  const run = new Run(cluster(disks), { ...parseScript(`scenario cluster\n${lines}`), rules });
  run.seek(until);
  return run;
}

function raftContext(run: Run, id: string): RaftContext {
  return (run.world.node(id).state as Snapshot).context as RaftContext;
}

function finalStates(run: Run): Record<string, [string, number, number]> {
  const servers = run.world.nodes.filter((node) => node.spec.kind === "server");
  return Object.fromEntries(
    servers.map((node) => {
      const { currentTerm, log } = raftContext(run, node.spec.id);
      return [node.spec.id.slice(1), [node.stateName, currentTerm, lastIndex(log)]];
    }),
  );
}

describe("etcd's tables for the Raft paper", () => {
  test("an election finishes in one round", () => {
    for (const row of tables.election_one_round) {
      const node = server(row.size, {}, { "pre-vote": false }).campaign();
      for (const [from, granted] of Object.entries(row.votes))
        node.deliver({ type: "RequestVoteReply", from, term: 1, voteGranted: granted === 1 });
      expect([node.mode, node.context.currentTerm], JSON.stringify(row)).toEqual([
        row.state,
        row.term,
      ]);
    }
  });

  test("a follower votes for at most one candidate per term", () => {
    for (const row of tables.follower_vote) {
      const node = server(3, {
        currentTerm: 1,
        votedFor: row.votedFor === 0 ? null : String(row.votedFor),
      });
      node.deliver({
        type: "RequestVote",
        from: String(row.candidate),
        term: 1,
        lastLogIndex: 0,
        lastLogTerm: 0,
      });
      expect(
        node.sent<{ voteGranted: boolean }>("RequestVoteReply").voteGranted,
        JSON.stringify(row),
      ).toBe(!row.reject);
    }
  });

  test("a voter rejects a candidate whose log is less up to date", () => {
    for (const row of tables.voter_up_to_date) {
      const node = server(2, { log: logOf(row.voterLogTerms) });
      node.deliver({
        type: "RequestVote",
        from: "2",
        term: 3,
        lastLogTerm: row.candLastTerm,
        lastLogIndex: row.candLastIndex,
      });
      expect(
        node.sent<{ voteGranted: boolean }>("RequestVoteReply").voteGranted,
        JSON.stringify(row),
      ).toBe(!row.reject);
    }
  });

  test("a leader commits what a majority has acknowledged", () => {
    for (const row of tables.leader_acknowledge_commit) {
      const node = server(row.size, {}, { "pre-vote": false }).campaign();
      for (let i = 2; node.mode !== "leader"; i++)
        node.deliver({ type: "RequestVoteReply", from: String(i), term: 1, voteGranted: true });
      node.deliver({
        type: "ClientRequest",
        from: "c",
        op: 1,
        operation: { f: "write", key: "x", value: "1" },
      });
      const index = lastIndex(node.context.log);
      for (const from of row.acceptors)
        node.deliver({
          type: "AppendEntriesReply",
          from: String(from),
          term: 1,
          success: true,
          index,
          conflictTerm: 0,
        });
      expect(node.context.commitIndex >= index, JSON.stringify(row)).toBe(row.committed);
    }
  });

  test("only entries from the current term are committed by counting replicas", () => {
    const { log, leaderTerm, cases } = tables.only_commit_current_term;
    for (const { ackIndex, commit } of cases) {
      const context: RaftContext = {
        ...initialContext(makeBoot(2, {})),
        currentTerm: leaderTerm,
        log: logOf([...log, leaderTerm]),
        matchIndex: { "2": ackIndex },
      };
      expect(committable(context), `acknowledged ${ackIndex}`).toBe(commit);
    }
  });

  test("AppendEntries updates a follower's log", () => {
    for (const row of tables.append_entries) {
      const node = server(3, { currentTerm: 2, log: logOf(row.followerLog) });
      node.deliver({
        type: "AppendEntries",
        from: "2",
        term: 2,
        prevLogIndex: row.prevIndex,
        prevLogTerm: row.prevTerm,
        entries: entriesOf(row.entries),
        leaderCommit: 0,
      });
      expect(terms(node.context.log), JSON.stringify(row)).toEqual(row.result);
      expect(
        terms(appendAfter(logOf(row.followerLog), row.prevIndex, entriesOf(row.entries))),
      ).toEqual(row.result);
    }
  });

  test("the consistency check rejects a mismatched previous entry", () => {
    for (const row of tables.append_check) {
      const node = server(3, { currentTerm: 2, log: logOf(row.followerLog) });
      node.deliver({
        type: "AppendEntries",
        from: "2",
        term: 2,
        prevLogIndex: row.prevIndex,
        prevLogTerm: row.prevTerm,
        entries: [],
        leaderCommit: row.commit,
      });
      expect(
        node.sent<{ success: boolean }>("AppendEntriesReply").success,
        JSON.stringify(row),
      ).toBe(!row.reject);
      expect(matches(logOf(row.followerLog), row.prevIndex, row.prevTerm)).toBe(!row.reject);
    }
  });

  test("fast log rejection", () => {
    for (const row of tables.fast_log_rejection) {
      const leader = logOf(row.leader);
      const follower = compactTo(logOf(row.follower), row.compacted);
      const hint = conflictHint(follower, lastIndex(leader), lastTerm(leader));
      expect(hint, JSON.stringify(row)).toEqual({ term: row.hintTerm, index: row.hintIndex });
      expect(probeAfterHint(leader, hint, lastIndex(leader))).toEqual({
        term: row.nextPrevTerm,
        index: row.nextPrevIndex,
      });
    }
  });

  test.each(["followers", "followers_etcd"] as const)(
    "Figure 7: the leader repairs all six logs (%s)",
    (which) => {
      const { leaderLog, leaderTermBefore, followers } = {
        ...tables.figure7,
        followers: tables.figure7[which],
      };
      for (const [name, log] of Object.entries(followers)) {
        // Use three servers, as etcd's test does. The third has an empty log, so it always votes for n1 and gives it a
        // majority.
        const disks = [
          { currentTerm: leaderTermBefore - 1, log: logOf(leaderLog) },
          { currentTerm: leaderTermBefore - 1, log: logOf(log) },
          { currentTerm: 0, log: logOf([]) },
        ];
        const run = runCluster(
          disks,
          { "pre-vote": false },
          "at 1s fire n1\nat 5s client c1 write x 1",
        );
        expect(run.world.node("n1").stateName, name).toBe("leader");
        const [own, repaired] = [
          terms(raftContext(run, "n1").log),
          terms(raftContext(run, "n2").log),
        ];
        expect(own, name).toEqual([...leaderLog, leaderTermBefore, leaderTermBefore]);
        expect(repaired, name).toEqual(own);
      }
    },
  );

  test.each([
    [false, "expected"],
    [true, "preVote"],
  ] as const)("dueling candidates (pre-vote %s)", (preVote, column) => {
    const rules = { "pre-vote": preVote, "check-quorum": false };
    const run = runCluster(
      [{}, {}, {}],
      rules,
      "at 1s cut n1-n3\nat 1s fire n1\nat 1s fire n3\nat 5s heal\nat 5s fire n3 electionTimeout",
      // Stop before the next heartbeat, which etcd's test doesn't send.
      5.035 * SECOND,
    );
    expect(finalStates(run)).toEqual(tables.dueling_candidates[column]);
  });

  test("a leader overwrites newer logs that no majority holds", () => {
    const voter = { currentTerm: 2, votedFor: "n3", log: logOf([]) };
    const disks = [
      { currentTerm: 1, log: logOf([1]) },
      { currentTerm: 1, log: logOf([1]) },
      { currentTerm: 2, votedFor: "n3", log: logOf([2]) },
      voter,
      voter,
    ];
    const run = runCluster(disks, { "pre-vote": false }, "at 1s fire n1\nat 5s fire n1");
    expect(finalStates(run)["1"]).toEqual(["leader", 3, 2]);
    for (const id of ["n1", "n2", "n3", "n4", "n5"])
      expect(terms(raftContext(run, id).log), id).toEqual([1, 3]);
  });

  test("entries from an older term are committed only along with one from the current term", () => {
    const cuts =
      "at 1s fire n1\nat 2s cut n1-n3\nat 2s cut n1-n4\nat 2s cut n1-n5\nat 3s client c1 write x 1\nat 3s client c2 write x 2";
    const before = runCluster(
      [{}, {}, {}, {}, {}],
      { "pre-vote": false, "check-quorum": false },
      cuts,
    );
    expect([
      raftContext(before, "n1").commitIndex,
      lastIndex(raftContext(before, "n2").log),
    ]).toEqual([1, 3]);
    expect(termAt(raftContext(before, "n2").log, 3)).toBe(1);
    // n2 is elected, but its AppendEntries messages are lost, so it can't commit the old entries in its log.
    const outboundCuts = ["n1", "n3", "n4", "n5"].map((id) => `at 10.015s cut n2>${id}`).join("\n");
    const silent = runCluster(
      [{}, {}, {}, {}, {}],
      { "pre-vote": false, "check-quorum": false },
      `${cuts}\nat 10s heal\nat 10s fire n2\n${outboundCuts}`,
    );
    expect([
      silent.world.node("n2").stateName,
      raftContext(silent, "n2").currentTerm,
      raftContext(silent, "n2").commitIndex,
    ]).toEqual(["leader", 2, 1]);
    const connected = runCluster(
      [{}, {}, {}, {}, {}],
      { "pre-vote": false, "check-quorum": false },
      `${cuts}\nat 10s heal\nat 10s fire n2`,
    );
    expect([
      connected.world.node("n2").stateName,
      raftContext(connected, "n2").commitIndex,
    ]).toEqual(["leader", 4]);
  });
});
