/** What gateways and services tell. For a child, a doorkeeper lets guests into a cinema club. */
import type { LogEvents } from "../../../protocols/notes.ts";
import type { Forwarded } from "../gateway.ts";

type Refused = Pick<Forwarded, "client">;

export const logEvents = {
  forwarded: (gateway, { client, service }: Forwarded) => ({
    eli5: `${gateway} shows ${client} the way to ${service}.`,
    expert: `${gateway} forwards a request of ${client} to ${service}.`,
    weight: "detail",
  }),
  unauthorized: (gateway, { client }: Refused) => ({
    eli5: `${gateway} tells ${client}: “This is not a real club card.”`,
    expert: `${gateway} does not know the API key of ${client} and answers 401.`,
    source: "RFC 9110, §15.5.2",
  }),
  "not-found": (gateway, { client }: Refused) => ({
    eli5: `${gateway} tells ${client}: “We have no such desk.”`,
    expert: `${gateway} has no route for the request of ${client} and answers 404.`,
    source: "RFC 9110, §15.5.5",
  }),
  throttled: (gateway, { client }: Refused) => ({
    eli5: `${gateway} tells ${client}: “You come too often. Try later.”`,
    expert: `${client} has reached the rate limit. ${gateway} answers 429.`,
    source: "RFC 6585, §4",
  }),
  "timed-out": (gateway, { client, service }: Forwarded) => ({
    eli5: `${gateway} tells ${client}: “Sorry, ${service} takes too long.”`,
    expert: `${service} has not answered in time. ${gateway} sends 504 to ${client}.`,
    source: "RFC 9110, §15.6.5",
  }),
  "rolled-back": (gateway) => ({
    eli5: `${gateway} sends no more guests to the new desk.`,
    expert: `Too many requests to the canary have failed. ${gateway} rolls the release back.`,
    source: "The Site Reliability Workbook, ch. 16",
    weight: "turn",
  }),
  "counters-reset": (gateway) => ({
    eli5: `${gateway} starts counting on an empty page.`,
    expert: `${gateway} starts with new counters: each API key has its full allowance.`,
    weight: "detail",
  }),
  "started-empty": (service) => ({
    eli5: `${service} opens again. Nobody is in the queue.`,
    expert: `${service} has restarted with an empty queue.`,
    weight: "detail",
  }),
} satisfies LogEvents;
