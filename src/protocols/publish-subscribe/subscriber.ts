/** A plain subscriber: the broker sends it each new event once, and it acknowledges nothing. */
import { protocol, SECOND } from "#sdk";
import type { logEvents } from "./text.ts";
import { BROKER, type Entry, type Msg, type TopicMessage } from "./messages.ts";

export interface Subscriber {
  /** The last few events that arrived. Only the view reads them. */
  readonly recent: readonly Entry[];
}

const { machine, action } = protocol<TopicMessage, typeof logEvents, Subscriber>()({
  initialContext: () => ({ recent: [] }),
  delays: { subscribeRetry: () => SECOND, renewal: () => 10 * SECOND },
});

const subscribe = action((node) => node.send(BROKER, { type: "Subscribe" }));
const showEvent = action((node, { entry }: Msg<"Notify">) => {
  node.assign({ recent: [...node.context.recent.slice(-2), entry] });
  node.log("notified", entry);
});

export const subscriberNode = machine({
  id: "subscriber",
  on: { Notify: { actions: showEvent } },
  initial: "subscribing",
  states: {
    subscribing: {
      entry: subscribe,
      after: { subscribeRetry: { target: "subscribing", reenter: true } },
      on: { Subscribed: "listening" },
    },
    // A broker that restarts forgets its plain subscribers.
    listening: { after: { renewal: "subscribing" } },
  },
});
