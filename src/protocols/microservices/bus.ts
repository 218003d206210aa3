/** An enterprise service bus for synchronous calls: it translates each message and routes it. A crash loses the messages inside. */
import { MILLISECOND, protocol } from "#sdk";
import type { logEvents } from "./text.ts";
import type { ShopMessage } from "./messages.ts";

export interface Bus {
  /** The messages that the bus hasn't forwarded yet, oldest first. */
  readonly inside: readonly ShopMessage[];
}

const { machine, action } = protocol<ShopMessage, typeof logEvents, Bus>()({
  initialContext: () => ({ inside: [] }),
  guards: { "has a message": ({ inside }) => inside.length > 0 },
  delays: { translation: () => MILLISECOND },
});

/** Copies a message without the fields that the simulator adds on delivery. */
function copyOf(message: ShopMessage): ShopMessage {
  const { type, id, attempt } = message;
  return type === "Request"
    ? { type, id, attempt, service: message.service }
    : { type, id, attempt };
}

const accept = {
  actions: action((node, message: ShopMessage) =>
    node.assign({ inside: [...node.context.inside, copyOf(message)] }),
  ),
};

const route = action((node) => {
  const { inside } = node.context;
  const message = inside[0]!;
  node.assign({ inside: inside.slice(1) });
  node.send(message.type === "Request" ? message.service : "shop", message);
});

export const bus = machine({
  id: "bus",
  on: { Request: accept, Response: accept, Rejected: accept },
  initial: "idle",
  states: {
    idle: { always: { guard: "has a message", target: "translating" } },
    translating: { after: { translation: { target: "idle", actions: route } } },
  },
});
