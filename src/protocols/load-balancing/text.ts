/** The text that this protocol shows to learners. */
import { formatSeconds, formatSpan, plural, type LogEvents, type Micros, type NodeId } from "#sdk";

// Each note as a sentence: to a child (a supermarket: an assistant at the entrance shows every shopper to a till), and to an expert with its source.

/** An answer that comes late or again. */
interface Answered {
  readonly server: NodeId;
  readonly id: string;
}

export const logEvents = {
  "taken-out": (_, { servers, moved }: { readonly servers: string; readonly moved: number }) => ({
    eli5: `No answer from till ${servers} for the second time. From now on nobody is sent there, and those who stood there go to another till.`,
    expert: `Taken out of the rotation: ${servers} failed as many probes in a row as “fall” says; ${plural(moved, "{n} request is", "{n} requests are")} dispatched again.`,
    source: "HAProxy Configuration Manual, fall",
    weight: "turn",
  }),
  "brought-back": (_, { server }: { readonly server: NodeId }) => ({
    eli5: `The cashier at till ${server} has answered twice in a row. The till is open again.`,
    expert: `${server} passed as many probes in a row as “rise” says and is back in the rotation.`,
    source: "HAProxy Configuration Manual, rise",
    weight: "turn",
  }),
  "restart-seen": (_, { server, moved }: { readonly server: NodeId; readonly moved: number }) => ({
    eli5: `The cashier at till ${server} is back from a break and has forgotten who stood there. ${plural(moved, "{n} shopper is", "{n} shoppers are")} shown to a till again.`,
    expert: `${server} has started anew between two probes: ${plural(moved, "{n} request that it was sent before is", "{n} requests that it was sent before are")} dispatched again.`,
    source: "HAProxy Configuration Manual, option redispatch",
  }),
  refused: (_, __: { readonly count: number }) => ({
    eli5: "No till is open. The assistant sends the shopper home.",
    expert: "No server is up: the request is refused (503 Service Unavailable).",
    source: "RFC 9110 §15.6.4",
  }),
  "answered-late": (_, { server, id, by }: Answered & { readonly by: NodeId }) => ({
    eli5: `The cashier at till ${server} was only dozing and has served the shopper after all. Till ${by} works on the same basket for nothing.`,
    expert: `${server} was taken for dead and answers ${id} all the same; ${by} has it, too. The first answer counts.`,
    source: "Chandra & Toueg 1996, accuracy",
  }),
  "answered-twice": (_, { server, id }: Answered) => ({
    eli5: `Till ${server} has served a basket that another till had served already.`,
    expert: `A second answer to ${id}, from ${server}: it was dispatched twice and served twice. Dropped.`,
    weight: "detail",
  }),
  "answered-too-late": (_, { server, id }: Answered) => ({
    eli5: `Till ${server} has served a shopper for whom the assistant no longer waits.`,
    expert: `${server} answers ${id}, on which the balancer has given up. Dropped.`,
    weight: "detail",
  }),
  "started-empty": (server) => ({
    eli5: `The cashier at till ${server} is back. Those who stood in the queue are gone from memory.`,
    expert: `${server} starts with an empty queue: what it had was in memory.`,
    source: "Gray 1985, fail-fast modules",
  }),
  left: (_, { op }: { readonly op: number }) => ({
    eli5: "A shopper has waited for too long and goes home.",
    expert: `Request ${op} is given up: nobody answered within the client’s patience.`,
    weight: "detail",
  }),
} satisfies LogEvents;

// What each promise is called, and what is said when it is broken.

export const invariantInfo = {
  noTrafficToTheDead: {
    id: "no-traffic-to-the-dead",
    title: "No traffic to the dead",
    eli5: "Nobody is sent to a till where nobody sits, once there was time to notice.",
    source: "Chandra & Toueg 1996, strong completeness; here with a bound",
  },
  everyRequestAnswered: {
    id: "answered",
    title: "Requests lost in a server crash are resent",
    eli5: "People at a till whose cashier has gone are sent to another till.",
    source: "Lamport 1977, liveness; here with a bound",
  },
  noPhantoms: {
    id: "no-phantoms",
    title: "No phantom requests",
    eli5: "The tally of a till has no strokes for shoppers who are not there.",
    source: "nginx, proxy_read_timeout; HAProxy Configuration Manual, timeout server",
  },
};

export const verdicts = {
  sentToTheDead: (peer: string, waited: Micros, time: Micros, bound: Micros) => ({
    eli5: `Somebody is sent to till ${peer}, where nobody has answered for ${formatSpan(waited)}.`,
    expert: `At ${formatSeconds(time)} a request was sent to ${peer}, which had been dead for ${formatSpan(waited)}; a check notices within ${formatSpan(bound)}.`,
  }),
  requestLost: (server: string, op: string, since: Micros, waited: Micros) => ({
    eli5: `A shopper stood at till ${server} when its cashier went. Nobody has told the shopper to go elsewhere.`,
    expert: `Request ${op} was lost with ${server} at ${formatSeconds(since)}; ${formatSpan(waited)} later nobody has it, and its client has no answer.`,
  }),
  phantom: (server: string, op: string) => ({
    eli5: `There is still a stroke for a shopper at till ${server} who got lost long ago. Till ${server} looks busier than it is.`,
    expert: `Request ${op} was lost on its way and still counts against ${server}, although the balancer has waited for longer than its request timeout.`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = {
  algorithm: "Which server gets the next request.",
  "under way": "Requests that were sent to a server and have not come back.",
  waiting: "How many have asked and heard nothing yet.",
  refused: "How many were told that no server is up.",
  gone: "How many have left because nobody answered in time.",
};

/** For rows that their name does not identify. */
export const rowHelp = {
  server:
    "What the balancer knows of this server: requests that it has not answered, and how it does in health checks.",
  waiting: "The queue, first come, first served. A crash forgets it.",
};
