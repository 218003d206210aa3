import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Worker } from "node:worker_threads";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { emptyScript } from "../sim/intervention.ts";
import type { Explored, Found, SearchRequest } from "../search/request.ts";
import { searchInPool } from "./search-pool.ts";
import { formatSearch, searchToJson } from "./search.ts";
import { fieldNames } from "./testing/field-names.ts";
import { netsplitError } from "./testing/netsplit.ts";

let folder = "";
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "netsplit-search-"));
});
afterAll(() => {
  rmSync(folder, { recursive: true });
});

describe("bad usage gives one error", () => {
  test.each([
    [[], /missing required argument 'lesson'/],
    [["raft-electoin"], /no lesson “raft-electoin”; did you mean “raft-election”/],
    [["cap", "--rule-off", "write-bak"], /no rule “write-bak”; did you mean “write-back”/],
    [["cap", "--set", "mode=XP"], /no value of mode “XP”/],
    [["cap", "--budget", "soon"], /--budget must be a duration .* not “soon”/],
    [["cap", "--runs", "-1"], /--runs must be an integer .* not “-1”/],
    [["cap", "--method", "walk"], /no --method value “walk”; did you mean “walks”/],
    [["cap", "--invariant", "linear"], /no invariant “linear”/],
    [["cap", "--allow", "crashs=2"], /no fault type “crashs”; did you mean “crashes”/],
    [["cap", "--allow", "crashes"], /--allow must be written like crashes=2/],
    [["cap", "--workers", "0"], /--workers must be an integer from 1 to 64/],
    [["cap", "--sed", "1"], /unknown option '--sed' \(Did you mean one of --seed, --set\?\)/],
  ])("%j", async (argv, message) => {
    expect(await netsplitError("search", ...argv)).toMatch(message);
  });
});

const explored: Explored = {
  runs: 3,
  states: 20,
  depth: 0,
  frontier: 0,
  steps: 100,
  complete: false,
};

const found: Found = {
  script: "scenario cap\nseed 1\n",
  monitor: "linearizable",
  guaranteed: true,
  title: "",
  eli5: "",
  expert: "A stale read.",
  at: 1,
  interventions: 2,
  events: 40,
};

/** Creates a worker module that sends one reply, and then stays alive until it's told to crash. */
function worker(reply: { readonly type: string; readonly [field: string]: unknown }): URL {
  const file = join(mkdtempSync(join(folder, "worker-")), "worker.mjs");
  writeFileSync(
    file,
    `import { parentPort } from "node:worker_threads";
     parentPort.postMessage(${JSON.stringify(reply)});
     parentPort.on("message", (message) => {
       if (message === "crash") throw new Error("out of memory");
     });`,
  );
  return pathToFileURL(file);
}

/** Calls `act` for each of this test's workers, right after the pool has received its reply. */
function afterReply(act: (thread: Worker) => void): void {
  const listen = (thread: Worker) => void thread.once("message", () => act(thread));
  process.on("worker", listen);
  onTestFinished(() => void process.off("worker", listen));
}

const report = (best: Found | null) => ({
  type: "report",
  report: { phase: "walks", explored, best },
});

const order = { script: emptyScript("cap", 1), from: 0 } as SearchRequest;

const never = new AbortController().signal;

describe("the pool", () => {
  test("reports a crashed worker and keeps its statistics", async () => {
    const said: string[] = [];
    const file = worker(report(null));
    afterReply((thread) => thread.postMessage("crash"));
    const pooled = await searchInPool(file, [order, order], 60_000, never, (s) => said.push(s));
    expect(pooled.found).toBe(null);
    expect(pooled.explored).toMatchObject({ runs: 6, states: 40 });
    expect(said).toHaveLength(2);
    expect(said.toSorted()[0]).toMatch(/search worker 1 of 2 crashed \(out of memory\)/);
  });

  test("keeps the statistics and a partly shrunk run when interrupted", async () => {
    const interrupt = new AbortController();
    const file = worker(report(found));
    afterReply(() => interrupt.abort());
    const pooled = await searchInPool(file, [order], 60_000, interrupt.signal, () => {});
    expect(pooled).toMatchObject({ found, explored, interrupted: true });
  });

  test("stops at the first counterexample, and rejects an invalid request", async () => {
    const outcome = { type: "outcome", outcome: { found, explored } };
    const finds = worker(outcome);
    expect(await searchInPool(finds, [order, order], 60_000, never, () => {})).toMatchObject({
      found,
    });
    const refuses = worker({ type: "rejected", message: "no such invariant" });
    await expect(searchInPool(refuses, [order], 60_000, never, () => {})).rejects.toThrow(
      "no such invariant",
    );
  });
});

describe("the output", () => {
  const result = {
    found: { ...found, guaranteed: false },
    explored,
    seconds: 1.5,
    interrupted: false,
  };

  test("prints a counterexample as a script with comments", () => {
    expect(formatSearch(searchToJson(result))).toBe(
      "# linearizable (not guaranteed): A stale read.\n# 2 interventions, 40 events; found in 3 walks, 20 states, 1.5 s\nscenario cap\nseed 1\n",
    );
  });

  test("says that finding nothing is not a proof", () => {
    expect(formatSearch(searchToJson({ ...result, found: null, interrupted: true }))).toBe(
      "# No counterexample found in 3 walks, 20 states, 1.5 s; interrupted. This doesn't prove that none exists.\n",
    );
  });

  test("has stable JSON field names", () => {
    expect(fieldNames(searchToJson(result))).toBe(
      "found violated guaranteed message interventions events script explored{runs states depth frontier steps complete seconds} interrupted",
    );
  });
});
