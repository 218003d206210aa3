/**
 * A server in primary-backup replication (Alsberg and Day 1976; Budhiraja, Marzullo, Schneider, and Toueg 1993). The
 * primary handles all requests and appends each write to a log, which the backups copy. It acknowledges a write
 * immediately (asynchronous), once one backup has it on disk (semi-synchronous), or once all do (synchronous).
 *
 * In this variant, the operator gives each primary an epoch. A server rejects updates from older epochs, so a replaced
 * primary can't reach a backup. A backup joins an epoch by replacing its log with the primary's, and from then on it
 * holds a prefix of that log. Updates ship in batches, unless a client is waiting for them.
 */
import { protocol, type ClientRequest, type ProtocolNode, type Received } from "#sdk";
import { lengthOf } from "./log.ts";
import type {
  Ping,
  Promote,
  Refused,
  Seal,
  Update,
  UpdateAck,
  ReplicationMessage,
} from "./messages.ts";
import type { logEvents } from "./text.ts";
import * as state from "./state.ts";
import {
  answerable,
  backupsWaitedFor,
  isPrimary,
  type ServerContext,
  type Shipment,
} from "./state.ts";

const { machine, action, applySettings, restartTimer } = protocol<
  ReplicationMessage,
  typeof logEvents,
  ServerContext
>()({
  initialContext: state.startServer,
  durable: ["epoch", "primary", "synced", "log", "applied"],
  guards: {
    "is primary": isPrimary,
    "is primary of this epoch": (server, { epoch }: Update) =>
      isPrimary(server) && epoch === server.epoch,
    "is not primary": (server) => !isPrimary(server),
    "knows no primary": ({ primary }) => primary === null,
    "knows a primary": ({ primary }) => primary !== null,
    "hasn't synced yet": ({ synced, epoch }) => synced !== epoch,
    "has synced": (server) =>
      server.synced === server.epoch && server.primary !== null && !isPrimary(server),
    "a client is waiting": ({ waiting }) => waiting.length > 0,
    "no client is waiting": ({ waiting }) => waiting.length === 0,
    "is a new write": (server, request: Received<ClientRequest>) =>
      state.isNewWrite(server, request.from, request),
    "is read or write": (_, { operation: { f } }: ClientRequest) => f === "read" || f === "write",
    "is from an older epoch": (server, { epoch }: Update) => epoch < server.epoch,
    "is from a newer epoch": (server, { epoch }: Seal | Refused) => epoch > server.epoch,
    "names a new primary": (server, { epoch }: Ping | Promote) =>
      epoch > server.epoch || (epoch === server.epoch && server.primary === null),
    "is a repeated seal": (server, { epoch }: Seal) =>
      epoch === server.epoch && server.primary === null,
    "joins an epoch": ({ synced }, { epoch, previous, snapshot }: Update) =>
      synced < epoch && (previous === 0 || snapshot !== undefined),
    "acknowledges this epoch": (server, { epoch }: UpdateAck) =>
      epoch === server.epoch && isPrimary(server),
    "can continue alone": ({ parameters }) => parameters["silence"] === "carry-on",
  },
  delays: {
    shipInterval: ({ config, parameters }) => Number(parameters["ship"] ?? config.ship),
    fallback: ({ config }) => config.fallback,
  },
});

type Server = ProtocolNode<ReplicationMessage, typeof logEvents, ServerContext>;

function ship(node: Server, shipments: readonly Shipment[]): void {
  for (const { to, update } of shipments) node.send(to, update);
}

/** Replies to every client whose request is on enough backups. */
function answerClients(node: Server): void {
  for (const waiting of answerable(node.context))
    node.send(waiting.client, state.answerFor(node.context, waiting));
  node.assign(state.withoutAnswered(node.context));
}

/** Logs that a primary is stepping down. Call it before the server adopts the newer epoch. */
function logDeposed(node: Server, newer: number, by: string): void {
  if (isPrimary(node.context)) node.log("deposed", { epoch: node.context.epoch, newer, by });
}

const takeOver = action((node) => {
  const { epoch, restarted } = node.context;
  const length = lengthOf(node.context);
  if (epoch > 1 || length > 0 || restarted) node.log("took-over", { epoch, length });
  ship(node, state.wholeLog(node.context));
});

const appendWrite = action((node, request: Received<ClientRequest>) => {
  node.assign(state.accept(node.context, request.from, request));
  const waits = backupsWaitedFor(node.context);
  const { alone } = node.context;
  node.log("wrote", { client: request.from, key: request.operation.key ?? "", waits, alone });
  // An update ships immediately if a client is waiting for it. Otherwise, it goes in the next batch.
  if (waits > 0) {
    ship(node, state.freshShipments(node.context));
    node.assign(state.shipped(node.context, false));
  }
  answerClients(node);
});

const acceptReadOrRetry = action((node, request: Received<ClientRequest>) => {
  node.assign(state.accept(node.context, request.from, request));
  answerClients(node);
});

const redirect = action((node, { op, operation }: ClientRequest) => {
  const { operator, primary } = node.context;
  const leader = operation.f === "failover" ? operator : primary;
  node.reply({ type: "ClientReply", op, ok: false, value: null, leader });
});

