import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import type { BreakJson } from "./break.ts";
import type { RunJson } from "./run.ts";
import { netsplit, netsplitError, netsplitJson } from "./testing/netsplit.ts";

const folder = mkdtempSync(join(tmpdir(), "netsplit-"));
afterAll(() => rmSync(folder, { recursive: true }));

let files = 0;
function design(...more: readonly string[]): string {
  const file = join(folder, `${++files}.txt`);
  writeFileSync(
    file,
    ["scenario sandbox", "add web users", "add api service", "wire web api", ...more].join("\n"),
  );
  return file;
}

test("a design reports whole-run metrics", async () => {
  const file = design("at 1s add hot cache");
  const json = await netsplitJson<RunJson>(
    "run",
    "--script",
    file,
    "--for",
    "4s",
    "--set",
    "web.rate=400/s",
    "--do",
    "at 2s crash api; at 3s crash hot",
  );
  const metrics = Object.fromEntries(json.metrics.map(({ id, value }) => [id, value]));
  expect(metrics).toMatchObject({
    cost: 1.75,
    "lost-writes": 0,
    "stale-reads": 0,
    "double-charges": 0,
    oversold: 0,
  });
  expect(metrics["goodput"]).toBeCloseTo(200, -2);
  expect(metrics["error-rate"]).toBeCloseTo(0.5, 1);
  expect(metrics["latency-p50"]).toBeLessThan(metrics["latency-mean"]!);
  expect(metrics["latency-mean"]).toBeLessThan(metrics["latency-p99"]!);
  expect(json.design?.failures[0]).toMatchObject({ reason: "refused", message: "api.1 was down." });
  expect(json.design?.warnings.map(({ component }) => component)).toEqual(["api", "hot"]);
});

test("a small error rate isn't printed as zero", async () => {
  const { stdout } = await netsplit("run", "--script", design("set api.failures 0.2%"));
  expect(stdout).toMatch(/Error rate \(0 to 1\): 0\.00[1-4]/);
});

test.each([
  [
    ["add lb balancer", "wire api lb", "wire lb api"],
    [],
    "line 7: that wire would make a cycle of calls: lb → api → lb",
  ],
  [["add x mainframe"], [], "line 5: there is no kind of component “mainframe”"],
  [[], ["--set", "api.threads=0"], "the nearest valid value is 1"],
  [["at 2s add hot cache"], ["--do", "at 1s crash hot.1"], "there is no node “hot.1”"],
])("bad input gets one error: %j %j", async (lines, options, message) => {
  expect(await netsplitError("run", "--script", design(...lines), ...options)).toContain(message);
});

const SHOP = ["set web.rate 10", "set web.writes 50%", "add db sql replicas=2", "wire api db"];

test("break prints a script that shows the violation", async () => {
  const file = design(...SHOP);
  const json = await netsplitJson<BreakJson>("break", file);
  expect(json).toMatchObject({
    found: true,
    goals: ["lost-writes", "available", "recovers"],
    violated: [{ goal: "lost-writes" }],
    faults: [{ type: "crash" }],
    lesson: "primary-backup",
  });
  const { code, stdout } = await netsplit("break", file);
  expect(code).toBe(1);
  writeFileSync(file, stdout);
  const { metrics } = await netsplitJson<RunJson>("run", "--script", file);
  expect(metrics.find(({ id }) => id === "lost-writes")!.value).toBe(json.violated![0]!.value);
});

test("break says what it tried when it finds nothing", async () => {
  const options = ["--set", "db.replication=semi-sync", "--goal", "lost-writes", "--faults", "1"];
  const { code, stdout } = await netsplit("break", design(...SHOP), ...options);
  expect(code).toBe(0);
  expect(stdout).toMatch(/14 of 14 faults at full traffic.\n# This doesn't prove/);
});

test.each([
  [[], ["--goal", "oversold"], "doesn't apply to this design; use available, recovers"],
  [[], ["--goal", "availble"], "available"],
  [["remove web"], [], "the design has no users"],
  [["add x mainframe"], [], "line 5: there is no kind of component “mainframe”"],
])("break gives one error for bad input: %j %j", async (lines, options, message) => {
  expect(await netsplitError("break", design(...lines), ...options)).toContain(message);
});
