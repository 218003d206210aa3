/**
 * A web server that uses a cache-aside (or look-aside) cache, as in Nishtala 2013, section 2. It reads the cache first,
 * and after a miss, it queries the database and fills the cache. It handles one request at a time. The `policy`
 * parameter selects how it writes.
 */
import {
  between,
  clientParts,
  drawAgain,
  MILLISECOND,
  nextDataOperation,
  numberOf,
  pick,
  protocol,
  SECOND,
  type ManualRequest,
  type NodeId,
  type Operation,
  type ProtocolNode,
  type Settings,
} from "#sdk";
import type { logEvents } from "./text.ts";
import {
  INVALIDATE,
  KEY,
  type CachingMessage,
  type Copy,
  type Lease,
  type Miss,
  type Row,
  type Updated,
} from "./messages.ts";

export interface WebServer extends Settings, clientParts.ClosedLoop {
  readonly id: NodeId;
  readonly config: clientParts.ThinkTime;
  /** The lease for the value that this server is loading. */
  readonly lease: Lease | null;
  /** The database's version after this server's last write. */
  readonly version: number | null;
}

type WebNode = ProtocolNode<CachingMessage, typeof logEvents, WebServer>;

/** How long a web server works on an operation before it gives up, in µs on its clock. */
export const TIMEOUT = 3 * SECOND;

/** The values of automatic writes. */
const DISHES = ["tacos", "pasta", "salad", "sushi", "fish", "stew", "curry", "rice", "beans"];

const { machine, action } = protocol<CachingMessage, typeof logEvents, WebServer>()({
  initialContext: (boot) => ({
    ...boot.settings,
    id: boot.id,
    config: boot.config as clientParts.ThinkTime,
    op: clientParts.lastOpNumber(boot),
    operation: null,
    lease: null,
    version: null,
    queue: [],
    last: null,
  }),
  durable: ["op"],
  guards: {
    "automatic requests are on": ({ parameters }) => parameters["workload"] !== "off",
    "has a queued request": ({ queue }) => queue.length > 0,
    "is a read": ({ operation }) => operation?.f === "read",
    "writes to the cache": ({ parameters }) => parameters["policy"] !== "cache-aside",
    "is the current request": ({ op }, answer: { readonly op: number }) => answer.op === op,
    "invalidates after write": ({ op, rules }, answer: Updated) =>
      answer.op === op && rules[INVALIDATE] !== false,
  },
  delays: {
    // The first pause can be shorter, so that the servers don't all send their requests in lockstep.
    thinkTime: ({ config, operation, parameters }, random) =>
      clientParts.scaleByWorkload(
        between(random, operation ? config.thinkLow : 0, config.thinkHigh),
        parameters["workload"],
      ),
    cacheTimeout: () => 100 * MILLISECOND,
    databaseTimeout: () => 300 * MILLISECOND,
    shortWait: (_, random) => between(random, 15 * MILLISECOND, 25 * MILLISECOND),
    patience: () => TIMEOUT,
  },
});

function begin(node: WebNode, operation: Operation): void {
  const op = node.context.op + 1;
  node.assign({ op, operation, lease: null });
  node.call(op, operation);
}

const beginManual = action((node, { operation }: ManualRequest) => begin(node, operation));

const beginQueued = action((node) => {
  const [operation, ...queue] = node.context.queue;
  node.assign({ queue });
  begin(node, operation!);
});

const beginAutomatic = action((node) => {
  const { id, op, parameters } = node.context;
  const reads = 1 - numberOf(parameters["writes"]) / 100;
  const next = nextDataOperation({ type: "data", keys: [KEY], reads }, node.random, op + 1, id);
  const value = pick(drawAgain(node.random, 3), DISHES);
  begin(node, next.f === "write" ? { ...next, value } : next);
});

const enqueue = action((node, request: ManualRequest) =>
  node.assign(clientParts.enqueue(node.context, request)),
);

const finish = action((node, answer: Partial<Copy> & { readonly op: number }) => {
  const { value = null, version = node.context.version } = answer;
  const { op, operation } = node.context;
  node.assign({ last: { operation: operation!, outcome: "ok", value } });
  node.return({ op, outcome: "ok", value, data: { version } });
});
const done = { guard: "is the current request", target: "#web.idle", actions: finish } as const;

const giveUp = action((node) => {
  const { op, operation } = node.context;
  const outcome = clientParts.timeoutOutcome(node.context);
  node.assign({ last: { operation: operation!, outcome, value: null } });
  node.return({ op, outcome, data: { reason: "nobody answered in time", answered: false } });
});

const sendRequest = (type: "Get" | "Query" | "Delete", to: NodeId) =>
  action((node) => node.send(to, { type, op: node.context.op }));

const sendUpdate = action((node) => {
  const { id, op, operation } = node.context;
  node.send("db", { type: "Update", op, value: operation!.value, by: id, lease: 0 });
});

const sendPut = action((node) => {
  const { op, operation } = node.context;
  node.send("cache", { type: "Put", op, value: operation!.value });
});

const keepLease = action((node, { lease }: Miss) => node.assign({ lease }));
const keepVersion = action((node, { version }: Updated) => node.assign({ version }));
const logBypass = action((node) => node.log("bypassed", {}));

/** A server that bypassed the cache has no lease, so it can't fill the cache. */
const fillCache = action((node, { op, value, version }: Row) => {
  const { lease } = node.context;
  if (lease !== null) node.send("cache", { type: "Set", op, value, version, lease });
});

export const webServer = machine({
  id: "web",
  initial: "idle",
  states: {
    idle: {
      always: { guard: "has a queued request", target: "busy", actions: beginQueued },
      on: { command: { target: "busy", actions: beginManual } },
      after: {
        thinkTime: [
          { guard: "automatic requests are on", target: "busy", actions: beginAutomatic },
          { target: "idle", reenter: true },
        ],
      },
    },
    busy: {
      initial: "choosing",
      on: { command: { actions: enqueue } },
      after: { patience: { target: "idle", actions: giveUp } },
      states: {
        choosing: {
          always: [
            { guard: "is a read", target: "looking" },
            { guard: "writes to the cache", target: "putting" },
            { target: "updating" },
          ],
        },
        looking: {
          entry: sendRequest("Get", "cache"),
          on: {
            Hit: done,
            Miss: { guard: "is the current request", target: "loading", actions: keepLease },
            Wait: { guard: "is the current request", target: "waiting" },
          },
          after: { cacheTimeout: { target: "loading", actions: logBypass } },
        },
        waiting: { after: { shortWait: "looking" } },
        loading: {
          entry: sendRequest("Query", "db"),
          on: { Row: { ...done, actions: [fillCache, finish] } },
          after: { databaseTimeout: { target: "loading", reenter: true } },
        },
        updating: {
          entry: sendUpdate,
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
          entry: sendPut,
          on: { Stored: done },
        },
      },
    },
  },
});
