/** Checks membership changes against the cases of etcd's `confchange` package (etcd-io/raft, Apache-2.0). */
import { describe, expect, test } from "vitest";
import {
  enterJoint,
  leaveJoint,
  EMPTY_MEMBERSHIP,
  simpleChange,
  type ChangeRejected,
  type MemberChange,
  type Membership,
} from "../../src/sdk/structures/configuration.ts";
import { listCases, readCase } from "./cases.ts";
import { parseCases } from "./datadriven.ts";

const CHANGE_TYPES = { v: "voter", l: "learner", r: "absent", u: "update" } as const;

/**
 * Parses membership changes such as `v1 l2 r3` (make 1 a voter, make 2 a learner, remove 3). etcd uses server ID 0 for
 * a change that was canceled.
 */
function parseChanges(input: string): MemberChange[] {
  return input.split(/\s+/).flatMap((token) => {
    if (token === "") return [];
    const make = CHANGE_TYPES[token[0] as keyof typeof CHANGE_TYPES];
    if (make === undefined) throw new Error(`unknown token ${token}`);
    return [{ make, server: token === `${token[0]}0` ? null : token.slice(1) }];
  });
}

/** Formats a cluster configuration and each member's replication progress the way etcd prints them. */
function formatMembership({ configuration, progress }: Membership): string {
  const set = (servers: readonly string[]) => `(${servers.join(" ")})`;
  const { voters, outgoing, learners, learnersNext, autoLeave } = configuration;
  const first = [
    `voters=${set(voters)}${outgoing.length > 0 ? `&&${set(outgoing)}` : ""}`,
    ...(learners.length > 0 ? [`learners=${set(learners)}`] : []),
    ...(learnersNext.length > 0 ? [`learners_next=${set(learnersNext)}`] : []),
    ...(autoLeave ? ["autoleave"] : []),
  ].join(" ");
  const rows = Object.entries(progress)
    .sort(([a], [b]) => Number(a) - Number(b))
    .map(
      ([server, { match, next }]) =>
        `${server}: StateProbe match=${match} next=${next}${learners.includes(server) ? " learner" : ""}`,
    );
  return [first, ...rows].join("\n");
}

describe("etcd's membership change cases", () => {
  const files = listCases("raft/confchange");

  test("all nine files are read", () => {
    expect(files).toHaveLength(9);
  });

  test.each(files)("%s", (file) => {
    let membership = EMPTY_MEMBERSHIP;
    const cases = parseCases(readCase(`raft/confchange/${file}`));
    expect(cases.length).toBeGreaterThan(0);
    cases.forEach(({ line, command, given, input, expected }, lastIndex) => {
      const after = run(membership, command, given, parseChanges(input), lastIndex);
      expect(`line ${line}: ${"refused" in after ? after.refused : formatMembership(after)}`).toBe(
        `line ${line}: ${expected}`,
      );
      if (!("refused" in after)) membership = after;
    });
  });
});

function run(
  membership: Membership,
  command: string,
  given: Readonly<Record<string, readonly string[]>>,
  changes: readonly MemberChange[],
  lastIndex: number,
): Membership | ChangeRejected {
  switch (command) {
    case "simple":
      return simpleChange(membership, changes, lastIndex);
    case "enter-joint":
      return enterJoint(membership, changes, lastIndex, given["autoleave"]?.[0] === "true");
    case "leave-joint":
      return leaveJoint(membership);
    default:
      throw new Error(`unknown command ${command}`);
  }
}
