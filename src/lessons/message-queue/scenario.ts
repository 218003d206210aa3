/** A work queue with two producers, one broker, and several workers. */
import {
  nodeGroup,
  lesson,
  MILLISECOND,
  SECOND,
  uniformMs,
  DEFAULT_FAULTS,
  numberOf,
  type NodeId,
  type NodeSpec,
  type Position,
} from "#sdk";
import { brokerNode } from "../../protocols/message-queue/broker.ts";
import { jobs } from "../../protocols/message-queue/figure.ts";
import { noDuplicates, queueInvariants } from "../../protocols/message-queue/invariants.ts";
import { timeline } from "../../protocols/message-queue/deliveries.ts";
import { mailroom } from "../../protocols/message-queue/mailroom.ts";
import { queueTally } from "../../protocols/message-queue/metrics.ts";
import {
  JOB,
  POISON,
  producerNode,
  type ProducerConfig,
} from "../../protocols/message-queue/producer.ts";
import {
  directCall,
  door,
  jobOrder,
  ledger,
  pressure,
} from "../../protocols/message-queue/pressure.ts";
import { jobsAccepted } from "../../protocols/message-queue/progress.ts";
import type { BrokerConfig } from "../../protocols/message-queue/state.ts";
import { queueRenderers } from "../../protocols/message-queue/view.ts";
import { workerNode, type WorkerConfig } from "../../protocols/message-queue/worker.ts";
import { BROKER, PRODUCER, WORKER } from "../../protocols/message-queue/selectors.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { faultPresets } from "./presets.ts";
import { parameters, rules } from "./text.ts";
import { lab } from "./lab.ts";

const WAIT = 4 * SECOND;

const broker: BrokerConfig = {
  maxReceiveCount: 3,
  memory: 14,
  waitTime: WAIT,
  recovery: 1_500 * MILLISECOND,
};

const worker: WorkerConfig = {
  broker: "broker",
  workLow: 500 * MILLISECOND,
  workHigh: 800 * MILLISECOND,
  timeLimit: 2_400 * MILLISECOND,
  waitTime: WAIT,
};

const producer: ProducerConfig = {
  broker: "broker",
  thinkLow: 700 * MILLISECOND,
  thinkHigh: 1_500 * MILLISECOND,
  rush: 10,
  confirmTimeout: 900 * MILLISECOND,
  backoff: 800 * MILLISECOND,
};

const COOKS = ["Max", "Lulu", "Otis", "Nina", "Theo", "Ruby", "Hugo", "Cleo", "Finn"];

/** Returns a worker's position in a row below the broker. More than five workers alternate between two rows. */
function workerPosition(i: number, count: number): Position {
  return { x: (i + 0.5) / count, y: count > 5 && i % 2 === 0 ? 0.72 : 0.9 };
}

