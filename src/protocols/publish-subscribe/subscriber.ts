/** A plain subscriber: the broker sends it each new event once, and it acknowledges nothing. */
import { protocol, SECOND } from "#sdk";
import type { logEvents } from "./text.ts";
import { BROKER, type Msg, type TopicMessage } from "./messages.ts";

const { machine, action } = protocol<TopicMessage, typeof logEvents>()({
  delays: { subscribeRetry: () => SECOND, renewal: () => 10 * SECOND },
});

const subscribe = action((node) => node.send(BROKER, { type: "Subscribe" }));
const logEvent = action((node, { entry }: Msg<"Notify">) => node.log("notified", entry));

export const subscriberNode = machine({
  id: "subscriber",
  on: { Notify: { actions: logEvent } },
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
