/**
 * Checks that the field names of the JSON output don't change. The expected names are strings, so an automated rename
 * can't update them along with the code.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { fieldNames } from "./testing/field-names.ts";
import { netsplit, netsplitJson } from "./testing/netsplit.ts";

const folder = mkdtempSync(join(tmpdir(), "netsplit-json-"));
afterAll(() => rmSync(folder, { recursive: true }));

function file(...lines: string[]): string {
  const path = join(folder, "input.txt");
  writeFileSync(path, lines.join("\n"));
  return path;
}

const fields = async (...argv: string[]) => fieldNames(await netsplitJson(...argv));

const STALE_READ = [
  "scenario cap",
  "set mode AP",
  "at 5s partition n1 n2 n3 c1 | n4 n5 c2",
  "until 15s",
];
const OUTCOME =
  "scenario seed until hash events delivered nodes{id role status} " +
  "verdicts{name verdict guaranteed evidence{message nodes events} reason} metrics{id label value unit stale kind} " +
  "counters{sent delivered lost cut refused timers calls returns ok failed unknown latency bytes} errors";

test("list", async () => {
  expect(await fields("list")).toBe(
    "id title chapter rules parameters startOnly ranges{parameter min max integer}",
  );
});

test("run", async () => {
  expect(await fields("run", "--script", file(...STALE_READ), "--events", "--at", "1s")).toBe(
    `${OUTCOME} trace{id time type node cause text} snapshots{time nodes{id role display fields timers} messages}`,
  );
});

test("run --history -", async () => {
  const { stdout, stderr } = await netsplit("run", "cap", "--for", "3s", "--history", "-");
  expect(fieldNames(JSON.parse(stdout))).toBe(
    "client operation{f key value} called returned outcome events value",
  );
  expect(stderr).toMatch(/^cap, seed 1, 3s/);
});

test("replay", async () => {
  expect(await fields("replay", file(...STALE_READ))).toBe(`${OUTCOME} hashMatches`);
});

test("break", async () => {
  const design = ["scenario sandbox", "add web users rate=10", "add db sql", "wire web db"];
  expect(await fields("break", file(...design), "--goal", "recovers")).toBe(
    "found goals violated{goal value message} faults{type time message lines} lesson script " +
      "tried{faults atFullTraffic atLightTraffic possible} interrupted",
  );
});

test("claims", async () => {
  expect(await fields("claims", file("scenario cap", "until 1s", "#= 1s n2 crashed"))).toBe(
    "file claims{line claim holds actual}",
  );
});

test("check", async () => {
  const head = "model consistency verdict operations";
  const evidence = "evidence{id process f key input output outcome line endLine description}";
  const tail = "eli5 message format modelReason annotation seconds";
  const read = ["0 :invoke :read nil", "0 :ok :read 0"];
  expect(await fields("check", file(...read), "--initial", "0")).toBe(
    `${head} witness{id line} ${tail}`,
  );
  expect(await fields("check", file(...read))).toBe(
    `${head} ${evidence} highlighted suggestion{message flags} anomaly ${tail}`,
  );
  const skew = ["0 :ok :txn [[:w x 1] [:w y 1]]", "1 :ok :txn [[:r x 1] [:r y nil]]"];
  expect(await fields("check", file(...skew), "--without-calls")).toBe(
    `${head} ${evidence} highlighted cycle{from to type reason} anomaly ${tail}`,
  );
});
