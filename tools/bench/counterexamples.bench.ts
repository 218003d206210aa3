/**
 * Measures how long “Find a counterexample” takes. For each rule of each lesson, it turns the rule off and runs two new
 * workers until one has found and shrunk a counterexample. Times are CPU seconds per worker, so other load on the
 * machine has little effect.
 *
 * A full run is slow. `NETSPLIT_LESSONS=cap,paxos` and `NETSPLIT_SEARCH_SEEDS=1,2` select a subset, and
 * `NETSPLIT_UNAIDED=1` turns off the hints from the lessons' saved counterexamples.
 */
import { isMainThread, parentPort, Worker, workerData } from "node:worker_threads";
import { listLessons, scenarioNamed } from "../../src/cli/lessons.ts";
import { emptyScript } from "../../src/sim/intervention.ts";
import { search } from "../../src/search/search.ts";
import { report } from "./report.ts";

const WORKERS = 2;
/** The time limit for one search, in seconds. A search that reaches it counts as having found nothing. */
const MAX_SECONDS = 30;

interface SearchJob {
  readonly lesson: string;
  readonly rule: string;
  readonly seed: number;
  readonly index: number;
}

async function work({ lesson, rule, seed, index }: SearchJob): Promise<void> {
  const scenario = await scenarioNamed(lesson);
  const request = {
    script: { ...emptyScript(lesson, 1), rules: { [rule]: false } },
    from: 0,
    allowance: null,
    target: null,
    method: "both" as const,
    seed,
    runs: null,
    states: null,
    worker: { index, of: WORKERS },
    unaided: process.env["NETSPLIT_UNAIDED"] !== undefined,
  };
  const steps = search(scenario, request);
  while (!steps.next().done) continue;
  parentPort!.postMessage("found");
}

/** Returns the CPU seconds per worker that one search takes, or `MAX_SECONDS` if it finds nothing. */
async function timeSearch(job: Omit<SearchJob, "index">): Promise<number> {
  const before = process.cpuUsage();
  const spent = (): number => {
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1e6 / WORKERS;
  };
  const workers = Array.from(
    { length: WORKERS },
    (_, index) => new Worker(new URL(import.meta.url), { workerData: { ...job, index } }),
  );
  let watch: NodeJS.Timeout | undefined;
  const seconds = await new Promise<number>((resolve) => {
    watch = setInterval(() => spent() >= MAX_SECONDS && resolve(MAX_SECONDS), 100);
    for (const worker of workers) {
      worker.on("message", () => resolve(spent()));
      worker.on("error", ({ message }) => console.log(`  a worker died: ${message}`));
    }
    let alive = WORKERS;
    for (const worker of workers) worker.on("exit", () => --alive === 0 && resolve(MAX_SECONDS));
  });
  clearInterval(watch);
  await Promise.all(workers.map((worker) => worker.terminate()));
  return seconds;
}

async function measure(): Promise<void> {
  const lessons =
    process.env["NETSPLIT_LESSONS"]?.split(",") ?? (await listLessons()).map(({ id }) => id);
  const seeds = (process.env["NETSPLIT_SEARCH_SEEDS"] ?? "1,2,3,4,5").split(",").map(Number);
  const times: number[] = [];
  for (const lesson of lessons) {
    for (const { id: rule } of (await scenarioNamed(lesson)).rules) {
      const ruleTimes: number[] = [];
      for (const seed of seeds) ruleTimes.push(await timeSearch({ lesson, rule, seed }));
      times.push(...ruleTimes);
      const columns = ruleTimes.map((seconds) => seconds.toFixed(1).padStart(6)).join("");
      console.log(`  ${`${lesson}/${rule}`.padEnd(48)}${columns}`);
    }
  }
  const total = times.reduce((sum, seconds) => sum + seconds, 0);
  const over = (seconds: number): number => times.filter((time) => time >= seconds).length;
  console.log(
    `  ${times.length} searches in ${total.toFixed(0)} s; ${over(10)} took 10 s or more, ${over(MAX_SECONDS)} found nothing in ${MAX_SECONDS} s`,
  );
  report("bad runs found and made short", (3_600 * times.length) / total, "an hour");
}

await (isMainThread ? measure() : work(workerData as SearchJob));
