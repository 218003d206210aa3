/**
 * A server of the chain (van Renesse & Schneider 2004, §3). The paper has fail-stop servers and reliable FIFO links. Here numbered
 * updates that are sent again stand in for those links, and epochs and leases make a server stop when the master may have removed it.
 * With apportioned queries (CRAQ: Terrace & Freedman 2009) every server answers reads.
 */
import {
  listProtocol,
  ruleOn,
  SECOND,
  type ClientReply,
  type Micros,
  type NodeId,
  type Settings,
  type StepInput,
} from "#sdk";
import type { logEvents } from "./text.ts";
import {
  LEASE,
  LEASED,
  MASTER,
  READ_AT_TAIL,
  RESEND,
  SERVER,
  type Chain,
  type ChainMessage,
  type Read,
  type ReceivedMessage,
} from "./messages.ts";
import { enqueued, READ_TIME, type Batch } from "./read-queue.ts";
import { commit, EMPTY, isDirty, lastSeq, type Replica, type Update } from "./replica.ts";

/** What a server has on disk. */
export interface Stored extends Chain {
  readonly replica: Replica;
  /** Its replica is one of the chain's. Not so from its removal until it has a new copy. */
  readonly complete: boolean;
}

export interface Server extends Stored, Settings {
  readonly id: NodeId;
  /** When its lease ends, by its monotonic clock; 0: it has none. */
  readonly lease: Micros;
  /** Heartbeats for which Sent has waited without an ack. */
  readonly waited: number;
  /** The web server's reads that are waiting or in service. */
  readonly queue: readonly Batch[];
}

/** Whether reads go to any server, and not only to the tail. */
export const readsAnywhere = (settings: Settings) =>
  settings.parameters["reads"] === "apportioned" || !ruleOn(settings, READ_AT_TAIL);

const successor = ({ chain, id }: Server) => chain[chain.indexOf(id) + 1];
const predecessor = ({ chain, id }: Server) => chain[chain.indexOf(id) - 1];
const isTail = ({ chain, id }: Server) => chain.at(-1) === id;
const hasLease = (server: Server, { monotonic }: StepInput) =>
  monotonic < server.lease || !ruleOn(server, LEASED);
const mayRead = (server: Server, step: StepInput) =>
  hasLease(server, step) && (isTail(server) || readsAnywhere(server));

type Request = ReceivedMessage<"ClientRequest">;
type OfEpoch = { readonly epoch: number };
const sameEpoch = (server: Server, { epoch }: OfEpoch) => epoch === server.epoch;
const readOf = ({ from, op, operation }: Request) => ({ client: from, op, key: operation.key! });

/** Those that it lacks. After a gap it takes none: the missing ones will be sent again. */
function lacking(server: Server, { updates }: ReceivedMessage<"Updates">): readonly Update[] {
  const last = lastSeq(server.replica);
  const later = updates.filter(({ seq }) => seq > last);
  return later[0]?.seq === last + 1 || !ruleOn(server, RESEND) ? later : [];
}

const { machine, assign, persist, send, sendEach, reply, log, setTimer, restart } = listProtocol<
  Server,
  typeof logEvents,
  ChainMessage
>()({
  guards: {
    "not in the chain": ({ chain, id }) => !chain.includes(id),
    "has no copy": ({ complete }) => !complete,
    "is last": isTail,
    "has updates": ({ replica }) => replica.sent.length > 0,
    "is first": ({ chain, id }) => chain[0] === id,
    "newer chain": (server, { epoch }: OfEpoch) => epoch > server.epoch,
    "same epoch": sameEpoch,
    "same epoch, has a lease": (server, query: ReceivedMessage<"VersionQuery">) =>
      sameEpoch(server, query) && hasLease(server, query),
    "next updates": (server, message: ReceivedMessage<"Updates">) =>
      sameEpoch(server, message) && lacking(server, message).length > 0,
    "new ack": (server, ack: ReceivedMessage<"Ack">) =>
      sameEpoch(server, ack) && ack.seq > server.replica.committed,
    "write, not the head": ({ chain, id }, { operation }: Request) =>
      operation.f === "write" && chain[0] !== id,
    "write, done before": ({ replica }, { operation, from, op }: Request) =>
      operation.f === "write" && op <= (replica.done[from] ?? 0),
    "write, under way": ({ replica }, { operation, from, op }: Request) =>
      operation.f === "write" && replica.sent.some((u) => u.client === from && u.op >= op),
    write: (_, { operation }: Request) => operation.f === "write",
    "may not answer": (server, step: StepInput) => !mayRead(server, step),
    "same epoch, a batch": (server, query: ReceivedMessage<"VersionQuery">) =>
      sameEpoch(server, query) && query.read.count !== undefined,
    "dirty key": (server, { operation }: Request) =>
      isDirty(server.replica, operation.key!) && ruleOn(server, READ_AT_TAIL),
  },
  delays: { heartbeat: () => SECOND },
});

