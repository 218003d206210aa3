/** The simulation worker. It handles requests one at a time, in order. */
import { answerPings } from "./answer-pings.ts";
import type { Numbered, Preload, Progress, Reply, Request, Stop } from "./messages/index.ts";
import { Host } from "./host.ts";
import { loadScenario, scenarioIds } from "./scenarios.ts";

/** The longest that an `advance` request computes before it replies, in wall ms. The page then requests the rest. */
const SLICE = 24;
/** How often a long seek reports progress, in wall ms. */
const REPORT = 250;

/**
 * `current` is the ID of the request being handled, and `stopped` is the latest request ID that the page has canceled.
 */
let current = 0;
let stopped = 0;
let reported = 0;

function slice(): () => boolean {
  const until = performance.now() + SLICE;
  return () => performance.now() > until;
}

const nextTask = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

async function shouldContinue(progress: Progress): Promise<boolean> {
  if (performance.now() - reported < REPORT) return true;
  self.postMessage(progress);
  // Yield to the event loop so that a `stop` message can arrive.
  await nextTask();
  reported = performance.now();
  return current > stopped;
}

const host = new Host({ ids: scenarioIds, load: loadScenario }, slice, shouldContinue);

let last: Promise<void> = Promise.resolve();

answerPings();
self.addEventListener("message", ({ data }: MessageEvent<Numbered<Request | Stop> | Preload>) => {
  if (data.type === "preload")
    return void host.preload({ type: "open", ...data.opening }, nextTask);
  if (data.type === "stop") {
    stopped = data.request;
    return;
  }
  last = last.then(async () => {
    current = data.request;
    reported = performance.now();
    const reply: Reply = await host.answer(data);
    self.postMessage({ ...reply, request: data.request } satisfies Numbered<Reply>);
  });
});
