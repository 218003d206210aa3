/**
 * A replica of conflict-free replicated objects (Shapiro et al. 2011). It does at once what its client asks, asking nobody, and spreads
 * it afterwards, in one of two ways that the knob `spread` chooses also while it runs.
 *
 * **State-based**: while somebody is not known to have all that it has, it sends everything that it holds to one of those, drawn by
 * lot, every round of gossip. The receiver merges and says what it has seen by now. Nothing is hurt by what is lost, doubled or late.
 * **Operation-based**: the update goes to everybody at once, and again to those that have not acknowledged it. It takes effect
 * once, and after all that its source had seen when it made it: causal delivery, by version vectors (Birman et al. 1991).
 *
 * In both ways the payloads hold the first so many updates of each replica, and with each its causes; that is why one may take
 * over from the other. All that is told to anybody is on disk before.
 */
import {
  between,
  covers,
  drawAgain,
  listProtocol,
  pick,
  type ClientReply,
  type ClientRequest,
  type Received,
  type BootEvent,
  type StepInput,
  type VersionVector,
} from "#sdk";
import {
  nameOf,
  type Acknowledge,
  type Downstream,
  type ReplicaMessage,
  type State,
  type Update,
} from "./messages.ts";
import type { logEvents } from "./text.ts";
import { valueOf } from "./objects.ts";
import * as state from "./state.ts";
import { isOpBased, isSpreading, deliveryStatus, type ReplicaContext } from "./state.ts";

const hasStatus =
  (as: ReturnType<typeof deliveryStatus>) =>
  (replica: ReplicaContext, { update }: Downstream) =>
    deliveryStatus(replica, update) === as;

const builder = listProtocol<
  ReplicaContext,
  typeof logEvents,
  ReplicaMessage | ClientRequest | ClientReply
>()({
  guards: {
    "older than answered": ({ answered }, { from, op }: Received<ClientRequest>) =>
      op < (answered[from]?.op ?? 0),
    "answered before": ({ answered }, { from, op }: Received<ClientRequest>) =>
      op === answered[from]?.op,
    "an update that can be": (replica, { operation }: ClientRequest) =>
      "update" in state.decide(replica, operation),
    "a query": (replica, { operation }: ClientRequest) =>
      "value" in state.decide(replica, operation),
    "brings news": ({ seen }, message: State) => !covers(seen, message.seen),
    "dedupe: has taken effect": (replica, message: Downstream) =>
      replica.rules[state.DEDUPE_OPS] !== false && hasStatus("copy")(replica, message),
    "has taken effect": hasStatus("copy"),
    "lacks causes": hasStatus("early"),
    "causes are here": (replica) => state.nextReady(replica) !== undefined,
    "set to op-based": isOpBased,
    "set to state-based": (replica) => !isOpBased(replica),
    "somebody lacks something": isSpreading,
    "everybody has it": (replica) => !isSpreading(replica),
  },
  delays: {
    gossip: ({ config }, random) => between(random, config.gossipLow, config.gossipHigh),
    resend: ({ config }) => config.resend,
  },
});
const { assign, log, send, sendEach } = builder;

// ── What is done ──────────────────────────────────────────────────────────────────────────────────────────────

const persist = builder.persist(state.durablePart);
const serve = [assign(state.serve), persist];

/** After it has been served. */
const reply = builder.reply(
  ({ answered }, { from }: Received<ClientRequest>) => answered[from]!.reply,
);

const downstream = (to: string, update: Update) => ({
  to,
  message: { type: "Downstream", update } as const,
});

/** After it has been made; operation-based only. */
const toEverybody = sendEach((replica) =>
  isOpBased(replica) ? replica.peers.map((to) => downstream(to, replica.outbox.at(-1)!)) : [],
);

const acknowledgement = (to: string, seen: VersionVector) => ({
  to,
  message: { type: "Acknowledge", seen } as const,
});
const acknowledge = send(({ seen }, { from }: Received<State | Downstream>) =>
  acknowledgement(from, seen),
);

const learn = [
  assign((replica, { from, seen }: Received<State | Acknowledge>) =>
    state.learn(replica, from, seen),
  ),
  persist,
];
const receive = assign((replica, { update }: Downstream) => state.receive(replica, update));

