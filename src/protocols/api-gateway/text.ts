/** The text that this protocol shows to learners. */
import { workloadParameter, integerRange, type LogEvents, type Parameter, type Rule } from "#sdk";
import { AUTHENTICATE, RATE_LIMIT, type Forwarded } from "./gateway.ts";

// What gateways and services tell. For a child, a doorkeeper lets guests into a cinema club.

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

// The gateway’s two rules.

export const rules: readonly Rule[] = [
  {
    id: AUTHENTICATE,
    label: "authenticate",
    eli5: "The doorkeeper checks each club card. Without that, anybody gets in.",
    expert:
      "A request with an unknown API key gets 401. Off: it reaches a service, which checks nothing.",
    source: "RFC 9110, §15.5.2",
    realWorld: "Broken authentication is second in the OWASP API Security Top 10 of 2023.",
  },
  {
    id: RATE_LIMIT,
    label: "rate limit",
    eli5: "The doorkeeper stops a guest who comes too often. Without that, one guest can keep everybody waiting.",
    expert:
      "A request over its API key’s limit gets 429. Off: one client can fill a service’s queue.",
    source: "RFC 6585, §4",
    realWorld:
      "Amazon API Gateway and Envoy’s local rate limit filter both use a token bucket and answer 429 when it is empty.",
  },
];

// What a learner may set: the rate limit, the traffic and the release.

export const parameters: readonly Parameter[] = [
  {
    id: "limiter",
    label: "Rate limiter",
    help: "How a gateway counts requests. A change resets the counters.",
    values: [
      {
        value: "bucket",
        label: "Token bucket",
        help: "Holds one minute’s tokens and refills steadily.",
      },
      { value: "window", label: "Fixed window", help: "Counts by the clock’s minutes." },
      { value: "log", label: "Sliding log", help: "Counts the last 60 s." },
    ],
  },
  {
    id: "limit",
    label: "Rate limit",
    help: "Requests a minute for each API key, at each gateway. A change resets the counters.",
    values: ["20", "3", "100"].map((value) => ({ value, label: `${value} per minute` })),
    range: integerRange(1, 600, "per minute"),
  },
  {
    id: "bot",
    label: "Bot traffic",
    help: "How many requests the bot sends. A service can answer 100 a second.",
    values: [
      { value: "2", label: "2 per second" },
      { value: "0", label: "Off" },
      { value: "250", label: "250 per second", costly: true },
    ],
    range: { min: "0", max: "250", unit: "per second" },
  },
  {
    id: "canary",
    label: "Canary traffic",
    help: "The share of requests for /films that goes to the new version, films2.",
    values: [0, 10, 50, 100].map((share) => ({ value: `${share}%`, label: `${share}%` })),
    range: { min: "0%", max: "100%" },
  },
  {
    id: "release",
    label: "New version",
    help: "With its bug, films2 needs 10 s for a request on average, instead of 10 ms.",
    values: [
      { value: "buggy", label: "Buggy" },
      { value: "healthy", label: "Healthy" },
    ],
  },
  {
    id: "gateways",
    label: "Gateways",
    help: "How many gateways there are. Each has its own counters.",
    atStart: true,
    values: ["1", "2"].map((value) => ({ value, label: value })),
    range: integerRange(1, 6),
  },
  { ...workloadParameter, help: "How often Alice and Eve send requests on their own." },
];
