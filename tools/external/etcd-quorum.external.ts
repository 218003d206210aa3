/** Checks quorums against the cases of etcd's `quorum` package (etcd-io/raft, Apache-2.0). */
import { describe, expect, test } from "vitest";
import {
  jointCommitted,
  jointVote,
  majorityCommitted,
  majorityVote,
} from "../../src/sdk/structures/joint-quorum.ts";
import { readCase } from "./cases.ts";
import { parseCases, type DataDrivenCase } from "./datadriven.ts";

function cases(file: string): DataDrivenCase[] {
  return parseCases(readCase(`quorum/etcd/${file}`));
}

/**
 * Parses a test case's joint configuration into its two sets of voters. The returned `byVoter` function maps each voter
 * to its log index or vote, which the test case lists in voter order.
 */
function parseQuorum({ given }: DataDrivenCase): {
  voters: string[];
  outgoing: string[];
  byVoter: (name: "idx" | "votes") => Map<string, string>;
} {
  const named = (name: string) => (given[name] ?? []).filter((id) => id !== "" && id !== "zero");
  const voters = named("cfg");
  const outgoing = named("cfgj");
  const all = [...new Set([...voters, ...outgoing])];
  return {
    voters,
    outgoing,
    byVoter: (name) => {
      const given = named(name);
      expect(given).toHaveLength(all.length);
      return new Map(all.map((id, i) => [id, given[i]!]));
    },
  };
}

const RESULTS = { won: "VoteWon", lost: "VoteLost", pending: "VotePending" };
const VOTES: Readonly<Record<string, boolean>> = { y: true, n: false };

describe("etcd's quorum cases", () => {
  test.each(["majority_vote.txt", "joint_vote.txt"])("%s", (file) => {
    const all = cases(file);
    expect(all.length).toBeGreaterThan(10);
    for (const testCase of all) {
      const { voters, outgoing, byVoter } = parseQuorum(testCase);
      const votes = byVoter("votes");
      const vote = (id: string) => VOTES[votes.get(id) ?? ""] ?? null;
      const results = [
        jointVote({ voters, outgoing }, vote),
        jointVote({ voters: outgoing, outgoing: voters }, vote),
        ...(outgoing.length === 0 ? [majorityVote(voters, vote)] : []),
      ];
      for (const result of results)
        expect(`line ${testCase.line}: ${RESULTS[result]}`).toBe(
          `line ${testCase.line}: ${testCase.expected}`,
        );
    }
  });

  test.each(["majority_commit.txt", "joint_commit.txt"])("%s", (file) => {
    const all = cases(file);
    expect(all.length).toBeGreaterThan(10);
    for (const testCase of all) {
      const { voters, outgoing, byVoter } = parseQuorum(testCase);
      const indexes = byVoter("idx");
      const reached = (id: string) => Number(indexes.get(id)?.replace("_", "0") ?? 0);
      const table = testCase.expected.split("\n");
      const answer = table.at(-1)!.replace("<empty majority quorum>∞", "Infinity");
      const rows = table.flatMap((row) => {
        const [, index, id] = /(\d+) {4}\(id=(\d+)\)$/.exec(row) ?? [];
        return id === undefined ? [] : [[id, Number(index)]];
      });
      expect(rows).toEqual([...indexes.keys()].sort().map((id) => [id, reached(id)]));
      const results = [
        jointCommitted({ voters, outgoing }, reached),
        jointCommitted({ voters: outgoing, outgoing: voters }, reached),
        ...(outgoing.length === 0
          ? [
              majorityCommitted(voters, reached),
              jointCommitted({ voters, outgoing: voters }, reached),
            ]
          : []),
      ];
      for (const result of results)
        expect(`line ${testCase.line}: ${result}`).toBe(`line ${testCase.line}: ${answer}`);
    }
  });
});
