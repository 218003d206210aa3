/**
 * An API gateway. It checks a request’s API key, its path, and the key’s rate limit, in this order, and then forwards it to a service.
 * A fraction of the stable service’s requests goes to the canary, until a periodic analysis finds that the canary fails more often.
 * All state is in memory, and gateways share none of it.
 */
import {
  happens,
  nodeSelectors,
  protocol,
  ruleOn,
  SECOND,
  type ClientReply,
  type NodeId,
  type ProtocolNode,
  type Received,
  type Request,
  type Response,
  type Settings,
} from "#sdk";
import {
  CANARY,
  isIssued,
  replyWith,
  ROUTES,
  STABLE,
  type ApiRequest,
  type Status,
} from "./api.ts";
import type { logEvents } from "./text.ts";
import { limiterOf, type Counter } from "./limiters.ts";

/** The rule that rejects unknown API keys. */
export const AUTHENTICATE = "authenticate";
/** The rule that rejects requests over a key's rate limit. */
export const RATE_LIMIT = "rate-limit";

/** A rollback requires this many failures, and a failure rate that exceeds the stable version's by this margin. */
const ROLLBACK = { failures: 3, margin: 0.2 };

/** A request that was forwarded and has not been answered. */
export interface Forwarded {
  readonly id: string;
  readonly client: NodeId;
  readonly op: number;
  readonly service: NodeId;
}

export interface Gateway extends Settings {
  /** The limiter's state for each API key. */
  readonly counters: Readonly<Record<string, Counter>>;
  /** The last client that the limiter checked, and the requests that it had left afterward. Only the view reads this. */
  readonly latest: { readonly client: NodeId; readonly left: number } | null;
  readonly pending: readonly Forwarded[];
  /** How many requests it has forwarded since it started. */
  readonly forwarded: number;
  /** Each service's successes and failures since the release began. */
  readonly results: Readonly<Record<NodeId, { readonly ok: number; readonly failed: number }>>;
  /** The percentage of requests that go to the canary. */
  readonly weight: number;
}

export const gateways = nodeSelectors<Gateway>("gateway");
export const resultsOf = ({ results }: Gateway, service: NodeId) =>
  results[service] ?? { ok: 0, failed: 0 };

function failureRate(gateway: Gateway, service: NodeId): number {
  const { ok, failed } = resultsOf(gateway, service);
  return failed / Math.max(1, ok + failed);
}

type GatewayMessage = Request | ClientReply;
type GatewayNode = ProtocolNode<GatewayMessage, typeof logEvents, Gateway>;
type Incoming = Received<ApiRequest>;
/** A response, or the timeout in its place. */
type Ending = Pick<Response, "id">;
type Changed = Readonly<Record<"settings", Settings>>;

const pendingOf = ({ pending }: Gateway, { id }: Ending) =>
  pending.find((forwarded) => forwarded.id === id);
const without = ({ pending }: Gateway, { id }: Ending) =>
  pending.filter((forwarded) => forwarded.id !== id);
const newRelease = ({ parameters }: Settings) => ({
  results: {},
  weight: Number.parseFloat(parameters["canary"]!),
});
const changed =
  (...ids: readonly string[]) =>
  ({ parameters }: Gateway, { settings }: Changed) =>
    ids.some((id) => parameters[id] !== settings.parameters[id]);
const limitChanged = changed("limit", "limiter");
const releaseChanged = changed("canary", "release");

const { machine, action, applySettings } = protocol<GatewayMessage, typeof logEvents, Gateway>()({
  initialContext: ({ settings }) => ({
    ...settings,
    ...newRelease(settings),
    counters: {},
    latest: null,
    pending: [],
    forwarded: 0,
  }),
  guards: {
    "unknown API key": (gateway, { apiKey }: Incoming) =>
      ruleOn(gateway, AUTHENTICATE) && !isIssued(apiKey),
    "no route": (_, { operation }: Incoming) => !(operation.key! in ROUTES),
    "over the limit": (gateway, request: Incoming) =>
      ruleOn(gateway, RATE_LIMIT) &&
      limiterOf(gateway).left(gateway.counters[request.apiKey] ?? [], request) < 1,
    "is pending": (gateway, ending: Ending) => pendingOf(gateway, ending) !== undefined,
    "canary on": ({ weight }) => weight > 0,
    "canary off": ({ weight }) => weight === 0,
    "canary is worse": (gateway) =>
      resultsOf(gateway, CANARY).failed >= ROLLBACK.failures &&
      failureRate(gateway, CANARY) > failureRate(gateway, STABLE) + ROLLBACK.margin,
  },
  delays: { analysis: () => 30 * SECOND },
});

