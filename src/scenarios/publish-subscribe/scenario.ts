/** A shop publishes its orders to a topic. The group `mail` reads them from the log; a screen and a second group may subscribe too. */
import { pick } from "../../kernel/chance.ts";
import type { NodeSpec } from "../../kernel/scenario.ts";
import { MILLISECOND, SECOND } from "../../kernel/time.ts";
import type { Choices } from "../../kernel/variant.ts";
import { clientTimers } from "../../protocols/workload.ts";
import { defineClient, type ClientConfig } from "../../protocols/client.ts";
import { inCircle, lesson, uniformMs, USUAL_FAULTS } from "../../protocols/lesson.ts";
import { brokerNode, emptyTopic } from "./broker.ts";
import { consumerNode } from "./consumer.ts";
import counterexamples from "./convictions.json" with { type: "json" };
import { parameters } from "./en/knobs.ts";
import { presets } from "./en/presets.ts";
import { rules } from "./en/rules.ts";
import { lab } from "./lab.ts";
import { BROKER } from "./messages.ts";
import { log, MAIL, processed } from "./meters.ts";
import { monitors } from "./promises.ts";
import { standstill } from "./standstill.ts";
import { subscriberNode } from "./subscriber.ts";
import { legend, renderers } from "./view.ts";

const keys = ["Ann", "Bob", "Cem", "Dan", "Eve", "Fay", "Gus", "Hal", "Ivy", "Joe"];

const producer = defineClient({
  remembers: () => ({}),
  thinks: (_, random) => ({ f: "publish", key: pick(random, keys) }),
});
const atProducer: ClientConfig = {
  servers: BROKER,
  thinkLow: 200 * MILLISECOND,
  thinkHigh: 400 * MILLISECOND,
  attempt: SECOND,
  timeout: 4 * SECOND,
  retry: SECOND,
};

function variant({ consumers = "3", partitions = "3", others = "screen" }: Choices) {
  const member = { kind: "consumer", behavior: consumerNode, config: MAIL };
  const around: NodeSpec[] = [
    { id: "shop", kind: "client", behavior: producer, config: atProducer },
    ...(others === "none" ? [] : [{ id: "screen", kind: "subscriber", behavior: subscriberNode }]),
    ...Array.from({ length: Number(consumers) }, (_, i) => ({ ...member, id: `c${i + 1}` })),
    ...(others === "both" ? [{ ...member, id: "s1", config: "stock" }] : []),
  ];
  const config = emptyTopic(Number(partitions), others === "both" ? [MAIL, "stock"] : [MAIL]);
  const ids = around.map(({ id }) => id);
  const circle = inCircle(ids, { rx: 0.4, ry: 0.36, offset: -ids.length / 4 });
  return {
    nodes: [{ id: BROKER, kind: BROKER, behavior: brokerNode, config }, ...around],
    layout: { ...circle, [BROKER]: { x: 0.5, y: 0.46 } },
  };
}

const latency = uniformMs(80, 120);
const atBroker = ["sessionTimeout", "rebalanceTimeout"];
const atConsumer = ["heartbeat", "work", "fetchWait", "commitRetry", "setup"];

export const scenario = lesson({
  id: "publish-subscribe",
  ...variant({}),
  variant,
  links: (from, to) => (from.id === BROKER || to.id === BROKER ? { latency } : null),
  parameters,
  lab,
  rules,
  monitors,
  metrics: [log, processed, standstill],
  operations: [{ f: "publish", label: "publish", arguments: ["key"] }],
  keys,
  timers: [...clientTimers, ...atBroker, ...atConsumer, "subscribeRetry", "renewal"],
  faults: { ...USUAL_FAULTS, stall: true },
  renderers,
  legend,
  presets,
  counterexamples,
});
