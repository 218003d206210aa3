/**
 * A web server that looks into the cache before it asks the database, and puts there what it had to load: a look-aside cache, also called
 * cache-aside (Nishtala 2013, section 2). It does one thing after the other. The knob `policy` says how it writes.
 */
import {
  between,
  clientParts,
  listProtocol,
  MILLISECOND,
  nextDataOperation,
  SECOND,
  numberOf,
  type NodeId,
  type Settings,
  type StepInput,
} from "#sdk";
import type { logEvents } from "./text.ts";
import {
  INVALIDATE,
  KEY,
  type Copy,
  type FromWeb,
  type Lease,
  type Miss,
  type Row,
  type Updated,
} from "./messages.ts";

export interface WebServer extends Settings, clientParts.ClosedLoop {
  readonly id: NodeId;
  readonly config: clientParts.ThinkTime;
  /** The lease for the value that it loads now. */
  readonly lease: Lease | null;
  /** The database's version after its write. */
  readonly version: number | null;
}

/** How long a web server works on an operation before it gives up, in µs on its clock. */
export const PATIENCE = 3 * SECOND;

const builder = listProtocol<WebServer, typeof logEvents, FromWeb>()({
  guards: {
    working: ({ parameters }) => parameters["workload"] !== "off",
    "has something to ask": ({ queue }) => queue.length > 0,
    reads: ({ operation }) => operation?.f === "read",
    "writes to the cache": ({ parameters }) => parameters["policy"] !== "cache-aside",
    "answers this": ({ op }, answer: { readonly op: number }) => answer.op === op,
    "invalidates after write": ({ op, rules }, answer: Updated) =>
      answer.op === op && rules[INVALIDATE] !== false,
  },
  delays: {
    // The first pause may be short, so that they do not all ask in step.
    thinkTime: ({ config, operation, parameters }, random) =>
      clientParts.scaleByWorkload(
        between(random, operation ? config.thinkLow : 0, config.thinkHigh),
        parameters["workload"],
      ),
    cacheTimeout: () => 100 * MILLISECOND,
    databaseTimeout: () => 300 * MILLISECOND,
    shortWait: (_, random) => between(random, 15 * MILLISECOND, 25 * MILLISECOND),
    patience: () => PATIENCE,
  },
});
const { assign, send, log } = builder;

function think({ id, op, parameters }: WebServer, { random }: StepInput) {
  const reads = 1 - numberOf(parameters["writes"]) / 100;
  return nextDataOperation({ type: "data", keys: [KEY], reads }, random, op + 1, id);
}

const begin = <E>(next: clientParts.NextOperation<WebServer, E>) => [
  assign((web, event: E) => ({ op: web.op + 1, operation: next(web, event), lease: null })),
  builder.persist(({ op }) => ({ op })),
  builder.call(({ op, operation }) => ({ op, operation: operation! })),
];

const finish = [
  assign(({ operation }, { value = null }: Partial<Copy>) => ({
    last: { operation: operation!, outcome: "ok", value },
  })),
  builder.return(({ op, last, version: written }, { version = written }: Partial<Copy>) => ({
    op,
    outcome: "ok",
    value: last!.value,
    data: { version },
  })),
];
const done = { guard: "answers this", target: "#web.idle", actions: finish } as const;

const details = { reason: "nobody answered in time", answered: false };
const giveUp = [
  assign((web) => ({
    last: { operation: web.operation!, outcome: clientParts.timeoutOutcome(web), value: null },
  })),
  builder.return(({ op, last }) => ({ op, outcome: last!.outcome, data: details })),
];

const sendRequest = (type: "Get" | "Query" | "Delete", to: NodeId) =>
  send(({ op }) => ({ to, message: { type, op } }));
const keepLease = assign((_, { lease }: Miss) => ({ lease }));
const keepVersion = assign((_, { version }: Updated) => ({ version }));
const set = send(({ lease }, { op, value, version }: Row) =>
  lease === null ? null : { to: "cache", message: { type: "Set", op, value, version, lease } },
);

const NEW = { operation: null, lease: null, version: null, queue: [], last: null };

export const webServer = builder.machine({
  id: "web",
  context({ input }) {
    const config = input.config as clientParts.ThinkTime;
    return { ...NEW, ...input.settings, id: input.id, config, op: clientParts.lastOpNumber(input) };
  },
  initial: "idle",
  states: {
    idle: clientParts.idleState(builder, "busy", begin, think),
    busy: {
      initial: "choosing",
      on: { command: { actions: assign(clientParts.enqueue) } },
      after: { patience: { target: "idle", actions: giveUp } },
      states: {
        choosing: {
          always: [
            { guard: "reads", target: "looking" },
            { guard: "writes to the cache", target: "putting" },
            { target: "updating" },
          ],
        },
        looking: {
          entry: sendRequest("Get", "cache"),
          on: {
            Hit: done,
            Miss: { guard: "answers this", target: "loading", actions: keepLease },
            Wait: { guard: "answers this", target: "waiting" },
          },
          after: { cacheTimeout: { target: "loading", actions: log("bypassed", () => ({})) } },
        },
        waiting: { after: { shortWait: "looking" } },
        loading: {
          entry: sendRequest("Query", "db"),
          on: { Row: { ...done, actions: [set, ...finish] } },
          after: { databaseTimeout: { target: "loading", reenter: true } },
        },
        updating: {
          entry: send(({ id, op, operation }) => ({
            to: "db",
            message: { type: "Update", op, value: operation!.value, by: id, lease: 0 },
          })),
          on: {
            Updated: [
              { guard: "invalidates after write", target: "deleting", actions: keepVersion },
              done,
            ],
          },
        },
        deleting: {
          entry: sendRequest("Delete", "cache"),
          on: { Deleted: done },
          after: { cacheTimeout: { target: "deleting", reenter: true } },
        },
        putting: {
          entry: send(({ op, operation }) => ({
            to: "cache",
            message: { type: "Put", op, value: operation!.value },
          })),
          on: { Stored: done },
        },
      },
    },
  },
});
