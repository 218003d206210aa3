/** Runs the counterexample search on Node's worker threads. The browser uses the same pool code with Web Workers. */
import { Worker } from "node:worker_threads";
import type { Explored, Found, Outcome, Report, SearchRequest } from "../search/request.ts";
import { SearchPool, type SpawnWorker, type WorkerEvent } from "../worker/messages/search-pool.ts";
import { UsageError } from "./usage.ts";

/** A message from a worker thread. */
export type WorkerReply =
  | { readonly type: "report"; readonly report: Report }
  | { readonly type: "outcome"; readonly outcome: Outcome }
  | { readonly type: "rejected"; readonly message: string };

/** The combined result of all workers. */
export interface PoolResult {
  readonly found: Found | null;
  readonly explored: Explored;
  /** The elapsed wall time. */
  readonly seconds: number;
  /** Whether the abort signal ended the search. */
  readonly interrupted: boolean;
}

/**
 * Runs one search thread per request. The search ends when a thread has found and minimized a counterexample, all
 * threads are done, time runs out, or `signal` aborts. If it ends while a counterexample is being minimized, that
 * counterexample is still returned.
 * @param file The module that each thread runs.
 * @param timeLimit In wall-clock ms.
 * @param warn Receives a message when a thread crashes.
 * @throws UsageError if the request is invalid.
 */
export async function searchInPool(
  file: URL,
  requests: readonly SearchRequest[],
  timeLimit: number,
  signal: AbortSignal,
  warn: (message: string) => void,
): Promise<PoolResult> {
  const start = performance.now();
  const bestByWorker = new Map<number, Found>();
  const exits: Promise<unknown>[] = [];
  const spawn: SpawnWorker<SearchRequest, Found> = (emit, index) => {
    const worker = new Worker(file);
    worker.on("message", (reply: WorkerReply) => {
      if (reply.type !== "rejected") {
        const best = reply.type === "report" ? reply.report.best : reply.outcome.found;
        if (best) bestByWorker.set(index, best);
        else bestByWorker.delete(index);
      }
      emit(toEvent(reply));
    });
    worker.on("error", (error) =>
      emit({ type: "crashed", message: error instanceof Error ? error.message : String(error) }),
    );
    worker.on("exit", (code) => emit({ type: "crashed", message: `exit code ${code}` }));
    return {
      search: (request) => worker.postMessage(request),
      terminate: () => void exits.push(worker.terminate()),
    };
  };

  let settle!: (rejection: string | null) => void;
  const settled = new Promise<string | null>((resolve) => {
    settle = resolve;
  });
  const pool = new SearchPool(spawn, {
    onFound: () => true,
    onCrashed: (message, index) =>
      warn(`search worker ${index + 1} of ${requests.length} crashed (${message})`),
    onFinished: () => settle(null),
    onRejected: settle,
  });
  const stop = (): void => pool.stop();
  pool.start(requests);
  const timer = setTimeout(stop, signal.aborted ? 0 : timeLimit);
  signal.addEventListener("abort", stop);
  const rejection = await settled;
  clearTimeout(timer);
  signal.removeEventListener("abort", stop);

  const seconds = (performance.now() - start) / 1000;
  await Promise.all(exits);
  if (rejection !== null) throw new UsageError(rejection);
  const [shortest = null] = [...bestByWorker.values()].toSorted(
    (a, b) => a.interventions - b.interventions || a.events - b.events,
  );
  return {
    found: shortest,
    explored: { ...pool.progress.explored, complete: pool.allComplete },
    seconds,
    interrupted: signal.aborted,
  };
}

function toEvent(reply: WorkerReply): WorkerEvent<Found> {
  switch (reply.type) {
    case "report": {
      const { phase, explored, best } = reply.report;
      return { type: "progress", progress: { phase, explored, best: best?.interventions ?? null } };
    }
    case "outcome":
      return { type: "done", result: reply.outcome.found, explored: reply.outcome.explored };
    case "rejected":
      return reply;
  }
}