/** To one of those that lack something, by lot. */
const gossip = send((replica, { random }: StepInput) => ({
  to: pick(drawAgain(random, 1), state.behind(replica)),
  message: { type: "State", payloads: replica.payloads, seen: replica.seen },
}));

// ── Notes ─────────────────────────────────────────────────────────────────────────────────────────────────────

const logData = ({ config, payloads }: ReplicaContext, update: Update) => {
  const { origin, key, asked } = update;
  const value = valueOf(config.schema, payloads, key);
  return { origin, key, asked, value, update: nameOf(update) };
};

const logDuplicate = (as: "copy" | "again") =>
  log(as, (replica, { update }: Downstream) => logData(replica, update));

// ── The chart ─────────────────────────────────────────────────────────────────────────────────────────────────

/** A replica. `config` of its node is `ReplicaConfig`. */
export const replicaNode = builder.machine({
  id: "replica",
  context: ({ input }) => state.initialContext(input),
  entry: log("woke", (_, { input }: BootEvent) => {
    const { seen } = input.disk as Partial<state.ReplicaDisk>;
    return seen === undefined ? null : { seen };
  }),
  initial: "stateBased",
  on: {
    ClientRequest: [
      { guard: "older than answered" },
      { guard: "answered before", actions: reply },
      {
        guard: "an update that can be",
        actions: [
          ...serve,
          log("updated", (replica) => {
            const update = replica.outbox.at(-1)!;
            return { ...update, ...logData(replica, update) };
          }),
          toEverybody,
          reply,
        ],
      },
      { guard: "a query", actions: [...serve, reply] },
      { actions: [...serve, reply] },
    ],
    State: [
      {
        guard: "brings news",
        actions: [
          log("merged", ({ seen }, message) => ({
            from: message.from,
            news: Object.entries(message.seen)
              .map(([origin, count]) => ({ origin, count: count - (seen[origin] ?? 0) }))
              .filter(({ count }) => count > 0),
          })),
          assign(state.merge),
          ...learn,
          acknowledge,
        ],
      },
      { actions: [...learn, acknowledge] },
    ],
    Downstream: [
      { guard: "dedupe: has taken effect", actions: [logDuplicate("copy"), acknowledge] },
      {
        guard: "has taken effect",
        actions: [
          assign((replica, { update }: Downstream) => {
            const { payloads } = state.takeEffect(replica, update);
            return { payloads };
          }),
          persist,
          logDuplicate("again"),
          acknowledge,
        ],
      },
      {
        guard: "lacks causes",
        actions: [
          log("early", (replica, { update }: Downstream) => ({
            ...logData(replica, update),
            missing: state.causesMissing(replica, update).map(nameOf),
          })),
          receive,
        ],
      },
      { actions: receive },
    ],
    Acknowledge: { actions: learn },
  },
  always: {
    guard: "causes are here",
    actions: [
      assign(state.deliver),
      persist,
      log("delivered", (replica) => logData(replica, replica.latest!)),
      send(({ latest, seen }) => acknowledgement(latest!.origin, seen)),
    ],
  },
  states: {
    stateBased: {
      always: { guard: "set to op-based", target: "opBased" },
      initial: "settled",
      states: {
        settled: { always: { guard: "somebody lacks something", target: "spreading" } },
        spreading: {
          always: { guard: "everybody has it", target: "settled" },
          after: { gossip: { target: "spreading", reenter: true, actions: gossip } },
        },
      },
    },
    opBased: {
      always: { guard: "set to state-based", target: "stateBased" },
      initial: "settled",
      states: {
        settled: { always: { guard: "somebody lacks something", target: "spreading" } },
        spreading: {
          always: { guard: "everybody has it", target: "settled" },
          after: {
            resend: {
              target: "spreading",
              reenter: true,
              actions: [
                log("sent-again", (replica) => {
                  const gone = state.unacknowledged(replica);
                  return {
                    to: [...new Set(gone.map(({ to }) => to))],
                    updates: [...new Set(gone.map(({ update }) => nameOf(update)))],
                  };
                }),
                sendEach((replica) =>
                  state.unacknowledged(replica).map(({ to, update }) => downstream(to, update)),
                ),
              ],
            },
          },
        },
      },
    },
  },
});
