/** One of the search's workers: orders in, replies out. Between its slices it receives a request to end. */
import type { SearchCall, SearchReply } from "./messages/searching.ts";
import { loadScenario, scenarioIds } from "./scenarios.ts";
import { carryOut, explain, usual } from "./searching.ts";

const library = { ids: scenarioIds, load: loadScenario };
const send = (reply: SearchReply): void => self.postMessage(reply);

/** A task of its own after everything that waits; a timeout would be held back the more often it is used. */
const { port1, port2 } = new MessageChannel();
let next: (() => void) | null = null;
port1.addEventListener("message", () => next?.());
port1.start();

let stopped = false;

self.addEventListener("message", ({ data }: MessageEvent<SearchCall>) => {
  switch (data.type) {
    case "usual":
      void usual(data.script, library).then(send);
      return;
    case "explain":
      void explain(data.script, data.monitor, library).then(send);
      return;
    case "stop":
      stopped = true;
      return;
    case "search":
      stopped = false;
      void carryOut(
        data,
        library,
        {
          now: () => performance.now(),
          breathe: () =>
            new Promise((resolve) => {
              next = resolve;
              port2.postMessage(null);
            }),
          stopped: () => stopped,
        },
        send,
      );
      return;
    default:
      data satisfies never;
  }
});
