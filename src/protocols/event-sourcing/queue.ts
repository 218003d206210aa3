/** A durable queue that keeps all that it is sent, also twice. Its one consumer fetches by offset, and waits if there is nothing new. */
import { listProtocol } from "#sdk";
import type { AccountEvent } from "./account.ts";
import { BATCH, VIEW, type Batch, type Fetch, type Message, type Publish } from "./messages.ts";

export interface Queue {
  /** On disk. */
  readonly events: readonly AccountEvent[];
  /** The offset that its consumer has last waited at. */
  readonly wanted: number;
}

const { machine, assign, persist, reply, send } = listProtocol<
  Queue,
  Record<never, never>,
  Message
>()({
  guards: {
    "has that": ({ events }, { offset }: Fetch) => offset < events.length,
    "has something new": ({ events, wanted }) => wanted < events.length,
  },
  delays: {},
});

function batch({ events }: Queue, offset: number): Batch {
  return { type: "Batch", offset, events: events.slice(offset, offset + BATCH) };
}

export const queue = machine({
  id: "queue",
  context: ({ input }) => ({ events: [], wanted: 0, ...input.disk }),
  initial: "idle",
  on: {
    Publish: {
      actions: [
        assign(({ events }, more: Publish) => ({ events: [...events, ...more.events] })),
        persist(({ events }) => ({ events })),
        reply((_, { events }: Publish) => ({ type: "Published", version: events.at(-1)!.version })),
      ],
    },
    Fetch: [
      { guard: "has that", actions: reply((here, { offset }: Fetch) => batch(here, offset)) },
      { target: ".awaited", actions: assign((_, { offset }: Fetch) => ({ wanted: offset })) },
    ],
  },
  states: {
    idle: {},
    awaited: {
      always: {
        guard: "has something new",
        target: "idle",
        actions: send((here) => ({ to: VIEW, message: batch(here, here.wanted) })),
      },
    },
  },
});
