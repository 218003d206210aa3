/** The text that this protocol shows to learners. */
import { integerRange, type LogEvents, type Parameter, type Rule } from "#sdk";
import type { Call } from "./services.ts";
import { BULKHEAD, NEWEST_FIRST, SHED_LOAD } from "./settings.ts";

// What the shop and its services tell. For a child, the waiters of a café fetch meals and balloons.

type OfCall = Pick<Call, "service">;

export const logEvents = {
  "no-thread": (shop, { service }: OfCall) => ({
    eli5: "No waiter is free. A guest is sent away.",
    expert: `${shop} has no free thread and refuses ${service === "recs" ? "a page" : "an order"}.`,
    source: "Nygard 2007, Blocked Threads",
  }),
  "bulkhead-full": (shop) => ({
    eli5: "Enough waiters wait for balloons already. No other one may go.",
    expert: `The bulkhead is full, so ${shop} does not call recs for this page.`,
    source: "Nygard 2007, Bulkheads",
  }),
  rejected: (shop, { service }: OfCall) => ({
    eli5: `${service} says: “Sorry, my pile is full.”`,
    expert: `${shop} learns that ${service} has rejected a request because its queue was full.`,
    source: "Beyer et al. 2016, chapter 22",
  }),
  "timed-out": (shop, { service }: OfCall) => ({
    eli5: `A waiter stops waiting for ${service}.`,
    expert: `${shop} gives up a call to ${service}, which is not told.`,
    source: "Nygard 2007, Use Timeouts",
  }),
  "too-late": (shop) => ({
    eli5: "Something is ready, but no waiter waits for it any more.",
    expert: `${shop} discards an answer that it no longer waits for.`,
    weight: "detail",
  }),
  "started-empty": (service) => ({
    eli5: `${service} is back. All its slips are gone.`,
    expert: `${service} has restarted with an empty queue.`,
    weight: "detail",
  }),
} satisfies LogEvents;

// The three defences, and who uses them.

export const rules: readonly Rule[] = [
  {
    id: BULKHEAD,
    label: "bulkhead",
    eli5: "Only a few waiters may wait for balloons. Without this rule, nobody may be left to bring meals.",
    expert:
      "Only a limited number of the shop’s threads (three by default) can wait for recs. Off: slow recommendations can take all threads, and orders are refused.",
    source: "Nygard 2007, Bulkheads",
    realWorld:
      "By default, Resilience4j’s bulkhead allows 25 concurrent calls and refuses further ones without waiting.",
  },
  {
    id: SHED_LOAD,
    label: "shed load",
    eli5: "When the pile of slips is full, one guest is told “no”. Without this rule the pile can grow for ever.",
    expert:
      "A service with a full queue rejects the request that it would serve last. Off: under overload the queue grows without a bound.",
    source: "Beyer et al. 2016, chapter 22",
    realWorld:
      "For steady traffic, Google’s SRE book suggests queues of half the thread pool’s size or less.",
  },
  {
    id: NEWEST_FIRST,
    label: "newest first",
    eli5: "The newest slip is done first. Without this rule, new guests wait behind guests who have left.",
    expert:
      "A service takes the request that came last. Off: it takes the oldest, even if its caller has given up.",
    source: "Maurer 2015, Adaptive LIFO",
    realWorld:
      "Facebook’s servers switch from oldest first to newest first when a queue starts to form (Maurer 2015).",
  },
];

// What a learner may set: the traffic, the shop, the queues and the wiring.

const plain = (...values: readonly string[]) => values.map((value) => ({ value, label: value }));

export const parameters: readonly Parameter[] = [
  {
    id: "orders",
    label: "Orders per second",
    help: "Each order calls stock and then pay, which can serve 10 a second.",
    values: plain("3", "0", "9", "11", "20"),
    range: { min: "0", max: "50", unit: "per second" },
  },
  {
    id: "pages",
    label: "Page views per second",
    help: "Each product page calls recs.",
    values: plain("3", "0"),
    range: { min: "0", max: "50", unit: "per second" },
  },
  {
    id: "recs",
    label: "Recommendations",
    help: "On average recs needs 0.1 s for a request, or 10 s when it is slow.",
    values: [
      { value: "fast", label: "Fast" },
      { value: "slow", label: "Slow" },
    ],
  },
  {
    id: "threads",
    label: "Threads",
    help: "How many orders and pages the shop can handle at once. Unlimited stands for calls that do not block a thread.",
    values: [
      { value: "8", label: "8" },
      { value: "16", label: "16" },
      { value: "unlimited", label: "Unlimited" },
    ],
    range: integerRange(1, 200),
  },
  {
    id: "bulkhead-size",
    label: "Bulkhead size",
    help: "How many of the shop’s threads can wait for recs while the bulkhead is on.",
    values: plain("3", "1", "6"),
    range: integerRange(1, 200),
  },
  {
    id: "timeout",
    label: "Timeout",
    help: "How long the shop waits for the answer to one call.",
    values: ["10", "5", "1"].map((seconds) => ({ value: `${seconds}s`, label: `${seconds} s` })),
    range: { min: "100ms", max: "30s" },
  },
  {
    id: "fallback",
    label: "Fallback",
    help: "Whether a page without recommendations shows bestsellers instead of an error.",
    values: [
      { value: "on", label: "On" },
      { value: "off", label: "Off" },
    ],
  },
  {
    id: "limit",
    label: "Queue limit",
    help: "How many requests may wait at a service that sheds load.",
    values: plain("50", "5", "20", "200"),
    range: integerRange(0, 1000),
  },
  {
    id: "expired",
    label: "Expired requests",
    help: "What a service does with a request that has waited in its queue for longer than the timeout.",
    values: [
      { value: "serve", label: "Serve" },
      { value: "drop", label: "Drop" },
    ],
  },
  {
    id: "wiring",
    label: "Topology",
    help: "Whether the shop calls its services directly or through an enterprise service bus.",
    values: [
      { value: "direct", label: "Direct" },
      { value: "bus", label: "Bus" },
    ],
    atStart: true,
  },
];
