/** The text that this protocol shows to learners. */
import {
  formatSeconds,
  formatSpan,
  plural,
  shortId,
  type LogEvents,
  type Micros,
  type NodeId,
} from "#sdk";

// Log events. The child's versions are set in a pizza shop, where a waiter takes orders to the cooks.

/** A late or duplicate response. */
interface LateResponse {
  readonly server: NodeId;
  readonly id: string;
}

export const logEvents = {
  "taken-out": (_, { servers, moved }: { readonly servers: string; readonly moved: number }) => ({
    eli5: `No answer from ${servers}, twice in a row. The waiter will ask the other cooks instead.`,
    expert: `The balancer takes ${servers} out of rotation after two failed health checks and resends ${plural(moved, "{n} request", "{n} requests")}.`,
    source: "HAProxy Configuration Manual, fall",
    weight: "turn",
  }),
  "brought-back": (_, { server }: { readonly server: NodeId }) => ({
    eli5: `${server} answered twice in a row and can take orders again.`,
    expert: `${server} passed two health checks in a row and is back in rotation.`,
    source: "HAProxy Configuration Manual, rise",
    weight: "turn",
  }),
  "restart-seen": (_, { server, moved }: { readonly server: NodeId; readonly moved: number }) => ({
    eli5: `${server} is back but forgot the orders. The waiter hands out ${plural(moved, "{n} order", "{n} orders")} again.`,
    expert: `${server} restarted between health checks, so the balancer resends ${plural(moved, "{n} lost request", "{n} lost requests")}.`,
    source: "HAProxy Configuration Manual, option redispatch",
  }),
  refused: (_, __: { readonly count: number }) => ({
    eli5: "No cook is answering, so the waiter says, “Sorry, no pizza right now.”",
    expert: "No server is in rotation, so the request is refused (503 Service Unavailable).",
    source: "RFC 9110 §15.6.4",
  }),
  "answered-late": (_, { server, id, by }: LateResponse & { readonly by: NodeId }) => ({
    eli5: `${server} was only napping and finished the pizza. ${by} is baking the same one for nothing.`,
    expert: `${server} was presumed dead but responds to request ${shortId(id)}, which ${by} is also processing. The first response wins.`,
    source: "Chandra & Toueg 1996, accuracy",
  }),
  "answered-twice": (_, { server, id }: LateResponse) => ({
    eli5: `${server} baked a pizza that another cook already made.`,
    expert: `The balancer discards a second response to request ${shortId(id)}, from ${server}. The request was processed twice.`,
    weight: "detail",
  }),
  "answered-too-late": (_, { server, id }: LateResponse) => ({
    eli5: `${server} finished a pizza, but the waiter had stopped waiting for it.`,
    expert: `The balancer discards ${server}’s response to request ${shortId(id)}, which already timed out.`,
    weight: "detail",
  }),
  "started-empty": (server) => ({
    eli5: `${server} is back but doesn’t remember any of the old orders.`,
    expert: `${server} restarts with an empty queue, because the queue was only in memory.`,
    source: "Gray 1985, fail-fast modules",
  }),
  left: (_, { op }: { readonly op: number }) => ({
    eli5: "A kid gets tired of waiting and goes home.",
    expert: `Request ${op} times out.`,
    weight: "detail",
  }),
} satisfies LogEvents;

// The invariants' names, and the messages for their violations.

export const invariantInfo = {
  noTrafficToTheDead: {
    id: "no-traffic-to-the-dead",
    title: "Dead servers soon get no traffic",
    eli5: "The waiter soon stops taking orders to a cook who isn’t there.",
    source: "Chandra & Toueg 1996, strong completeness; here with a bound",
  },
  everyRequestAnswered: {
    id: "answered",
    title: "Requests lost in a server crash are resent",
    eli5: "If a cook goes home, another cook gets those orders.",
    source: "Lamport 1977, liveness; here with a bound",
  },
  noPhantoms: {
    id: "no-phantoms",
    title: "Lost requests stop being counted",
    eli5: "The waiter doesn’t keep counting orders that got lost.",
    source: "nginx, proxy_read_timeout; HAProxy Configuration Manual, timeout server",
  },
};

export const verdicts = {
  sentToDead: (peer: string, waited: Micros, time: Micros, bound: Micros) => ({
    eli5: `The waiter took an order to ${peer}, who hasn’t answered for ${formatSpan(waited)}.`,
    expert: `At ${formatSeconds(time)}, a request was sent to ${peer}, which had been unreachable for ${formatSpan(waited)}. Health checks would have noticed within ${formatSpan(bound)}.`,
  }),
  requestLost: (server: string, op: string, since: Micros, waited: Micros) => ({
    eli5: `${server} went home without baking a pizza, and no other cook got the order.`,
    expert: `Request ${shortId(op)} was lost at ${server} at ${formatSeconds(since)}, and ${formatSpan(waited)} later it still hasn’t been resent.`,
  }),
  phantom: (server: string, op: string) => ({
    eli5: `The waiter is still counting an order that got lost long ago, so ${server} looks extra busy.`,
    expert: `Request ${shortId(op)} was lost in transit but still counts against ${server}, even though the request timeout has passed.`,
  }),
};

/** The help text for the inspector's rows, by name. */
export const help = {
  algorithm: "Which server gets the next request.",
  "open requests": "Requests that were sent to a server and haven’t been answered.",
  waiting: "The requests that are waiting for a response.",
  refused: "The requests that were refused because no server was up.",
  "timed out": "The requests that got no response in time.",
};

/** The help text for rows whose names vary or are ambiguous. */
export const rowHelp = {
  server: "This server’s open requests and recent health checks, as the balancer sees them.",
  waiting: "The waiting requests, oldest first. A crash erases them.",
};
