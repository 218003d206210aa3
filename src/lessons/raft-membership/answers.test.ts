/** Tests that the response to a membership change is accurate and final. */
import { describe, expect, test } from "vitest";
import { SECOND, type Micros, type Outcome } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import type { TraceEventOf } from "../../sim/trace.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { raftOf } from "../../protocols/raft/selectors.ts";
import { scenario } from "./scenario.ts";

function played(until: Micros, ...lines: readonly string[]): Run {
  const text = [`scenario ${scenario.id}`, "set workload off", ...lines].join("\n");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(until);
  return run;
}

/** Returns the outcomes of a client's requests, in order. */
function answers(run: Run, client: string): readonly Outcome[] {
  return run
    .events(1, run.trace.last)
    .filter((event): event is TraceEventOf<"return"> => event.type === "return")
    .filter(({ node }) => node === client)
    .map(({ data }) => data.outcome);
}

/** Returns a server's configuration and whether it's committed. */
function membersOf(run: Run, server: string): string {
  const { members, commitIndex } = raftOf(run.world.node(server))!;
  const { voters, outgoing } = members.configuration;
  const state = members.index <= commitIndex ? "committed" : "uncommitted";
  return [...outgoing, ...(outgoing.length > 0 ? ["→"] : []), ...voters, state].join(" ");
}

test("on a healthy network the lesson's first change succeeds under any leader", () => {
  for (let seed = 1; seed <= 40; seed++) {
    const run = played(9 * SECOND, `seed ${seed}`, "at 5s client a1 add n4");
    expect(answers(run, "a1"), `seed ${seed}`).toEqual(["ok"]);
  }
});

test("a joint consensus change succeeds only after the new configuration is committed", () => {
  const lines = [
    "seed 1",
    "set method joint",
    "at 0s latency all 5ms",
    "at 3s client a1 add n1",
    "at 4s client a1 members n3+n4+n5",
    "at 4.035s cut n3-n4",
    "at 4.035s cut n3-n5",
  ];
  // The joint configuration is committed, the new one is not, and a1 has asked again.
  const run = played(4.9 * SECOND, ...lines);
  expect(membersOf(run, "n3")).toBe("n3 n4 n5 uncommitted");
  expect(answers(run, "a1")).toEqual(["ok"]);
  const healed = played(12 * SECOND, ...lines, "at 4.9s heal");
  expect(answers(healed, "a1")).toEqual(["ok", "ok"]);
});

describe("a request that is retried while its change is in progress", () => {
  test("isn't rejected as a concurrent change", () => {
    const run = played(
      9 * SECOND,
      "seed 1",
      "at 100ms fire n1 electionTimeout",
      "at 3s slow n4 450ms",
      "at 3.2s client c1 add n4",
    );
    expect(membersOf(run, "n1")).toBe("n1 n2 n3 n4 committed");
    expect(answers(run, "c1")).not.toContain("fail");
  });
});
