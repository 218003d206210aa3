/**
 * Measures the Workshop, and prints each result next to its baseline and its target. The ratios use CPU time, and the
 * Rafts alternate in one process, so that a change in the machine's load affects both sides of their ratio.
 */
import { execFileSync } from "node:child_process";
import { readProgram } from "../../src/cli/read-program.ts";
import { scenario as replication } from "../../src/lessons/raft-replication/scenario.ts";
import type { LessonScenario } from "../../src/sdk/lesson-scenario.ts";
import { emptyScript, type Script } from "../../src/sim/intervention.ts";
import { WORKSHOP, type Program } from "../../src/sim/program.ts";
import { Run } from "../../src/sim/run.ts";
import { SECOND } from "../../src/sim/time.ts";
import { openWorkshop } from "../../src/workshop/node.ts";
import { parametersOf, type TestOptions } from "../../src/workshop/options/options.ts";
import { finish, runTests } from "../../src/workshop/testing/run-tests.ts";
import { cpuTime } from "./playback.ts";
import * as election from "./steady-raft.ts";

/** V8 keeps optimizing the built-in Rafts for several rounds, and the time that its compiler takes would count against them. */
const WARM_UP_ROUNDS = 8;
/** A built-in Raft's round is so short that one major garbage collection can double it, so it takes many to average out. */
const ROUNDS = 24;
/** The messages that one round of a Raft delivers. */
const MESSAGES = 10_000;
/** The number of processes that each time one broadcast test, and the argument that tells them to. */
const NEW_PROCESSES = 5;
const COLD = "--cold";

/** Forwards each new value to its neighbors, and retries until they acknowledge it. */
const BROADCAST = `
import { node, on, reply, rpc } from "netsplit";
const seen = new Set();
async function forward(dest, message) {
  for (;;) {
    try { return await rpc(dest, { type: "broadcast", message }, { timeout: 500 }); } catch {}
  }
}
on("broadcast", ({ message }, request) => {
  reply(request);
  if (seen.has(message)) return;
  seen.add(message);
  for (const id of node.neighbors) if (id !== request.src) forward(id, message);
});
on("read", (_, request) => reply(request, { messages: [...seen] }));`;

const median = (values: readonly number[]) => values.toSorted((a, b) => a - b)[values.length >> 1]!;
const whole = (value: number) => Math.round(value).toLocaleString("en");
const verdict = (isMet: boolean) => (isMet ? "met" : "MISSED");

function print(label: string, ...columns: string[]): void {
  console.log(`  ${label.padEnd(44)}${columns.map((text) => text.padStart(11)).join("")}`);
}

function scriptOf(program: Program, options: TestOptions): Script {
  return { ...emptyScript(WORKSHOP, 1), program, parameters: parametersOf(options) };
}

/** The times that a test took and simulated, in seconds. `cpu` includes V8's compiler threads. */
type Times = Readonly<Record<"wall" | "cpu" | "simulated", number>>;

/** Runs Gossip Glomers' fault-tolerant broadcast test, starting from the program's text. */
async function timeBroadcast(seeds: number): Promise<Times> {
  const program = { main: "main.js", files: { "main.js": BROADCAST } };
  const options: TestOptions = {
    workload: "broadcast",
    nodes: 5,
    rate: 10,
    timeLimit: 20,
    searchSteps: 0,
    nemesis: ["partition"],
    seeds,
  };
  const [start, wallStart] = [cpuTime(), performance.now()];
  const scenario = await openWorkshop(program);
  const result = finish(
    runTests(scenario, { script: scriptOf(program, options), options, seed: 1 }),
  );
  const [cpu, wall] = [cpuTime() - start, (performance.now() - wallStart) / 1000];
  if (result.failure) throw new Error(result.failure.sentence);
  return { wall, cpu, simulated: result.simulated / SECOND };
}

function timeInNewProcess(): Times {
  const args = [...process.execArgv, process.argv[1]!, COLD];
  return JSON.parse(execFileSync(process.execPath, args, { encoding: "utf8" })) as Times;
}

async function measureBroadcast(): Promise<void> {
  print("Five-node broadcast with partitions", "wall s", "CPU s", "simulated", "ratio", "target");
  const cold = Array.from({ length: NEW_PROCESSES }, timeInNewProcess).sort(
    (a, b) => a.cpu - b.cpu,
  );
  for (const [label, { wall, cpu, simulated }] of [
    [`One seed in a new process (median of ${NEW_PROCESSES})`, cold[NEW_PROCESSES >> 1]!],
    ["Ten seeds", await timeBroadcast(10)],
  ] as const) {
    const ratio = simulated / cpu;
    print(
      label,
      wall.toFixed(2),
      cpu.toFixed(2),
      `${whole(simulated)} s`,
      `1/${whole(ratio)}`,
      "≤ 1/30",
      verdict(ratio >= 30),
    );
  }
}

/** Returns the messages per CPU second of a run with its trace, checkpoints, and checks. */
function rateOf(scenario: LessonScenario, script: Script): number {
  const start = cpuTime();
  const run = new Run(scenario, script);
  while (run.world.counters.delivered < MESSAGES)
    if (run.advance(run.time + SECOND)) throw new Error("A node failed or violated an invariant.");
  return run.world.counters.delivered / (cpuTime() - start);
}

async function measureRaft(): Promise<void> {
  const program = readProgram("src/workshop/testing/fixtures/raft.js");
  const scenario = await openWorkshop(program);
  // Like the replication lesson, it has five servers and two clients, and it checks linearizability.
  const options = {
    workload: "lin-kv",
    nodes: 5,
    concurrency: 2,
    rate: 2,
    timeLimit: 600,
  } as const;
  const script = scriptOf(program, options);
  const rounds = Array.from({ length: WARM_UP_ROUNDS + ROUNDS }, () => [
    rateOf(scenario, script),
    rateOf(replication, emptyScript(replication.id, 1)),
    rateOf(election.steady, election.script),
  ]).slice(WARM_UP_ROUNDS);
  // Every round has about as many messages, so the harmonic mean is the rate over all of them.
  const overall = (column: number) =>
    ROUNDS / rounds.reduce((sum, round) => sum + 1 / round[column]!, 0);
  print("Raft's messages per CPU second", "program", "built-in", "ratio", "target");
  for (const [label, column] of [
    ["Against the replication lesson", 1],
    ["Against the election lesson (fewer checks)", 2],
  ] as const) {
    const [own, baseline] = [overall(0), overall(column)];
    const ratio = own / baseline;
    print(
      label,
      whole(own),
      whole(baseline),
      `× ${ratio.toFixed(2)}`,
      "≥ 0.25",
      verdict(ratio >= 0.25),
    );
  }

  const run = new Run(scenario, script);
  run.seek(60 * SECOND);
  const seeks = Array.from({ length: 21 }, (_, i) => {
    const start = cpuTime();
    run.seek((((i * 37) % 59) + 1) * SECOND);
    return 1000 * (cpuTime() - start);
  });
  console.log();
  print("Median seek in a minute of Raft (CPU ms)", median(seeks).toFixed(1));
}

if (process.argv[2] === COLD) console.log(JSON.stringify(await timeBroadcast(1)));
else {
  await measureBroadcast();
  console.log();
  await measureRaft();
}
