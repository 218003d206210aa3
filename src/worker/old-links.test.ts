/**
 * Tests that links and script files from earlier releases, whose hashes have no prefix, still play without a warning.
 */
import { expect, test } from "vitest";
import { scenario as quorum } from "../lessons/quorum/scenario.ts";
import { scenario as raftElection } from "../lessons/raft-election/scenario.ts";
import { scenario as twoPhaseCommit } from "../lessons/two-phase-commit/scenario.ts";
import { Host } from "./host.ts";

/** Scripts exactly as an earlier release wrote them. Never regenerate their hashes. */
const OLD_SCRIPTS = {
  quorum: `scenario quorum
version 1
seed 974
set workload off
rule hinted-handoff off
at 1.313s client c3 write y s25
at 1.4s partition n5 | n2 n3 c2 c3
at 2s heal
until 9.66374s
hash ebb0932db0e01df9
`,
  "raft-election": `scenario raft-election
version 1
seed 4710
rule durable-vote off
at 2.2s crash n1
at 2.2s restart n1
until 2.393514s
hash dc2bb5d443b12f0b
`,
  "two-phase-commit": `scenario two-phase-commit
version 1
seed 1295
rule wait-when-prepared off
at 4.4s partition p1 | tm
until 5.076565s
hash f5ce255ea1d39103
`,
};

// A newer lesson version gets its own warning. These tests are about hashes, so they keep the version of the script.
const scenarios = [{ ...quorum, version: 1 }, { ...raftElection, version: 1 }, twoPhaseCommit];
const library = {
  ids: scenarios.map(({ id }) => id),
  load: (id: string) => Promise.resolve(scenarios.find((scenario) => scenario.id === id) ?? null),
};

async function open(script: string) {
  const host = new Host(library, () => () => false);
  const reply = await host.answer({ type: "open", script });
  if (reply.type !== "opened") throw new Error(JSON.stringify(reply));
  const recording = await host.answer({ type: "record" });
  if (recording.type !== "recording") throw new Error(JSON.stringify(recording));
  return { notice: reply.notice, hash: reply.frame.hash, savedAgain: recording.text };
}

test.each(Object.entries(OLD_SCRIPTS))(
  "an old %s script plays to its end without a warning, and is saved with a new hash",
  async (_, script) => {
    const { notice, hash, savedAgain } = await open(script);
    expect(notice).toBeNull();
    expect(hash).toMatch(/^v2-[0-9a-f]{16}$/);
    expect(savedAgain).toBe(script.replace(/^hash .*$/m, `hash ${hash}`));
    expect((await open(savedAgain)).notice).toBeNull();
  },
);

test("a script with a new hash warns when it plays differently", async () => {
  const { savedAgain } = await open(OLD_SCRIPTS.quorum);
  const { notice } = await open(savedAgain.replace("write y s25", "write y s26"));
  expect(notice).toContain("differs from the recording");
});
