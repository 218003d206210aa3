/** The judge's worker. It cannot be asked to stop while it thinks: to stop it, the page ends it and makes another. */
import type { CheckerRequest } from "./messages/checking.ts";
import { answer } from "./checking.ts";

/** Progress is sent so often at most, in wall ms. */
const OFTEN = 120;

self.addEventListener("message", ({ data }: MessageEvent<CheckerRequest>) => {
  checker(data);
});

function checker(data: CheckerRequest): void {
  let sentAt = performance.now();
  answer(
    data,
    (reply) => {
      if (reply.type === "progress") {
        if (performance.now() - sentAt < OFTEN) return;
        sentAt = performance.now();
      }
      self.postMessage(reply);
    },
    () => performance.now(),
  );
}
