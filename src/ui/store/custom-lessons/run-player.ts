import type { PlayedRun, RefusedRun } from "../../../course/lessons/check-runs.ts";
import { playRun } from "../../../worker/messages/played-run.ts";
import { repeatWhileLost } from "../lost-files.ts";
import { openPort, type Port, type WorkerLike } from "../port.ts";

/** How many results are kept. It's more than a lesson can have runs, so an edit simulates only the run that changed. */
const KEPT = 120;
/** How long one run may take before it counts as a problem, in wall ms. */
const TIMEOUT = 30_000;

const ignore = (): void => undefined;

/** Simulates the editor's runs, one at a time, in a worker of their own. */
export class RunPlayer {
  #port: Port | null = null;
  #queue: Promise<unknown> = Promise.resolve();
  #isClosed = false;
  readonly #results = new Map<string, Promise<PlayedRun | RefusedRun>>();

  constructor(private readonly makeWorker: () => WorkerLike) {}

  play(script: string): Promise<PlayedRun | RefusedRun> {
    const result =
      this.#results.get(script) ?? (this.#queue = this.#queue.then(() => this.#simulate(script)));
    this.#results.delete(script);
    this.#results.set(script, result as Promise<PlayedRun | RefusedRun>);
    if (this.#results.size > KEPT) this.#results.delete(this.#results.keys().next().value!);
    return this.#results.get(script)!;
  }

  close(): void {
    this.#isClosed = true;
    this.#port?.close();
  }

  #simulate(script: string): Promise<PlayedRun | RefusedRun> {
    const attempt = async (): Promise<PlayedRun | RefusedRun> => {
      if (!this.#isClosed && this.#port?.broken !== false)
        this.#port = openPort(this.makeWorker(), ignore, ignore);
      const port = this.#port;
      if (!port) return { why: "the editor was closed", line: 0 };
      let isSlow = false;
      const timer = setTimeout(() => {
        isSlow = true;
        port.close();
      }, TIMEOUT);
      const run = await playRun((request) => port.request(request), script);
      clearTimeout(timer);
      return isSlow
        ? { why: "this run takes too long to simulate; lower its “until” time", line: 0 }
        : run;
    };
    return repeatWhileLost(attempt, () => !this.#isClosed, ignore);
  }
}