/** Changes disk and memory alike. */
const store = <E>(next: (server: Server, event: E) => Partial<Stored>) => [
  persist(next),
  assign(next),
];
const sendTo = (to: NodeId | undefined, message: ChainMessage) => (to ? { to, message } : null);

function answer({ chain }: Server, op: number, more: Partial<ClientReply> = {}): ChainMessage {
  return { type: "ClientReply", op, ok: true, value: null, leader: null, chain, ...more };
}
function answerRead(server: Server, { client, op, key, count }: Read, { values }: Replica) {
  const value = values[key] ?? null;
  return sendTo(
    client,
    count === undefined
      ? answer(server, op, { reads: key, value })
      : { type: "Values", key, value, count },
  );
}

/** Refuses a request, and names the right server. Without a lease, its chain may be outdated, so it names none. */
const refuse = reply((server, request: Request) => {
  const { op, operation } = request;
  const right = server.chain.at(operation.f === "write" ? 0 : -1)!;
  const known =
    right !== server.id && server.chain.includes(server.id) && hasLease(server, request);
  return answer(server, op, { ok: false, leader: known ? right : null });
});

const pass = (server: Server, updates: readonly Update[]) =>
  updates.length > 0
    ? sendTo(successor(server), { type: "Updates", epoch: server.epoch, updates })
    : null;
const ack = send((server) =>
  sendTo(predecessor(server), { type: "Ack", epoch: server.epoch, seq: server.replica.committed }),
);

/** Adds updates to Sent and passes them on. */
const take = <E>(updatesOf: (server: Server, event: E) => readonly Update[]) => [
  log("stored", (server, event: E) => updatesOf(server, event).at(-1)!),
  send((server, event: E) => pass(server, updatesOf(server, event))),
  ...store((server, event: E) => {
    const sent = [...server.replica.sent, ...updatesOf(server, event)];
    return { replica: { ...server.replica, sent } };
  }),
];
const order = take(({ replica }, { from, op, operation: { key, value } }: Request) => [
  { seq: lastSeq(replica) + 1, key: key!, value, client: from, op },
]);

const commitUpTo = [
  ...store(({ replica }, { seq }: { readonly seq: number }) => ({ replica: commit(replica, seq) })),
  assign(() => ({ waited: 0 })),
];
/** What the tail has is committed. */
const commitAll = [
  log("committed", ({ replica }) => replica.sent.at(-1)!),
  sendEach((server) =>
    server.replica.sent.map(({ client, op }) => ({ to: client, message: answer(server, op) })),
  ),
  ...store(({ replica }) => ({ replica: commit(replica) })),
  ack,
];

const resend = (due: (server: Server) => boolean) => {
  const again = (server: Server) =>
    server.complete && ruleOn(server, RESEND) && due(server) ? server.replica.sent : [];
  return [
    log("resent", (server) =>
      again(server).length > 0 ? { to: successor(server)!, count: again(server).length } : null,
    ),
    send((server) => pass(server, again(server))),
  ];
};

const heartbeat = send(({ epoch, complete }, { monotonic }: StepInput) =>
  sendTo(MASTER, { type: "Heartbeat", epoch, complete, at: monotonic }),
);
const fetchCopy = send((server) =>
  server.complete ? null : sendTo(predecessor(server), { type: "Fetch", epoch: server.epoch }),
);
const tick = [
  heartbeat,
  fetchCopy,
  assign(({ waited, replica }) => ({ waited: replica.sent.length > 0 ? waited + 1 : 0 })),
  ...resend(({ waited }) => waited > 2),
  restart("heartbeat"),
];

const leaseEnd = ({ lease }: Server, { at }: ReceivedMessage<"Chain">) =>
  at === null ? lease : Math.max(lease, at + LEASE);
const renew = [
  assign((server, message: ReceivedMessage<"Chain">) => ({ lease: leaseEnd(server, message) })),
  setTimer(({ lease }, { monotonic }: StepInput) =>
    lease > monotonic
      ? { id: "lease", label: "lease", delay: lease - monotonic, event: { type: "lease" } }
      : null,
  ),
];
const adopt = [
  ...store(({ id, complete }, { epoch, chain }: ReceivedMessage<"Chain">) => ({
    epoch,
    chain,
    complete: complete && chain.includes(id),
  })),
  assign(() => ({ waited: 0 })),
];

const serviceTimer = (batch: Batch | undefined) =>
  batch
    ? { id: "read", label: "read", delay: batch.read.count * READ_TIME, event: { type: "read" } }
    : null;

/** Queues reads or version queries, and starts on them if the server was idle. */
const enqueue = <E>(batchOf: (event: E) => Batch) => [
  setTimer(({ queue }, event: E) =>
    queue.length === 0 ? serviceTimer(enqueued(queue, batchOf(event))[0]) : null,
  ),
  assign(({ queue }, event: E) => ({ queue: enqueued(queue, batchOf(event)) })),
];

