/**
 * A durable queue that keeps everything it receives, including duplicates. Its one consumer fetches by offset. If
 * there's nothing new, the queue holds the request until there is (long polling).
 */
import { protocol } from "#sdk";
import type { AccountEvent } from "./account.ts";
import { BATCH, VIEW, type Batch, type Fetch, type Message, type Publish } from "./messages.ts";

export interface Queue {
  readonly events: readonly AccountEvent[];
  /** The offset of the latest fetch that had to wait. */
  readonly wanted: number;
}

const { machine, action } = protocol<Message, Record<never, never>, Queue>()({
  initialContext: () => ({ events: [], wanted: 0 }),
  durable: ["events"],
  guards: {
    "has that offset": ({ events }, { offset }: Fetch) => offset < events.length,
    "has new events": ({ events, wanted }) => wanted < events.length,
  },
});

function batch({ events }: Queue, offset: number): Batch {
  return { type: "Batch", offset, events: events.slice(offset, offset + BATCH) };
}

const enqueue = action((node, { events }: Publish) => {
  node.assign({ events: [...node.context.events, ...events] });
  node.reply({ type: "Published", version: events.at(-1)!.version });
});
const answerFetch = action((node, { offset }: Fetch) => node.reply(batch(node.context, offset)));
const holdFetch = action((node, { offset }: Fetch) => node.assign({ wanted: offset }));
const answerHeldFetch = action((node) => node.send(VIEW, batch(node.context, node.context.wanted)));

export const queue = machine({
  id: "queue",
  initial: "idle",
  on: {
    Publish: { actions: enqueue },
    Fetch: [
      { guard: "has that offset", actions: answerFetch },
      { target: ".awaited", actions: holdFetch },
    ],
  },
  states: {
    idle: {},
    awaited: { always: { guard: "has new events", target: "idle", actions: answerHeldFetch } },
  },
});