const recordAck = action((node, { from, length }: Received<UpdateAck>) => {
  const { config, epoch } = node.context;
  // A backup can be ahead only if this server lost its disk. Leaving the epoch makes the operator run a failover.
  if (config.application && length > lengthOf(node.context))
    return node.assign(state.sealedAt(epoch + 1));
  node.assign(state.acknowledged(node.context, from, length));
  const clients = answerable(node.context).map(({ client }) => client);
  if (clients.length > 0)
    node.log("answers", { clients, by: from, waits: backupsWaitedFor(node.context) });
  answerClients(node);
});

const shipBatch = action((node) => {
  ship(node, state.shipments(node.context));
  node.assign(state.shipped(node.context, true));
  node.restartTimer("shipInterval");
});

const continueAlone = action((node) => {
  node.assign({ alone: true });
  node.log("answers-alone", { clients: node.context.waiting.map(({ client }) => client) });
  answerClients(node);
});

const stepDown = action((node, { epoch, from }: Received<Refused>) => {
  logDeposed(node, epoch, from);
  node.assign(state.sealedAt(epoch));
});

const rejectUpdate = action((node, { from, epoch }: Received<Update>) => {
  const newer = node.context.epoch;
  node.reply({ type: "Refused", epoch: newer });
  node.log("refused-update", { from, epoch, newer });
});

const storeUpdate = action((node, update: Received<Update>) => {
  const { epoch, from } = update;
  logDeposed(node, epoch, from);
  if (node.context.primary !== from || node.context.epoch !== epoch)
    node.assign(state.follow(node.context, epoch, from));
  node.assign(state.write(node.context, update));
  node.reply({ type: "UpdateAck", epoch, length: state.heldOf(node.context) });
});

const logJoined = action((node) => {
  const { primary, epoch, dropped } = node.context;
  node.log("joined", { primary: primary ?? "", epoch, length: lengthOf(node.context), dropped });
});

const seal = action((node, { epoch }: Seal) => {
  node.log("sealed", { epoch, was: isPrimary(node.context), ...state.logPosition(node.context) });
  node.assign(state.sealedAt(epoch));
});

const sendSealed = action((node, { epoch }: Seal) =>
  node.reply({ type: "Sealed", epoch, ...state.logPosition(node.context) }),
);

const followPrimary = action((node, { epoch, primary, from }: Received<Ping | Promote>) => {
  logDeposed(node, epoch, from);
  node.assign(state.follow(node.context, epoch, primary));
});

const sendPong = action((node) =>
  node.reply({ type: "Pong", epoch: node.context.epoch, primary: isPrimary(node.context) }),
);

const learnPrimary = [
  { guard: "names a new primary", actions: [followPrimary, sendPong] },
  { actions: sendPong },
] as const;

/** A server. Its node's `config` is a {@link import("./state.ts").ServerConfig}. */
export const server = machine({
  id: "server",
  initial: "starting",
  on: {
    settings: { actions: [...applySettings({ ship: ["shipInterval"] }), action(answerClients)] },
    ClientRequest: { actions: redirect },
    Update: [
      { guard: "is from an older epoch", actions: rejectUpdate },
      // An epoch has only one primary, so a primary ignores updates from its own epoch.
      { guard: "is primary of this epoch" },
      { guard: "joins an epoch", actions: [storeUpdate, logJoined] },
      { actions: storeUpdate },
    ],
    Seal: [
      { guard: "is from a newer epoch", actions: [seal, sendSealed] },
      { guard: "is a repeated seal", actions: sendSealed },
    ],
    Ping: learnPrimary,
    Promote: learnPrimary,
  },
  states: {
    starting: {
      entry: action((node) => node.persist("epoch", "primary", "synced", "log")),
      always: [{ guard: "is primary", target: "primary" }, { target: "backup" }],
    },
    primary: {
      initial: "serving",
      entry: takeOver,
      always: { guard: "is not primary", target: "backup" },
      on: {
        ClientRequest: [
          { guard: "is a new write", actions: appendWrite },
          { guard: "is read or write", actions: acceptReadOrRetry },
          { actions: redirect },
        ],
        UpdateAck: { guard: "acknowledges this epoch", actions: recordAck },
        Refused: { guard: "is from a newer epoch", actions: stepDown },
      },
      after: { shipInterval: { actions: shipBatch } },
      states: {
        serving: { always: { guard: "a client is waiting", target: "waiting" } },
        waiting: {
          always: { guard: "no client is waiting", target: "serving" },
          after: {
            fallback: [
              { guard: "can continue alone", actions: continueAlone },
              { actions: restartTimer("fallback") },
            ],
          },
        },
      },
    },
    backup: {
      initial: "following",
      always: { guard: "is primary", target: "primary" },
      states: {
        following: {
          always: [
            { guard: "knows no primary", target: "sealed" },
            { guard: "hasn't synced yet", target: "behind" },
          ],
        },
        behind: {
          always: [
            { guard: "knows no primary", target: "sealed" },
            { guard: "has synced", target: "following" },
          ],
        },
        sealed: {
          always: [
            { guard: "has synced", target: "following" },
            { guard: "knows a primary", target: "behind" },
          ],
        },
      },
    },
  },
});
