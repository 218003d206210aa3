/** A search worker. It yields between time slices so that it can receive a stop request. */
import type { SearchCall, SearchReply } from "./messages/searching.ts";
import { loadScenario, scenarioIds } from "./scenarios.ts";
import { runSearch, explain, defaultBudget } from "./search-host.ts";

const library = { ids: scenarioIds, load: loadScenario };
const send = (reply: SearchReply): void => self.postMessage(reply);

/** Yields to the event loop through a message channel, because browsers throttle nested timeouts. */
const { port1, port2 } = new MessageChannel();
let next: (() => void) | null = null;
port1.addEventListener("message", () => next?.());
port1.start();

let stopped = false;

self.addEventListener("message", ({ data }: MessageEvent<SearchCall>) => {
  switch (data.type) {
    case "usual":
      void defaultBudget(data.script, library).then(send);
      return;
    case "explain":
      void explain(data.script, data.monitor, library).then(send);
      return;
    case "stop":
      stopped = true;
      return;
    case "search":
      stopped = false;
      void runSearch(
        data,
        library,
        {
          now: () => performance.now(),
          yieldToEventLoop: () =>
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
