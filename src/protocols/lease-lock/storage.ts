/**
 * The storage that the lock protects. It holds one count and serves requests one at a time. Each request carries a
 * fencing token (Kleppmann 2016), and the storage rejects any token lower than the highest it has seen.
 *
 * In this variant, reads carry the token too. Otherwise, an old holder's write could land between a new holder's read
 * and write. The highest token is durable, and a duplicate write is acknowledged but not applied again.
 */
import { protocol, type Received } from "#sdk";
import type { LeaseMessage, StorageRequest } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { serve, initialContext, type StorageConfig, type StorageContext } from "./storage-state.ts";

const { machine, action } = protocol<LeaseMessage, typeof logEvents, StorageContext>()({
  initialContext: ({ disk, config, settings }) =>
    initialContext(disk, config as StorageConfig, settings.rules),
  durable: ["newest", "value", "done", "writes"],
  writeUnchanged: true,
  guards: { "has a request": ({ queue }) => queue.length > 0 },
  delays: { serviceTime: ({ config }) => config.serviceTime },
});

const enqueue = action((node, event: Received<StorageRequest>) => {
  const { from: client, op, token } = event;
  const request: StorageRequest =
    event.type === "Read"
      ? { type: "Read", op, token }
      : { type: "Write", op, token, value: event.value };
  node.assign({ queue: [...node.context.queue, { client, request }] });
});

const serveNext = action((node) => {
  const { queue, newest, value: before } = node.context;
  const { client, request } = queue[0]!;
  const { op, token } = request;
  const { changes, answer, note } = serve(node.context, { client, request });
  node.assign({ ...changes, queue: queue.slice(1), rejected: note === "refused" ? client : null });
  if (answer) node.send(client, answer);
  const write = request.type === "Write" ? { value: request.value } : {};
  node.log(note, { client, op, token, newest, before, ...write });
});

/** The storage. Its node's `config` is a {@link StorageConfig}. */
export const storageNode = machine({
  id: "storage",
  initial: "ready",
  on: { Read: { actions: enqueue }, Write: { actions: enqueue } },
  states: {
    ready: { always: { guard: "has a request", target: "serving" } },
    serving: { after: { serviceTime: { target: "ready", actions: serveNext } } },
  },
});
