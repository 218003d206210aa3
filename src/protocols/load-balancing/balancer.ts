/**
 * A load balancer in front of identical servers, like HAProxy or nginx. Every request and every response passes through it. An algorithm
 * picks the server, and all that the balancer knows about a server's queue is how many of its own requests are still unanswered.
 *
 * The balancer probes each server at a fixed interval (active health checks). A server that fails `fall` probes in a row is taken out of
 * rotation, and its requests are sent elsewhere. It comes back after it answers `rise` probes in a row. A server that reports a restart has
 * lost its queue, so those requests are resent too. A request can therefore be served twice, and the first response wins.
 *
 * When no server is up, requests are refused immediately. (Some balancers “fail open” instead and try every server.)
 */
import {
  drawAgain,
  protocol,
  ruleOn,
  type Alive,
  type NodeId,
  type ProtocolNode,
  type Received,
  type Request,
  type Response,
  type Settings,
} from "#sdk";
import { choose, type Algorithm } from "./algorithms.ts";
import type { logEvents } from "./text.ts";
import type { BalancerMessage } from "./messages.ts";
import {
  HEALTH_CHECK,
  initialContext,
  hasServer,
  healthyIndexes,
  REDISPATCH,
  REQUEST_TIMEOUT,
  weightOf,
  type BalancerContext,
  type Dispatched,
} from "./state.ts";

type BalancerNode = ProtocolNode<BalancerMessage, typeof logEvents, BalancerContext>;

/** How many resent requests the balancer remembers, so that it can recognize a second response. */
const MAX_REPEATED = 64;

/** Returns the sequence number in a request ID: `c1.17` is the client's 17th request. */
function numberIn(id: string): number {
  return Number(id.slice(id.lastIndexOf(".") + 1)) % 1_000_000;
}

/**
 * Sends a request to a server that is up, or refuses it if there is none. Returns whether it was sent.
 * @param index - The request's position among those dispatched for the same event.
 */
function dispatch(node: BalancerNode, request: Dispatched, index: number): boolean {
  const balancer = node.context;
  const { servers, active, requests, round, parameters } = balancer;
  const { id, client } = request;
  const indexes = healthyIndexes(balancer);
  if (indexes.length === 0) {
    node.send(client, { type: "Refused", id });
    return false;
  }
  // Requests that arrive at the same instant share a random value, so mix in the ID.
  const random = drawAgain(node.random, index + 1_000 * numberIn(id));
  const weight = (i: number) => weightOf(balancer, servers[i]!.id);
  const algorithm = parameters["algorithm"] as Algorithm;
  const {
    index: chosen,
    rotation,
    compared = [],
  } = choose(algorithm, { indexes, active, weight }, balancer.rotation, random);
  const server = servers[chosen]!.id;
  const attempt = request.attempt + 1;
  node.assign({
    rotation,
    latestChoice: { id, index: chosen, compared, counts: active },
    active: active.with(chosen, active[chosen]! + 1),
    requests: [...requests, { ...request, server, attempt, round }],
  });
  node.send(server, { type: "Request", id, attempt });
  return true;
}

/** Stops tracking these requests, so that they no longer count toward their servers' load. */
function release(node: BalancerNode, ended: readonly Dispatched[]): void {
  const { servers, requests } = node.context;
  const active = [...node.context.active];
  for (const { server } of ended) {
    const index = servers.findIndex(({ id }) => id === server);
    active[index] = Math.max(0, active[index]! - 1);
  }
  node.assign({ requests: requests.filter((request) => !ended.includes(request)), active });
}

/** Dispatches lost requests again, or just forgets them if that rule is off. Returns how many it tried to move. */
function redispatch(node: BalancerNode, isLost: (request: Dispatched) => boolean): number {
  const lost = node.context.requests.filter(isLost);
  if (lost.length === 0) return 0;
  release(node, lost);
  if (!ruleOn(node.context, REDISPATCH)) return 0;
  const unanswered = lost.filter(({ answered }) => !answered);
  for (const [index, request] of unanswered.entries()) dispatch(node, request, index);
  return unanswered.length;
}

/** Counts a failure for every server that didn't answer this round's probe. Returns the servers that this takes out of rotation. */
function recordMissedProbes(node: BalancerNode): NodeId[] {
  const { round, config } = node.context;
  const removed: NodeId[] = [];
  const servers = node.context.servers.map((server) => {
    if (server.answered === round) return server;
    const fails = server.fails + 1;
    const falls = server.up && fails >= config.fall;
    if (falls) removed.push(server.id);
    return { ...server, fails, passes: 0, up: server.up && !falls };
  });
  node.assign({ servers });
  return removed;
}

function sendProbes(node: BalancerNode): void {
  const { probing, servers, round } = node.context;
  if (probing) for (const { id } of servers) node.send(id, { type: "Probe", round });
}

