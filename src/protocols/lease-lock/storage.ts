/**
 * The storage that the lock protects: one count, which holders read and write. It serves one request after another. With each comes a
 * fencing token (Kleppmann 2016); the greatest that it has seen is the fence, and a node that comes with a smaller one is refused.
 *
 * In this variant reads bear the token, too. So from the moment on at which a holder has read, nothing of an older holder is taken,
 * and what it writes rests on what still stands there; with tokens on writes alone, an older holder’s write could still fall between the two.
 * The fence is on disk. A copy of a write that was taken is answered and not taken again.
 */
import { listProtocol } from "#sdk";
import type { LeaseMessage } from "./messages.ts";
import type { logEvents, Served } from "./text.ts";
import { serve, initialContext, type StorageConfig, type StorageContext } from "./storage-state.ts";

const { assign, machine, log, persist, send } = listProtocol<
  StorageContext,
  typeof logEvents,
  LeaseMessage
>()({
  guards: { "has a request": ({ queue }) => queue.length > 0 },
  delays: { serviceTime: ({ config }) => config.serviceTime },
});

const served = (storage: StorageContext) => serve(storage, storage.queue[0]!);

/** Before what it changes: it tells what stood there. */
const logServed = (["read", "wrote", "refused", "copy"] as const).map((name) =>
  log(name, (storage): Served | null => {
    if (served(storage).note !== name) return null;
    const { client, request } = storage.queue[0]!;
    const { op, token } = request;
    const { newest, value: before } = storage;
    const write = request.type === "Write" ? { value: request.value } : {};
    return { client, op, token, newest, before, ...write };
  }),
);

/** The storage. `config` of its node is {@link StorageConfig}. */
export const storageNode = machine({
  id: "storage",
  context: ({ input }) => ({
    ...initialContext(input.disk, input.config as StorageConfig, input.settings.rules),
  }),
  initial: "ready",
  on: {
    Read: {
      actions: assign(({ queue }, { from: client, op, token }) => ({
        queue: [...queue, { client, request: { type: "Read", op, token } }],
      })),
    },
    Write: {
      actions: assign(({ queue }, { from: client, op, token, value }) => ({
        queue: [...queue, { client, request: { type: "Write", op, token, value } }],
      })),
    },
  },
  states: {
    ready: { always: { guard: "has a request", target: "serving" } },
    serving: {
      after: {
        serviceTime: {
          target: "ready",
          actions: [
            persist((storage) => {
              const { changes } = served(storage);
              return Object.keys(changes).length === 0 ? null : changes;
            }),
            send((storage) => {
              const { answer: message } = served(storage);
              return message && { to: storage.queue[0]!.client, message };
            }),
            ...logServed,
            assign((storage) => ({ ...served(storage).changes, queue: storage.queue.slice(1) })),
          ],
        },
      },
    },
  },
});
