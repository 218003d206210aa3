/**
 * An API gateway. It checks a request’s API key, its path and the key’s rate limit, in this order, and then forwards it to a service.
 * A share of the stable service’s requests goes to the canary, until a periodic analysis finds that the canary fails more often.
 * All state is in memory, and gateways share none of it.
 */
import {
  happens,
  listProtocol,
  nodeSelectors,
  ruleOn,
  SECOND,
  type ClientReply,
  type NodeId,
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

/** Off: any API key is accepted. */
export const AUTHENTICATE = "authenticate";
/** Off: no request is refused for its rate. */
export const RATE_LIMIT = "rate-limit";

/** A canary is rolled back with at least so many failures, and a failure rate so far above the stable version’s. */
const ROLLBACK = { failures: 3, margin: 0.2 };

/** A request that was forwarded and has not been answered. */
export interface Forwarded {
  readonly id: string;
  readonly client: NodeId;
  readonly op: number;
  readonly service: NodeId;
}

export interface Gateway extends Settings {
  /** By API key. */
  readonly counters: Readonly<Record<string, Counter>>;
  readonly pending: readonly Forwarded[];
  /** How many requests it has forwarded since it started. */
  readonly forwarded: number;
  /** How requests have ended since the release began, by service. */
  readonly results: Readonly<Record<NodeId, { readonly ok: number; readonly failed: number }>>;
  /** The canary’s share of requests, in percent. */
  readonly weight: number;
}

export const gateways = nodeSelectors<Gateway>("gateway");
export const resultsOf = ({ results }: Gateway, service: NodeId) =>
  results[service] ?? { ok: 0, failed: 0 };

function failureRate(gateway: Gateway, service: NodeId): number {
  const { ok, failed } = resultsOf(gateway, service);
  return failed / Math.max(1, ok + failed);
}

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

const { machine, assign, log, reply, send, setTimer, cancelTimer, applySettings } = listProtocol<
  Gateway,
  typeof logEvents,
  Request | ClientReply
>()({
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

const refuse = (status: Status, reason: "unauthorized" | "not-found" | "throttled") => [
  log(reason, (_, { from }: Incoming) => ({ client: from })),
  reply((_, { op }: Incoming) => replyWith(op, status)),
];

const forward = [
  assign((gateway, request: Incoming) => {
    const { from: client, op, operation, apiKey, random } = request;
    const route = ROUTES[operation.key!]!;
    const service = route === STABLE && happens(random, gateway.weight / 100) ? CANARY : route;
    const id = `${service}.${client}.${op}`;
    const counter = limiterOf(gateway).take(gateway.counters[apiKey] ?? [], request);
    return {
      ...(ruleOn(gateway, RATE_LIMIT) && { counters: { ...gateway.counters, [apiKey]: counter } }),
      pending: [...without(gateway, { id }), { id, client, op, service }],
      forwarded: gateway.forwarded + 1,
    };
  }),
  log("forwarded", ({ pending }) => pending.at(-1)!),
  send(({ pending }) => {
    const { id, service } = pending.at(-1)!;
    return { to: service, message: { type: "Request", id, attempt: 1 } };
  }),
  setTimer(({ pending }) => {
    const { id } = pending.at(-1)!;
    return { id, label: "timeout", delay: SECOND, event: { type: "timeout", id } };
  }),
];

const answer = (status: Status, result: "ok" | "failed") => [
  cancelTimer((_, { id }: Ending) => ({ id })),
  send((gateway, ending: Ending) => {
    const { client, op } = pendingOf(gateway, ending)!;
    return { to: client, message: replyWith(op, status) };
  }),
  assign((gateway, ending: Ending) => {
    const { service } = pendingOf(gateway, ending)!;
    const before = resultsOf(gateway, service);
    return {
      pending: without(gateway, ending),
      results: { ...gateway.results, [service]: { ...before, [result]: before[result] + 1 } },
    };
  }),
];

export const gatewayNode = machine({
  id: "gateway",
  context: ({ input: { settings } }) => ({
    ...settings,
    ...newRelease(settings),
    counters: {},
    pending: [],
    forwarded: 0,
  }),
  entry: log("counters-reset", () => ({})),
  on: {
    ClientRequest: [
      { guard: "unknown API key", actions: refuse(401, "unauthorized") },
      { guard: "no route", actions: refuse(404, "not-found") },
      { guard: "over the limit", actions: refuse(429, "throttled") },
      { actions: forward },
    ],
    Response: { guard: "is pending", actions: answer(200, "ok") },
    timeout: {
      guard: "is pending",
      actions: [
        log("timed-out", (gateway, ending: Ending) => pendingOf(gateway, ending)!),
        ...answer(504, "failed"),
      ],
    },
    settings: {
      actions: [
        log("counters-reset", (gateway, event: Changed) =>
          limitChanged(gateway, event) ? {} : null,
        ),
        assign((gateway, event: Changed) => ({
          ...(limitChanged(gateway, event) && { counters: {} }),
          ...(releaseChanged(gateway, event) && newRelease(event.settings)),
        })),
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
          {
            guard: "canary is worse",
            actions: [log("rolled-back", () => ({})), assign(() => ({ weight: 0 }))],
          },
          { target: "canary", reenter: true },
        ],
      },
    },
  },
});
