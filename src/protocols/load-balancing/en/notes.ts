/**
 * Each note as a sentence: to a child (a supermarket: an assistant at the entrance shows every shopper to a till), and to an expert with
 * its source.
 */
import type { NodeId } from "../../../kernel/behavior.ts";
import { plural } from "../../../text/plural.ts";
import type { LogEvents } from "../../notes.ts";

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
