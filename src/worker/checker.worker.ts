/** The checker's worker. A check is synchronous, so the page cancels one by terminating and replacing the worker. */
import type { CheckerRequest } from "./messages/checking.ts";
import { answer } from "./checker-host.ts";

/** The minimum time between progress messages, in wall ms. */
const PROGRESS_INTERVAL = 120;

self.addEventListener("message", ({ data }: MessageEvent<CheckerRequest>) => {
  handleRequest(data);
});

function handleRequest(data: CheckerRequest): void {
  let sentAt = performance.now();
  answer(
    data,
    (reply) => {
      if (reply.type === "progress") {
        if (performance.now() - sentAt < PROGRESS_INTERVAL) return;
        sentAt = performance.now();
      }
      self.postMessage(reply);
    },
    () => performance.now(),
  );
}
