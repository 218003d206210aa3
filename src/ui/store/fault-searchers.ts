import type { FaultSearchCall, Problem, Searcher } from "../../worker/messages/fault-search.ts";

/** More workers than this would add memory but little speed, because most searches end within a few runs. */
const MAX_WORKERS = 4;

/**
 * Starts the workers for one fault search, leaving a core for the page. A searcher's methods reject if its worker
 * crashes. The workers are terminated when `signal` aborts.
 */
export function startSearchers(problem: Problem, cores: number, signal: AbortSignal): Searcher[] {
  return Array.from({ length: Math.max(1, Math.min(MAX_WORKERS, cores - 1)) }, () => {
    const worker = new Worker(new URL("../../worker/fault-search.worker.ts", import.meta.url), {
      type: "module",
    });
    signal.addEventListener("abort", () => worker.terminate());
    // A worker can fail to load before its first call, so the failure has to be remembered.
    const crashed = new Promise<string>((resolve) =>
      worker.addEventListener("error", (event) => {
        event.preventDefault();
        resolve(event.message || "it failed to load");
      }),
    );
    const call = <Reply>(message: FaultSearchCall) =>
      new Promise<Reply>((resolve, reject) => {
        worker.addEventListener("message", ({ data }) => resolve(data as Reply), { once: true });
        void crashed.then((why) => reject(new Error(why)));
        worker.postMessage(message);
      });
    return { plan: () => call({ problem }), attempt: (candidate) => call({ problem, candidate }) };
  });
}
