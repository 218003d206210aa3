/** The worker thread of `netsplit search` and `netsplit fuzz`. It runs each request it receives and reports its progress. */
import { parentPort } from "node:worker_threads";
import { SearchError } from "../search/fault-budget.ts";
import type { SearchRequest } from "../search/request.ts";
import { search } from "../search/search.ts";
import { scenarioNamed } from "./lessons.ts";
import type { WorkerReply } from "./search-pool.ts";

/** The time between progress reports, in wall ms. */
const REPORT_INTERVAL = 100;

const send = (reply: WorkerReply): void => parentPort?.postMessage(reply);

async function handle(request: SearchRequest): Promise<void> {
  try {
    const steps = search(await scenarioNamed(request.script.scenario), request);
    let lastReport = performance.now();
    for (;;) {
      const step = steps.next();
      if (step.done) return send({ type: "outcome", outcome: step.value });
      if (performance.now() - lastReport < REPORT_INTERVAL) continue;
      lastReport = performance.now();
      send({ type: "report", report: step.value });
    }
  } catch (error) {
    if (!(error instanceof SearchError)) throw error;
    send({ type: "rejected", message: error.message });
  }
}

// An unhandled rejection ends the thread, which the pool reports as a crash.
parentPort?.on("message", (request: SearchRequest) => void handle(request));