/** Answers the batch in service under the same rules as a single read. Drops it if the server may no longer answer. */
function answerBatch(server: Server, step: StepInput) {
  const { queue, epoch, chain, replica, complete } = server;
  const { read, query } = queue[0]!;
  if (!complete || !mayRead(server, step)) return null;
  if (query)
    return sameEpoch(server, query)
      ? sendTo(query.from, { type: "Version", epoch, seq: replica.committed, read })
      : null;
  return isDirty(replica, read.key) && ruleOn(server, READ_AT_TAIL)
    ? sendTo(chain.at(-1), { type: "VersionQuery", epoch, read })
    : answerRead(server, read, commit(replica));
}
const finishBatch = [
  send(answerBatch),
  assign(({ queue }) => ({ queue: queue.slice(1) })),
  setTimer(({ queue }) => serviceTimer(queue[0])),
];

/** What every server with a copy does, wherever it stands. */
const serving = {
  ClientRequest: [
    { guard: "write, not the head", actions: refuse },
    {
      guard: "write, done before",
      actions: reply((server, { op }: Request) => answer(server, op)),
    },
    { guard: "write, under way" },
    { guard: "write", actions: order },
    { guard: "may not answer", actions: refuse },
    {
      guard: "dirty key",
      actions: send(({ chain, epoch }, request: Request) =>
        sendTo(chain.at(-1), { type: "VersionQuery", epoch, read: readOf(request) }),
      ),
    },
    {
      actions: send((server, request: Request) =>
        answerRead(server, readOf(request), commit(server.replica)),
      ),
    },
  ],
  Reads: [
    { guard: "may not answer" },
    {
      actions: enqueue(({ from, key, count }: ReceivedMessage<"Reads">) => ({
        read: { client: from, op: 0, key, count },
      })),
    },
  ],
  // Updates that it has already: their ack may have been lost.
  Updates: [
    { guard: "next updates", actions: take(lacking) },
    { guard: "same epoch", actions: ack },
  ],
  Ack: { guard: "new ack", actions: [...commitUpTo, ack] },
  Version: {
    guard: "same epoch",
    actions: send((server, { read, seq }: ReceivedMessage<"Version">) =>
      answerRead(server, read, commit(server.replica, seq)),
    ),
  },
  Fetch: {
    guard: "same epoch",
    actions: reply(({ epoch, replica }, _: ReceivedMessage<"Fetch">) => ({
      type: "Copy",
      epoch,
      replica,
    })),
  },
} as const;

export const serverNode = machine({
  id: "server",
  context: ({ input: { id, disk, settings, members } }) => ({
    epoch: 1,
    chain: members[SERVER]!,
    replica: EMPTY,
    complete: false,
    ...disk,
    ...settings,
    id,
    lease: 0,
    waited: 0,
    queue: [],
  }),
  entry: heartbeat,
  after: { heartbeat: { actions: tick } },
  on: {
    Chain: [
      { guard: "newer chain", target: ".placing", actions: [...adopt, ...renew] },
      { guard: "same epoch", actions: renew },
    ],
    lease: { actions: [assign(() => ({ lease: 0 })), log("lease-over", () => ({}))] },
    read: { actions: finishBatch },
    ClientRequest: { actions: refuse },
  },
  initial: "placing",
  states: {
    placing: {
      always: [
        { guard: "not in the chain", target: "removed" },
        { guard: "has no copy", target: "joining", actions: fetchCopy },
        { guard: "is last", target: "member.tail" },
        { guard: "is first", target: "member.head", actions: resend(() => true) },
        { target: "member.middle", actions: resend(() => true) },
      ],
    },
    member: {
      on: serving,
      initial: "middle",
      states: {
        head: {},
        middle: {},
        tail: {
          always: { guard: "has updates", actions: commitAll },
          on: {
            VersionQuery: [
              {
                guard: "same epoch, a batch",
                actions: enqueue(({ from, epoch, read }: ReceivedMessage<"VersionQuery">) => ({
                  read: { ...read, count: read.count! },
                  query: { from, epoch },
                })),
              },
              {
                guard: "same epoch, has a lease",
                actions: reply(({ epoch, replica }, { read }: ReceivedMessage<"VersionQuery">) => ({
                  type: "Version",
                  epoch,
                  seq: replica.committed,
                  read,
                })),
              },
            ],
          },
        },
      },
    },
    removed: {},
    joining: {
      on: {
        Copy: {
          guard: "same epoch",
          target: "placing",
          actions: [
            ...store((_, { replica }: ReceivedMessage<"Copy">) => ({ replica, complete: true })),
            log("joined", (_, { from }: ReceivedMessage<"Copy">) => ({ from })),
            heartbeat,
          ],
        },
      },
    },
  },
});
