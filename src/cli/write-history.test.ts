import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import type { CheckJson } from "./check.ts";
import type { RunJson } from "./run.ts";
import { netsplit, netsplitError, netsplitJson } from "./testing/netsplit.ts";

const folder = mkdtempSync(join(tmpdir(), "netsplit-history-"));
afterAll(() => rmSync(folder, { recursive: true }));

const file = join(folder, "history.json");
const script = join(folder, "script.txt");

/** In this script, a partition isolates client c2 with two servers, which then return stale data. */
const STALE = `scenario cap
seed 1
set mode AP
at 5s partition n1 n2 n3 c1 | n4 n5 c2
until 15s
`;

async function play(...argv: readonly string[]) {
  const outcome = await netsplitJson<RunJson>("run", ...argv, "--history", file);
  const linearizable = outcome.verdicts.find(({ name }) => name === "linearizable")!;
  return { outcome, live: linearizable.verdict };
}

const check = () => netsplitJson<CheckJson>("check", file);

describe("--history", () => {
  test("checking the file gives the same verdict as the run", async () => {
    writeFileSync(script, STALE);
    const { live } = await play("--script", script);
    expect([live, (await check()).verdict]).toEqual(["violated", "no"]);
  });

  test.each(["raft-membership", "consistency-models", "cap"])(
    "%s: with all rules on, neither the run nor check finds a violation",
    async (lesson) => {
      const { live } = await play(lesson, "--for", "12s");
      const { verdict, operations } = await check();
      expect([live, verdict]).toEqual(["holds", "yes"]);
      expect(operations).toBeGreaterThan(5);
    },
  );

  test("the evidence points to each operation's own line", async () => {
    writeFileSync(script, STALE);
    await play("--script", script);
    const lines = readFileSync(file, "utf8").split("\n");
    for (const { line, process } of (await check()).evidence!)
      expect(lines[line! - 1]).toContain(`"client":"${process}"`);
  });

  test("an unwritable file is bad input", async () => {
    expect(
      await netsplitError("run", "cap", "--for", "1s", "--history", "/nowhere/at/all"),
    ).toContain("cannot write /nowhere/at/all: ");
  });
});

test("run reports the lesson's metrics", async () => {
  const { outcome } = await play("cap", "--for", "6s");
  expect(outcome.metrics).toContainEqual({
    id: "available",
    label: "answered",
    kind: "availability",
    stale: false,
    value: 100,
    unit: "%",
  });
  expect((await netsplit("run", "cap", "--for", "6s")).stdout).toContain(
    "\n  metric    answered: 100 %\n",
  );
});
