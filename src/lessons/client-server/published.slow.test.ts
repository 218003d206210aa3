/**
 * Compares the simulation with queueing theory for one server with Poisson arrivals and exponential service times
 * (M/M/1).
 */
import { expect, test } from "vitest";
import { SECOND, totalsAt } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { clients } from "../../protocols/client-server/metrics.ts";
import { scenario as whole } from "./scenario.ts";

/** The scenario without its checks, which runs faster. */
const scenario = { ...whole, monitors: [], metrics: [clients] };

type Counts = ReturnType<typeof clients.start>;
const countsOf = ({ world }: Run) => world.metrics[0] as Counts;

/** Plays a run, and then lets the server empty its queue. `timeout` is in mean service times, plus a round trip. */
function played(seed: number, seconds: number, load: string, timeout: number, lines = ""): Run {
  const text = `scenario client-server\nseed ${seed}\nlatency all 100ms\n${lines}
at ${seconds}s set load none`;
  const parameters = { load, timeout: `${Math.round(200 + 500 * timeout)}ms` };
  const run = new Run(scenario, { ...parseScript(text, scriptSchemaOf(scenario)), parameters });
  run.seek((seconds + 60) * SECOND);
  while (run.world.nodes.at(-1)!.stateName === "busy") run.seek(run.time + 60 * SECOND);
  return run;
}

/** Returns whether a recent call was answered in time, or none has ended yet. */
const isAnswering = (run: Run): boolean => totalsAt(countsOf(run).outcomes, run.time).mean !== 0;

const sum = (runs: readonly Run[], what: "answered" | "givenUp" | "served") =>
  runs.reduce((total, run) => total + countsOf(run)[what], 0);
/** Counts the calls that were served but not answered. Without retries, each call is served at most once. */
const wasted = (runs: readonly Run[]) => sum(runs, "served") - sum(runs, "answered");
const seeds = (count: number) => Array.from({ length: count }, (_, i) => i + 1);

test("without a fault, 5 calls of 100 are late, and all of them are served", () => {
  const runs = seeds(8).map((seed) => played(seed, 900, "50%", 5.991, "rule retry off"));
  const late = sum(runs, "givenUp") / (sum(runs, "answered") + sum(runs, "givenUp"));
  console.log(`late: ${(100 * late).toFixed(1)} % measured, 5 % computed`);
  expect(Math.abs(late - 0.05)).toBeLessThan(0.02);
  expect(wasted(runs)).toBe(sum(runs, "givenUp"));
});

test("at a load of 30 %, one retry costs 7 % more work", () => {
  const runs = seeds(12).map((seed) => played(seed, 900, "30%", 4.28));
  const servedPerCall = sum(runs, "served") / (sum(runs, "answered") + sum(runs, "givenUp"));
  console.log(`served for each call: ${servedPerCall.toFixed(3)} measured, 1.07 computed`);
  expect(Math.abs(servedPerCall - 1.07)).toBeLessThan(0.025);
});

test("at a load of 60 %, the server ends with two requests for each call, and answers none in time", () => {
  for (const seed of seeds(3)) {
    const text = `scenario client-server\nseed ${seed}\nset load 60%`;
    const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
    while (run.time < 4 * 3_600 * SECOND && isAnswering(run)) run.seek(run.time + 300 * SECOND);
    expect(totalsAt(countsOf(run).requests, run.time).mean).toBe(2);
    // The overload persists, so no call is answered in the next 15 minutes.
    const { answered } = countsOf(run);
    run.seek(run.time + 900 * SECOND);
    expect(countsOf(run).answered, `seed ${seed}`).toBe(answered);
  }
});

test("of the calls that fail because messages are lost, 47 of 100 have been served", () => {
  const runs = seeds(4).map((seed) =>
    played(seed, 1_800, "30%", 60, "loss all 10%\nrule retry off"),
  );
  const share = wasted(runs) / sum(runs, "givenUp");
  console.log(`served of the failed: ${share.toFixed(3)} measured, 0.474 computed`);
  expect(Math.abs(share - 0.9 / 1.9)).toBeLessThan(4 * Math.sqrt(0.25 / sum(runs, "givenUp")));
});
