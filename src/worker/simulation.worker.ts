/** The simulation's worker: requests in, replies out, one at a time and in order. */
import type { Numbered, Progress, Reply, Request, Stop } from "./messages/index.ts";
import { Host } from "./host.ts";
import { loadScenario, scenarioIds } from "./scenarios.ts";

/** A long advance hands over a frame after so many wall ms; the page then asks on. */
const SLICE = 24;
/** A long seek tells how far it has come so often, in wall ms. */
const REPORT = 250;

/** The request that is being answered, and the last one that the page wants stopped. */
let current = 0;
let stopped = 0;
let reported = 0;

function slice(): () => boolean {
  const until = performance.now() + SLICE;
  return () => performance.now() > until;
}

async function goesOn(progress: Progress): Promise<boolean> {
  if (performance.now() - reported < REPORT) return true;
  self.postMessage(progress);
  // Lets a `stop` in.
  await new Promise((resolve) => setTimeout(resolve));
  reported = performance.now();
  return current > stopped;
}

const host = new Host({ ids: scenarioIds, load: loadScenario }, slice, goesOn);

let last: Promise<void> = Promise.resolve();

self.addEventListener("message", ({ data }: MessageEvent<Numbered<Request | Stop>>) => {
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