/** Remembers how much of its limit the request's sender has left. */
function recordAllowance(node: GatewayNode, { from, apiKey }: Incoming): void {
  const left = limiterOf(node.context).left(node.context.counters[apiKey] ?? [], node);
  node.assign({ latest: { client: from, left } });
}

const reject = (status: Status, reason: "unauthorized" | "not-found" | "throttled") =>
  action((node, request: Incoming) => {
    if (reason === "throttled") recordAllowance(node, request);
    node.log(reason, { client: request.from });
    node.reply(replyWith(request.op, status));
  });

const forward = action((node, request: Incoming) => {
  const gateway = node.context;
  const { from: client, op, operation, apiKey } = request;
  if (ruleOn(gateway, RATE_LIMIT)) {
    const counter = limiterOf(gateway).take(gateway.counters[apiKey] ?? [], node);
    node.assign({ counters: { ...gateway.counters, [apiKey]: counter } });
    recordAllowance(node, request);
  }
  const route = ROUTES[operation.key!]!;
  const service = route === STABLE && happens(node.random, gateway.weight / 100) ? CANARY : route;
  const id = `${service}.${client}.${op}`;
  const forwarded = { id, client, op, service };
  node.assign({
    pending: [...without(gateway, forwarded), forwarded],
    forwarded: gateway.forwarded + 1,
  });
  node.log("forwarded", forwarded);
  node.send(service, { type: "Request", id, attempt: 1 });
  node.setTimer("timeout", SECOND, { id, data: { id } });
});

/** Responds to the client, and counts the result for the canary analysis. */
const respond = (status: Status, result: "ok" | "failed") =>
  action((node, ending: Ending) => {
    const gateway = node.context;
    const forwarded = pendingOf(gateway, ending)!;
    const { id, client, op, service } = forwarded;
    if (result === "failed") node.log("timed-out", forwarded);
    node.cancelTimer(id);
    node.send(client, replyWith(op, status));
    const before = resultsOf(gateway, service);
    node.assign({
      pending: without(gateway, ending),
      results: { ...gateway.results, [service]: { ...before, [result]: before[result] + 1 } },
    });
  });

/** A new limit resets the counters, and a new release resets the canary analysis. */
const resetForSettings = action((node, event: Changed) => {
  if (limitChanged(node.context, event)) {
    node.log("counters-reset", {});
    node.assign({ counters: {}, latest: null });
  }
  if (releaseChanged(node.context, event)) node.assign(newRelease(event.settings));
});

const rollBack = action((node) => {
  node.log("rolled-back", {});
  node.assign({ weight: 0 });
});

export const gatewayNode = machine({
  id: "gateway",
  entry: action((node) => node.log("counters-reset", {})),
  on: {
    ClientRequest: [
      { guard: "unknown API key", actions: reject(401, "unauthorized") },
      { guard: "no route", actions: reject(404, "not-found") },
      { guard: "over the limit", actions: reject(429, "throttled") },
      { actions: forward },
    ],
    Response: { guard: "is pending", actions: respond(200, "ok") },
    timeout: { guard: "is pending", actions: respond(504, "failed") },
    settings: {
      actions: [
        resetForSettings,
        ...applySettings({ canary: ["analysis"], release: ["analysis"] }),
      ],
    },
  },
  initial: "stable",
  states: {
    stable: { always: { guard: "canary on", target: "canary" } },
    canary: {
      always: { guard: "canary off", target: "stable" },
      after: {
        analysis: [
          { guard: "canary is worse", actions: rollBack },
          { target: "canary", reenter: true },
        ],
      },
    },
  },
});
