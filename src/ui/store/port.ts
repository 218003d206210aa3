import type { Numbered, Progress, Reply, Request, Stop } from "../../worker/messages/index.ts";

/** As much of a `Worker` as the page needs; tests stand in for it. */
export interface WorkerLike {
  postMessage(message: unknown): void;
  terminate(): void;
  onmessage: ((event: MessageEvent) => void) | null;
  onerror: ((event: ErrorEvent) => void) | null;
  onmessageerror: ((event: MessageEvent) => void) | null;
}

/** The connection to the worker. Replies come in the order of the requests. */
export interface Port {
  ask(request: Request): Promise<Reply>;
  /** Cuts short what takes long among the requests so far. */
  stop(): void;
  /** How many requests are not answered yet. */
  readonly outstanding: number;
  /** The worker has stopped working; it answers no more. */
  readonly broken: boolean;
  close(): void;
}

/**
 * Numbers requests and matches replies. `receive` gets every reply in the order of arrival, before the one who asked
 * does: frames are differences and none may be passed over. `fail` is called once, with a sentence, when the worker broke.
 */
export function openPort(
  worker: WorkerLike,
  receive: (reply: Reply) => void,
  fail: (sentence: string) => void,
  onProgress?: (progress: Progress) => void,
): Port {
  let last = 0;
  let broken = false;
  const waiting = new Map<number, (reply: Reply) => void>();

  const refuseAll = (why: string): void => {
    for (const answer of waiting.values()) answer({ type: "refused", why, line: 0 });
    waiting.clear();
  };

  const breakDown = (why: string): void => {
    if (broken) return;
    broken = true;
    worker.terminate();
    const sentence = `The simulation has stopped working (${why}).`;
    refuseAll(sentence);
    fail(sentence);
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
    breakDown(event.message || "it could not be loaded");
  };
  worker.onmessageerror = () => breakDown("an answer could not be read");

  return {
    ask(request) {
      if (broken) {
        const why = "The simulation has stopped working.";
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
    get outstanding() {
      return waiting.size;
    },
    get broken() {
      return broken;
    },
    close() {
      broken = true;
      worker.terminate();
      refuseAll("The simulation was closed.");
    },
  };
}
