import type {
  Numbered,
  Opening,
  Preload,
  Progress,
  Reply,
  Request,
  Stop,
} from "../../worker/messages/index.ts";

/** The subset of `Worker` that the page uses. Tests supply fakes. */
export interface WorkerLike {
  postMessage(message: unknown): void;
  terminate(): void;
  onmessage: ((event: MessageEvent) => void) | null;
  onerror: ((event: ErrorEvent) => void) | null;
  onmessageerror: ((event: MessageEvent) => void) | null;
}

/** The connection to the worker. Replies come in the order of the requests. */
export interface Port {
  request(request: Request): Promise<Reply>;
  /** Interrupts any long-running requests that have been sent so far. */
  stop(): void;
  /** Has the worker prepare a scene that is likely to be opened next. */
  preload(opening: Opening): void;
  /** The number of requests that are waiting for a reply. */
  readonly outstanding: number;
  /** Whether the worker has crashed or been closed. */
  readonly broken: boolean;
  close(): void;
}

/**
 * Connects to a worker, numbering the requests and matching the replies to them.
 *
 * @param receive gets every reply in order, before the request's promise resolves. Frames are deltas, so none can be
 * skipped.
 * @param fail is called once, with an error message, if the worker crashes.
 */
export function openPort(
  worker: WorkerLike,
  receive: (reply: Reply) => void,
  fail: (message: string) => void,
  onProgress?: (progress: Progress) => void,
): Port {
  let last = 0;
  let broken = false;
  const waiting = new Map<number, (reply: Reply) => void>();

  const rejectAll = (why: string, isLost = false): void => {
    for (const answer of waiting.values())
      answer({ type: "refused", why, line: 0, ...(isLost && { isLost }) });
    waiting.clear();
  };

  const onCrash = (why: string | null): void => {
    if (broken) return;
    broken = true;
    worker.terminate();
    const message =
      why === null
        ? "The simulation couldn’t be loaded."
        : `The simulation stopped working (${why}).`;
    rejectAll(message, why === null);
    fail(message);
  };

  worker.onmessage = (event) => {
    if (broken) return;
    const reply = event.data as Numbered<Reply> | Progress;
    if (reply.type === "progress") return onProgress?.(reply);
    receive(reply);
    const answer = waiting.get(reply.request);
    waiting.delete(reply.request);
    answer?.(reply);
  };
  worker.onerror = (event) => {
    event.preventDefault?.();
    // The event has no message if one of the worker's files was lost.
    onCrash(event.message || null);
  };
  worker.onmessageerror = () => onCrash("its response was unreadable");

  return {
    request(request) {
      if (broken) {
        const why = "The simulation stopped working.";
        return Promise.resolve({ type: "refused", why, line: 0 });
      }
      last += 1;
      const numbered: Numbered<Request> = { ...request, request: last };
      return new Promise((resolve) => {
        waiting.set(numbered.request, resolve);
        worker.postMessage(numbered);
      });
    },
    stop() {
      if (waiting.size > 0)
        worker.postMessage({ type: "stop", request: last } satisfies Numbered<Stop>);
    },
    preload: (opening) => worker.postMessage({ type: "preload", opening } satisfies Preload),
    get outstanding() {
      return waiting.size;
    },
    get broken() {
      return broken;
    },
    close() {
      broken = true;
      worker.terminate();
      rejectAll("The simulation was closed.");
    },
  };
}
