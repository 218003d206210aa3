/** A work queue: two producers who hand jobs over, a broker who keeps them, and workers who do them. */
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
import { queueInvariants } from "../../protocols/message-queue/invariants.ts";
import { queueTally } from "../../protocols/message-queue/metrics.ts";
import {
  JOB,
  POISON,
  producerNode,
  type ProducerConfig,
} from "../../protocols/message-queue/producer.ts";
import { jobsAccepted } from "../../protocols/message-queue/progress.ts";
import type { BrokerConfig } from "../../protocols/message-queue/state.ts";
import { queueLegend, queueRenderers } from "../../protocols/message-queue/view.ts";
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

const THREE_WORKERS: readonly Position[] = [
  { x: 0.79, y: 0.1 },
  { x: 0.91, y: 0.4 },
  { x: 0.79, y: 0.69 },
];

/** Workers stand in a zigzag to the right of the broker. */
function workerPosition(i: number, count: number): Position {
  if (count === THREE_WORKERS.length) return THREE_WORKERS[i]!;
  return {
    x: i % 2 === 0 ? 0.74 : 0.91,
    y: 0.4 + Math.min(0.3, 0.64 / (count - 1)) * (i - (count - 1) / 2),
  };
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
  const layout: Readonly<Record<NodeId, Position>> = {
    p1: { x: 0.12, y: 0.22 },
    p2: { x: 0.12, y: 0.6 },
    broker: { x: 0.45, y: 0.4 },
    ...Object.fromEntries(ids.map((id, i) => [id, workerPosition(i, count)])),
  };
  return { nodes, layout };
}

export const scenario = lesson({
  id: "message-queue",
  ...withWorkers(3),
  variant: ({ workers }) => withWorkers(numberOf(workers)),
  links: (from, to) =>
    from.kind === BROKER || to.kind === BROKER ? { latency: uniformMs(150, 200) } : null,
  parameters,
  lab,
  rules,
  monitors: [...queueInvariants, jobsAccepted(producer, broker)],
  metrics: [queueTally, jobs],
  faults: { ...DEFAULT_FAULTS, stall: true, loss: 0.3, duplication: 0.3, down: 2 },
  operations: [{ f: "send", label: "send", arguments: ["key"] }],
  keys: [JOB, POISON],
  renderers: queueRenderers,
  legend: queueLegend,
  presets: faultPresets,
  recovery: 25 * SECOND,
  counterexamples,
});
