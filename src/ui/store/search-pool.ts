/** Runs the counterexample search on Web Workers. The CLI uses the same pool code with Node's worker threads. */
import {
  SearchPool,
  type PoolListener,
  type WorkerEvent,
} from "../../worker/messages/search-pool.ts";
import type {
  SearchCall,
  SearchReply,
  DescribedCounterexample,
} from "../../worker/messages/searching.ts";
import type { WorkerLike } from "./port.ts";

/** A search pool whose workers are Web Workers. */
export type WebSearchPool = SearchPool<
  Extract<SearchCall, { type: "search" }>,
  DescribedCounterexample
>;

/** Creates a pool that calls `createWorker` once per request. */
export function createSearchPool(
  createWorker: () => WorkerLike,
  listener: PoolListener<DescribedCounterexample>,
): WebSearchPool {
  return new SearchPool((emit) => {
    const worker = createWorker();
    worker.onmessage = ({ data }) => {
      const event = toEvent(data as SearchReply);
      if (event) emit(event);
    };
    worker.onerror = (event) => {
      event.preventDefault?.();
      emit({ type: "crashed", message: event.message || "it failed to load" });
    };
    worker.onmessageerror = () => emit({ type: "crashed", message: "its response was unreadable" });
    return {
      search: (request) => worker.postMessage(request),
      stop: () => worker.postMessage({ type: "stop" } satisfies SearchCall),
      terminate: () => worker.terminate(),
    };
  }, listener);
}

/** Translates a worker's reply for the pool. Returns null for replies that aren't part of a search. */
function toEvent(reply: SearchReply): WorkerEvent<DescribedCounterexample> | null {
  switch (reply.type) {
    case "progress":
      return { type: "progress", progress: reply.progress };
    case "found":
      return { type: "done", result: reply.found, explored: reply.explored };
    case "nothing":
      return { type: "done", result: null, explored: reply.explored };
    case "refused":
      return { type: "rejected", message: reply.why };
    case "usual":
    case "explained":
      return null;
  }
}