const { machine, action } = protocol<BalancerMessage, typeof logEvents, BalancerContext>()({
  initialContext,
  guards: {
    "a server is up": hasServer,
    "no server is up": (balancer) => !hasServer(balancer),
  },
  delays: { healthInterval: ({ config }) => config.interval },
});

/** Dispatches a client's request, unless it duplicates one that is in progress. */
const route = action((node, { id, from }: Received<Request>) => {
  const { requests, round } = node.context;
  if (requests.some((request) => request.id === id)) return;
  const request = { id, client: from, server: "", attempt: 0, round, answered: false };
  if (!dispatch(node, request, 0)) node.log("refused", { count: 1 });
});

/** Forwards a response to the client, unless another server answered first or the request has timed out. */
const forwardResponse = action((node, { id, attempt, from: server }: Received<Response>) => {
  const { requests, repeated } = node.context;
  const request = requests.find((entry) => entry.id === id);
  if (!request) {
    node.log(repeated.includes(id) ? "answered-twice" : "answered-too-late", { server, id });
    return;
  }
  if (!request.answered) node.send(request.client, { type: "Response", id, attempt });
  if (request.server !== server) {
    // This server was presumed dead, and another one is still working on the same request.
    node.assign({
      requests: requests.with(requests.indexOf(request), { ...request, answered: true }),
    });
    node.log("answered-late", { server, id, by: request.server });
    return;
  }
  release(node, [request]);
  if (request.attempt > 1) node.assign({ repeated: [...repeated, id].slice(-MAX_REPEATED) });
  if (request.answered) node.log("answered-twice", { server, id });
});

/** Ends one round of probes and starts the next. */
const checkHealth = action((node) => {
  const { requests, config } = node.context;
  const probing = ruleOn(node.context, HEALTH_CHECK);
  const removed = probing && node.context.probing ? recordMissedProbes(node) : [];
  const round = node.context.round + 1;
  node.assign({ round, probing });
  if (ruleOn(node.context, REQUEST_TIMEOUT)) {
    const overdue = requests.filter((request) => round - request.round > config.timeout);
    release(node, overdue);
  }
  // Probes go out first, so that the answer to one says nothing about requests sent in the same round.
  sendProbes(node);
  // Without the rule, requests stay with their server, which may only be paused and could still answer.
  const moved = ruleOn(node.context, REDISPATCH)
    ? redispatch(node, ({ server }) => removed.includes(server))
    : 0;
  if (removed.length > 0) node.log("taken-out", { servers: removed.join(", "), moved });
  node.restartTimer("healthInterval");
});

/** Records the answer to a probe. If the server has restarted, it has lost the requests from earlier rounds. */
const receiveAlive = action((node, { round, start, from: server }: Received<Alive>) => {
  const { servers, config } = node.context;
  const before = servers.find(({ id }) => id === server);
  if (!before || round !== node.context.round || before.answered === round) return;
  if (!ruleOn(node.context, HEALTH_CHECK)) return;
  const passes = before.passes + 1;
  const rises = !before.up && passes >= config.rise;
  const after = { ...before, answered: round, fails: 0, passes, up: before.up || rises, start };
  node.assign({ servers: servers.with(servers.indexOf(before), after) });
  // If this is the server's first answer, a missed probe is the only sign that it may have restarted.
  const hasRestarted = before.start === null ? before.fails > 0 : before.start !== start;
  const moved = hasRestarted
    ? redispatch(node, (request) => request.server === server && request.round < round)
    : 0;
  if (rises) node.log("brought-back", { server });
  else if (moved > 0) node.log("restart-seen", { server, moved });
});

/** Applies new settings. Without health checks, every server is assumed to be up. */
const updateSettings = action((node, { settings }: { readonly settings: Settings }) => {
  node.assign({ parameters: settings.parameters, rules: settings.rules });
  if (ruleOn(settings, HEALTH_CHECK)) return;
  const servers = node.context.servers.map((server) =>
    server.up && server.fails === 0 ? server : { ...server, up: true, fails: 0, passes: 0 },
  );
  node.assign({ servers });
});

/** The balancer, which spreads requests over all nodes of kind `server`. Its node's `config` is a `BalancerConfig`. */
export const balancerNode = machine({
  id: "balancer",
  entry: action(sendProbes),
  on: {
    settings: { actions: updateSettings },
    Request: { actions: route },
    Response: { actions: forwardResponse },
    Alive: { actions: receiveAlive },
  },
  after: { healthInterval: { actions: checkHealth } },
  initial: "routing",
  states: {
    routing: { always: { guard: "no server is up", target: "refusing" } },
    refusing: { always: { guard: "a server is up", target: "routing" } },
  },
});
