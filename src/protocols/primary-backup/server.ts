/**
 * Primary–backup replication, a server (Alsberg & Day 1976; Budhiraja, Marzullo, Schneider & Toueg 1993). One of the servers is
 * primary: clients ask it alone, it gives each write its place in a log, and its backups copy that log. When it is gone one of
 * them takes its place. When the primary may say “done” is the whole question: at once (asynchronous), when one backup has the
 * write on disk (semi-synchronous), or when all have (synchronous).
 *
 * This variant: each primary has an epoch, given by the operator. A server that has promised an epoch takes no updates of an
 * older one, so an old primary that is still alive finds no backup any more. A backup joins an epoch with the primary's whole log and
 * gives up what it had beside that; from then on it holds a beginning of it. Updates that nobody waits for leave in batches,
 * as a log is shipped; what is waited for leaves at once.
 */
import { listProtocol, type ClientRequest, type Received } from "#sdk";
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

const builder = listProtocol<ServerContext, typeof logEvents, ReplicationMessage>()({
  guards: {
    "is primary": isPrimary,
    "is primary of this epoch": (server, { epoch }: Update) =>
      isPrimary(server) && epoch === server.epoch,
    "is not primary": (server) => !isPrimary(server),
    "knows no primary": ({ primary }) => primary === null,
    "knows a primary": ({ primary }) => primary !== null,
    "follows nobody's log yet": ({ synced, epoch }) => synced !== epoch,
    "follows a log": (server) =>
      server.synced === server.epoch && server.primary !== null && !isPrimary(server),
    "somebody waits": ({ waiting }) => waiting.length > 0,
    "nobody waits": ({ waiting }) => waiting.length === 0,
    "is a new write": (server, request: Received<ClientRequest>) =>
      state.isNewWrite(server, request.from, request),
    "is read or write": (_, { operation: { f } }: ClientRequest) => f === "read" || f === "write",
    "is of an older epoch": (server, { epoch }: Update) => epoch < server.epoch,
    "is of a newer epoch": (server, { epoch }: Seal | Refused) => epoch > server.epoch,
    "brings news of the primary": (server, { epoch }: Ping | Promote) =>
      epoch > server.epoch || (epoch === server.epoch && server.primary === null),
    "asks for its promise again": (server, { epoch }: Seal) =>
      epoch === server.epoch && server.primary === null,
    "joins an epoch": ({ synced }, { epoch, previous }: Update) => synced < epoch && previous === 0,
    "acknowledges this epoch": (server, { epoch }: UpdateAck) =>
      epoch === server.epoch && isPrimary(server),
    "may answer alone": ({ parameters }) => parameters["silence"] === "carry-on",
  },
  delays: {
    shipInterval: ({ config }) => config.ship,
    fallback: ({ config }) => config.fallback,
  },
});
const { assign, log, reply, restart, sendEach } = builder;

const persist = builder.persist(state.serverDisk);
const ship = (which: (server: ServerContext) => readonly Shipment[]) =>
  sendEach((server) => which(server).map(({ to, update }) => ({ to, message: update })));

const accept = assign((server, request: Received<ClientRequest>) =>
  state.accept(server, request.from, request),
);
const answer = [
  sendEach((server) =>
    answerable(server).map((waiting) => ({
      to: waiting.client,
      message: state.answerFor(server, waiting),
    })),
  ),
  assign(state.withoutAnswered),
];
const redirectToPrimary = reply((server, { op, operation }: ClientRequest) => ({
  type: "ClientReply",
  op,
  ok: false,
  value: null,
  leader: operation.f === "failover" ? server.operator : server.primary,
}));

const sealEpoch = assign((_, { epoch }: Seal | Refused) => state.sealedAt(epoch));
const sendSealed = reply((server, { epoch }: Seal) => ({
  ...{ type: "Sealed", epoch, ...state.logPosition(server) },
}));

/** Comes before it follows, while it still is a primary. */
const logReplaced = log("deposed", (server, { from, epoch }: Received<Ping | Promote | Update>) =>
  isPrimary(server) ? { epoch: server.epoch, newer: epoch, by: from } : null,
);

/** What a backup writes, and acknowledges. */
const copy = [
  logReplaced,
  assign((server, { epoch, from }: Received<Update>) =>
    server.primary === from && server.epoch === epoch ? {} : state.follow(server, epoch, from),
  ),
  assign((server, update: Received<Update>) => state.write(server, update)),
  persist,
  reply((server, { epoch }: Update) => ({
    ...{ type: "UpdateAck", epoch, length: state.heldOf(server) },
  })),
];

