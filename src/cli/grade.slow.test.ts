import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import type { GradeJson } from "./grade.ts";
import { fieldNames } from "./testing/field-names.ts";
import { netsplit, netsplitError } from "./testing/netsplit.ts";

const folder = mkdtempSync(join(tmpdir(), "netsplit-grade-"));
afterAll(() => rmSync(folder, { recursive: true }));

function file(text: string): string {
  const path = join(folder, "design.txt");
  writeFileSync(path, text);
  return path;
}

async function payments(...more: readonly string[]): Promise<string> {
  const { stdout } = await netsplit("grade", "payments", "--start");
  return file(stdout + more.join("\n"));
}

test("the starting design misses its goals, whatever fixed settings it changes", async () => {
  const { code, stdout } = await netsplit("grade", "payments", await payments("set bank.lost 0%"));
  expect(code).toBe(1);
  expect(stdout).toMatch(
    /^Payments: not solved .*\n {2}missed {2}No customer is charged twice: \d+ duplicates\n/,
  );
  expect(stdout).toContain("The challenge imposed bank.lost=3%.");
});

test("edits during the run count as part of the design, and the script's faults don't", async () => {
  const design = await payments(
    "set db.replicas 2",
    "set db.replication semi-sync",
    "at 1s crash bank",
    "at 50s set customers>lb.idempotency on",
    "at 50s set api>bank.idempotency on",
  );
  const { code, stdout } = await netsplit("grade", "payments", design, "--json");
  const json = JSON.parse(stdout) as GradeJson;
  expect([code, json.solved]).toEqual([0, true]);
  expect(fieldNames(json)).toBe(
    "challenge solved imposed goals{measure label met value seed example} runs{seed script}",
  );
});

test("bad input gets one error", async () => {
  expect(await netsplitError("grade", "payment", "--start")).toContain("payments");
  expect(await netsplitError("grade", "payments")).toContain("--start");
  expect(await netsplitError("grade", "payments", file("scenario cap"))).toContain(
    "isn’t a design",
  );
  expect(await netsplitError("grade", "payments", await payments("add x nothing"))).toMatch(
    /^line \d+/,
  );
  expect(await netsplitError("grade", "payments", await payments("remove bank"))).toContain(
    "needs Bank",
  );
});
