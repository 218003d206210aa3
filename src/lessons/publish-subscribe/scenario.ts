/**
 * A shop publishes its orders to a topic, and the `mail` group reads them from the log. A screen and a second group
 * can subscribe too.
 */
import {
  clientTimers,
  lesson,
  SECOND,
  uniformMs,
  DEFAULT_FAULTS,
  clientsServed,
  groupFault,
  numberOf,
  type Choices,
  type NodeSpec,
  type Position,
} from "#sdk";
import { brokerNode, emptyTopic } from "../../protocols/publish-subscribe/broker.ts";
import { filters, savedIds, waits, whatIfs } from "../../protocols/publish-subscribe/close-ups.ts";
import { topic } from "../../protocols/publish-subscribe/topic.ts";
import { consumerNode } from "../../protocols/publish-subscribe/consumer.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, rules } from "../../protocols/publish-subscribe/text.ts";
import * as replication from "../../protocols/in-sync-replicas/text.ts";
import { ATTEMPT, keys, shopOf } from "./producer.ts";
import { replicated } from "./replicated.ts";
import { brokersParameter, childNames, names, presets } from "./text.ts";
import { lab } from "./lab.ts";
import { BROKER } from "../../protocols/publish-subscribe/messages.ts";
import { log, MAIL, processed } from "../../protocols/publish-subscribe/metrics.ts";
import { monitors } from "../../protocols/publish-subscribe/invariants.ts";
import { rebalanceDowntime } from "../../protocols/publish-subscribe/rebalance-downtime.ts";
import { subscriberNode } from "../../protocols/publish-subscribe/subscriber.ts";
import { legend, renderersFor } from "../../protocols/publish-subscribe/view.ts";

function singleBroker({ consumers = "3", partitions = "3", others = "screen" }: Choices) {
  const member = { kind: "consumer", behavior: consumerNode, config: MAIL };
  const around: NodeSpec[] = [
    shopOf({ servers: BROKER, timeout: 4 * SECOND, retry: SECOND }),
    ...(others === "none" ? [] : [{ id: "screen", kind: "subscriber", behavior: subscriberNode }]),
    ...Array.from({ length: numberOf(consumers) }, (_, i) => ({ ...member, id: `c${i + 1}` })),
    ...(others === "both" ? [{ ...member, id: "s1", config: "stock" }] : []),
  ];
  const config = emptyTopic(numberOf(partitions), others === "both" ? [MAIL, "stock"] : [MAIL]);
  const ids = around.map(({ id }) => id);
  return {
    nodes: [{ id: BROKER, kind: BROKER, behavior: brokerNode, config }, ...around],
    renderers: renderersFor(numberOf(partitions), numberOf(consumers)),
    layout: layoutOf(ids, (across, along) => ({ x: across, y: along })),
    portrait: layoutOf(ids, (across, along) => ({ x: along, y: across })),
  };
}

/**
 * Puts the broker between two lines of nodes. The shop starts the first line, and the consumers fill the second. If
 * there are many consumers, some of them join the first line.
 */
function layoutOf(ids: readonly string[], place: (across: number, along: number) => Position) {
  const mailers = ids.filter((id) => id.startsWith("c"));
  const second = mailers.length > 4 ? mailers.slice(-Math.floor(ids.length / 2)) : mailers;
  const first = ids.filter((id) => !second.includes(id));
  const line = (members: readonly string[], across: number) =>
    members.map(
      (id, i) => [id, place(across, 0.04 + (0.92 * (i + 0.5)) / members.length)] as const,
    );
  return Object.fromEntries([
    [BROKER, place(0.5, 0.5)],
    ...line(first, 0.08),
    ...line(second, 0.92),
  ]);
}

const latency = uniformMs(80, 120);
const atBroker = ["sessionTimeout", "rebalanceTimeout"];
const atConsumer = ["heartbeat", "work", "fetchWait", "commitRetry", "setup"];

export const scenario = lesson({
  id: "publish-subscribe",
  emblems: {
    shop: "convenience-store",
    subscriber: "television",
    consumer: "envelope",
    s1: "package",
  },
  version: 3,
  ...singleBroker({}),
  variant: (choices) => (choices["brokers"] === "replicated" ? replicated : singleBroker(choices)),
  links: (from, to) => (from.id === BROKER || to.id === BROKER ? { latency } : null),
  parameters: [...parameters, brokersParameter, ...replication.parameters],
  lab,
  rules: [...rules, ...replication.rules],
  monitors: [
    ...monitors,
    // Publishing needs only the broker. The limit allows for one resend and its round trip.
    clientsServed({
      within: ATTEMPT + 2.5 * SECOND,
      blockedBy: (world, client) => groupFault(world, [BROKER, client], { maxDelay: SECOND }),
    }),
  ],
  metrics: [
    log,
    processed,
    rebalanceDowntime,
    savedIds,
    filters,
    waits,
    ...whatIfs,
    topic("fan-out", "Who hears about the order?", "fan-out"),
    topic("group", "Which mailer serves whom?", "group"),
    topic("topic", "Who gets a coupon?"),
    topic("steps", "Two steps for every order", "steps"),
    topic("generations", "Just one partition: who owns it now?", "generations"),
    topic("backlog", "Is anyone still waiting?", "lag"),
    topic("owners", "Are the coupons going out?", "stalls"),
    topic("free-play", "Who gets a coupon? (a few recent orders)", "lab"),
  ],
  operations: [{ f: "publish", label: "publish", arguments: ["key"] }],
  keys,
  timers: [...clientTimers, ...atBroker, ...atConsumer, "subscribeRetry", "renewal"],
  faults: { ...DEFAULT_FAULTS, stall: true },
  names,
  childNames,
  legend,
  presets,
  violations: {
    "none-skipped": ["An event was skipped", "An order got skipped!"],
    "partition-order": ["An event was processed out of order", "An order cut in line!"],
    "offsets-grow": ["A committed offset moved backward", "The bookmark went backward!"],
    "acknowledged-survive": ["A confirmed order was lost", "An order got lost!"],
  },
  counterexamples,
});