const sendPong = reply((server) => ({
  ...{ type: "Pong", epoch: server.epoch, primary: isPrimary(server) },
}));
const learnPrimary = [
  {
    guard: "brings news of the primary",
    actions: [
      logReplaced,
      assign((server, { epoch, primary }: Ping | Promote) => state.follow(server, epoch, primary)),
      persist,
      sendPong,
    ],
  },
  { actions: sendPong },
] as const;

/** A server. `config` of its node is {@link import("./state.ts").ServerConfig}. */
export const server = builder.machine({
  id: "server",
  context: ({ input }) => state.startServer(input),
  initial: "starting",
  on: {
    settings: { actions: [...builder.applySettings(), ...answer] },
    ClientRequest: { actions: redirectToPrimary },
    Update: [
      {
        guard: "is of an older epoch",
        actions: [
          reply(({ epoch }) => ({ type: "Refused", epoch })),
          log("refused-update", (server, { from, epoch }) => ({
            from,
            epoch,
            newer: server.epoch,
          })),
        ],
      },
      // One epoch has one primary.
      { guard: "is primary of this epoch" },
      {
        guard: "joins an epoch",
        actions: [
          ...copy,
          log("joined", ({ primary, epoch, log, dropped }) => ({
            primary: primary ?? "",
            epoch,
            length: log.length,
            dropped,
          })),
        ],
      },
      { actions: copy },
    ],
    Seal: [
      {
        guard: "is of a newer epoch",
        actions: [
          log("sealed", (server, { epoch }: Seal) => ({
            epoch,
            was: isPrimary(server),
            ...state.logPosition(server),
          })),
          sealEpoch,
          persist,
          sendSealed,
        ],
      },
      { guard: "asks for its promise again", actions: sendSealed },
    ],
    Ping: learnPrimary,
    Promote: learnPrimary,
  },
  states: {
    starting: {
      entry: persist,
      always: [{ guard: "is primary", target: "primary" }, { target: "backup" }],
    },
    primary: {
      initial: "serving",
      entry: [
        log("took-over", ({ epoch, log, restarted }) =>
          epoch === 1 && log.length === 0 && !restarted ? null : { epoch, length: log.length },
        ),
        ship(state.wholeLog),
      ],
      always: { guard: "is not primary", target: "backup" },
      on: {
        ClientRequest: [
          {
            guard: "is a new write",
            actions: [
              accept,
              persist,
              log("wrote", (server, { from, operation }) => ({
                client: from,
                key: operation.key ?? "",
                waits: backupsWaitedFor(server),
                alone: server.alone,
              })),
              // Updates that somebody waits for leave at once, the others with the next interval.
              ship((server) => (backupsWaitedFor(server) > 0 ? state.freshShipments(server) : [])),
              assign((server) =>
                backupsWaitedFor(server) > 0 ? state.shipped(server, false) : {},
              ),
              ...answer,
            ],
          },
          { guard: "is read or write", actions: [accept, ...answer] },
          { actions: redirectToPrimary },
        ],
        UpdateAck: {
          guard: "acknowledges this epoch",
          actions: [
            assign((server, { from, length }) => state.acknowledged(server, from, length)),
            log("answers", (server, { from }) => {
              const clients = answerable(server).map(({ client }) => client);
              return clients.length === 0
                ? null
                : { clients, by: from, waits: backupsWaitedFor(server) };
            }),
            ...answer,
          ],
        },
        Refused: {
          guard: "is of a newer epoch",
          actions: [
            log("deposed", ({ epoch }, { epoch: newer, from }) => ({
              epoch,
              newer,
              by: from,
            })),
            sealEpoch,
            persist,
          ],
        },
      },
      after: {
        shipInterval: {
          actions: [
            ship(state.shipments),
            assign((server) => state.shipped(server, true)),
            restart("shipInterval"),
          ],
        },
      },
      states: {
        serving: { always: { guard: "somebody waits", target: "waiting" } },
        waiting: {
          always: { guard: "nobody waits", target: "serving" },
          after: {
            fallback: [
              {
                guard: "may answer alone",
                actions: [
                  assign(() => ({ alone: true })),
                  log("answers-alone", ({ waiting }) => ({
                    clients: waiting.map(({ client }) => client),
                  })),
                  ...answer,
                ],
              },
              { actions: restart("fallback") },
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
            { guard: "follows nobody's log yet", target: "behind" },
          ],
        },
        behind: {
          always: [
            { guard: "knows no primary", target: "sealed" },
            { guard: "follows a log", target: "following" },
          ],
        },
        sealed: {
          always: [
            { guard: "follows a log", target: "following" },
            { guard: "knows a primary", target: "behind" },
          ],
        },
      },
    },
  },
});