function withWorkers(count: number) {
  const ids = Array.from({ length: count }, (_, i) => `w${i + 1}`);
  const nodes: NodeSpec[] = [
    { id: "broker", kind: BROKER, behavior: brokerNode, config: broker },
    ...nodeGroup(["p1", "p2"], { kind: PRODUCER, behavior: producerNode, config: producer }),
    ...nodeGroup(ids, {
      kind: WORKER,
      behavior: workerNode,
      config: worker,
      closes: { to: "broker", message: { type: "ConnectionClosed" } },
    }),
  ];
  const byWorker = <T>(valueOf: (i: number) => T): Record<NodeId, T> =>
    Object.fromEntries(ids.map((id, i) => [id, valueOf(i)]));
  const workers = byWorker((i) => workerPosition(i, count));
  return {
    nodes,
    layout: {
      p1: { x: 0.08, y: 0.25 },
      p2: { x: 0.92, y: 0.25 },
      broker: { x: 0.5, y: 0.25 },
      ...workers,
    },
    portrait: {
      p1: { x: 0.2, y: 0.06 },
      p2: { x: 0.8, y: 0.06 },
      broker: { x: 0.5, y: 0.46 },
      ...workers,
    },
    names: { p1: "Web 1", p2: "Web 2", broker: "Broker", ...byWorker((i) => `Worker ${i + 1}`) },
    childNames: {
      p1: "Wally",
      p2: "Wanda",
      broker: "Rosa",
      DLQ: "Box",
      "Ack after work": "Wait for the bell",
      "jobs in the queue": "orders on the board",
      "jobs completed": "pizzas baked",
      "emblem ticket": "pizza",
      "emblem collision": "zzz",
      "The queue keeps each job until its ack": "Rosa keeps each order until the bell",
      "The queue deletes each job on delivery": "Rosa doesn’t wait for the bell",
      "The queue accepts jobs even when full": "Rosa never says no",
      "A full queue drops its oldest ready job": "Rosa throws out old orders",
      "The queue retries a failed job forever": "Rosa never gives up on an order",
      "A job is set aside after three tries": "Rosa gives each order three tries",
      "A full queue rejects new jobs": "A full board means “Not now”",
      "What if the worker crashes?": "What if the cook falls asleep?",
      "How many fans get in?": "How many kids get to eat?",
      rescued: "at last!",
      ticket: "pizza",
      tickets: "pizzas",
      job: "order",
      "Does an ack beat the timeout?": "Does the bell beat the egg timer?",
      ack: "OK",
      reject: "not now,",
      timeout: "timer",
      work: "bake",
      fan: "kid",
      fans: "kids",
      ...byWorker((i) => COOKS[i]!),
      "every 100ms": "tick",
    },
  };
}

export const scenario = lesson({
  id: "message-queue",
  emblems: { client: "shopping-bags", worker: "e-mail" },
  version: 2,
  ...withWorkers(3),
  variant: ({ workers }) => withWorkers(numberOf(workers)),
  links: (from, to) =>
    from.kind === BROKER || to.kind === BROKER ? { latency: uniformMs(150, 200) } : null,
  parameters,
  childFaces: {
    girl: ["Wanda", "Rosa", "Lulu", "Nina", "Ruby", "Cleo"],
    boy: ["Wally", "Max", "Otis", "Theo", "Hugo", "Finn"],
  },
  lab,
  rules,
  monitors: [...queueInvariants, jobsAccepted(producer, broker), noDuplicates],
  metrics: [
    queueTally,
    jobs,
    mailroom("mailroom"),
    mailroom("undecided", { title: "What should the queue do?" }),
    mailroom("crash", { title: "What if the worker crashes?", name: "message-queue/crash" }),
    mailroom("untimed", { hasTimers: false }),
    mailroom("clog", {
      hasBin: true,
      hasTimers: false,
      title: "Does Fay’s job reach a worker?",
      name: "message-queue/clog",
    }),
    mailroom("sale", { title: "How many fans get in?", name: "message-queue/sale" }),
    mailroom("with-dlq", { hasBin: true }),
    mailroom("free-play", { hasBin: true, isLab: true }),
    timeline("race", 1_950 * MILLISECOND),
    timeline("deliveries", 4_300 * MILLISECOND),
    timeline("silence", 4_300 * MILLISECOND, "Can the broker tell these runs apart?"),
    door,
    ledger,
    pressure,
    directCall,
    jobOrder,
  ],
  faults: { ...DEFAULT_FAULTS, stall: true, loss: 0.3, duplication: 0.3, down: 2 },
  operations: [{ f: "send", label: "send", arguments: ["key"] }],
  keys: [JOB, POISON],
  renderers: queueRenderers,
  legend: [],
  presets: faultPresets,
  recovery: 25 * SECOND,
  violations: {
    "at-least-once": ["A job was lost", "An order got lost!"],
    "bounded-receives": [
      "A job was delivered more than three times",
      "One order kept coming back!",
    ],
    "bounded-queue": ["The queue grew past its limit", "The board got too full!"],
    "no-duplicates": ["A job was done twice", "One order was baked twice!"],
  },
  counterexamples,
});
