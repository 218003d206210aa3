/** Draws the broker with its queue and dead letters, and each producer and worker with its current job. */
import {
  inMemory,
  createMessageRenderer,
  onDisk,
  plural,
  createRenderer,
  valueColor,
  type Cell,
  type Field,
  type MessageStyles,
  type NodeRenderer,
  type NodeView,
  type StateStyle,
} from "#sdk";
import { help, logEvents } from "./text.ts";
import { jobInk, jobName, POISON_INK } from "./job-name.ts";
import type { Job, QueueMessage } from "./messages.ts";
import type { ProducerContext } from "./producer.ts";
import {
  capacityOf,
  isFull,
  visibilityOf,
  type BrokerContext,
  type BrokerDisk,
  type StoredMessage,
} from "./state.ts";
import type { WorkerContext } from "./worker.ts";
import { BROKER, PRODUCER, WORKER } from "./selectors.ts";

/** Returns a job's name. A `!` marks a poison message, which the nodes themselves can't recognize. */
const labelOf = ({ id, poison }: Job): string => `${jobName(id)}${poison ? "!" : ""}`;

/** Returns the value whose color marks a job. Poison messages are all purple. */
const inkOf = ({ id, poison }: Job): string => (poison ? POISON_INK : jobInk(id));

const messageStyles: MessageStyles<QueueMessage> = {
  SendMessage: {
    glyph: "triangle",
    tone: "client",
    label: ({ body }) => `job ${labelOf(body)}`,
    varies: ({ body }) => ({
      value: inkOf(body),
      fields: [{ name: "job", value: labelOf(body) }],
    }),
  },
  "basic.ack": {
    glyph: "circle",
    tone: "leader",
    label: (ack) => `ack: ${jobName(ack.job)} ${"receiptHandle" in ack ? "done" : "stored"}`,
    varies: ({ job }) => ({ value: jobInk(job) }),
  },
  "basic.nack": { glyph: "cross", tone: "candidate", label: ({ job }) => `reject ${jobName(job)}` },
  ConnectionClosed: { glyph: "cross", tone: "crashed", label: "connection closed" },
  ReceiveMessage: { glyph: "ring", tone: "plain", label: "next job?" },
  ReceiveMessageResult: {
    glyph: "square",
    tone: "follower",
    label: ({ messages }) => messages.map(({ body }) => labelOf(body)).join(" "),
    varies: ({ messages }) => ({
      value: inkOf(messages[0]!.body),
      fields: messages.map(({ body, receiptHandle, receiveCount }) => ({
        name: labelOf(body),
        value: `receiptHandle ${receiptHandle}, receiveCount ${receiveCount}`,
      })),
    }),
  },
};
const message = createMessageRenderer(messageStyles);

function cellOf(job: Job, more: Pick<Cell, "settled" | "title" | "conflict">): Cell {
  return { text: labelOf(job), column: job.id, epoch: valueColor(inkOf(job)), ...more };
}

const pendingRow = (job: Job) => ({ value: inkOf(job), text: labelOf(job), pending: true });

/** The number of jobs in one row of the broker. The queue wraps onto a second row, and any dead letters get a third. */
const ROW = 4;

function describe({ body, receiver, receiveCount, visibleAt }: StoredMessage): string {
  if (visibleAt !== null)
    return `${labelOf(body)}: in flight at ${receiver} (delivery ${receiveCount})`;
  return `${labelOf(body)}: ${receiveCount === 0 ? "ready" : "ready for redelivery"}`;
}

const describeDead = ({ body, receiveCount }: StoredMessage): string =>
  `${labelOf(body)}: dead-lettered after ${receiveCount} deliveries`;

function entryOf(stored: StoredMessage) {
  const entry = {
    text: labelOf(stored.body),
    ink: inkOf(stored.body),
    title: describe(stored),
  };
  return stored.visibleAt === null ? entry : { ...entry, state: "pending" as const };
}

/** Returns the parts that show the broker's disk, whether or not it's running. */
function contentsOf(queue: readonly StoredMessage[], dead: readonly StoredMessage[]) {
  const entries = queue.slice(0, 2 * ROW).map(entryOf);
  if (queue.length > entries.length) {
    const more = queue.length - entries.length + 1;
    entries[entries.length - 1] = { text: `${more} more`, ink: "more", title: `${more} more jobs` };
  }
  const deadEntries = dead.slice(-ROW).map((stored) => ({
    ...entryOf(stored),
    state: "conflict" as const,
    title: describeDead(stored),
  }));
  return {
    tapes: [
      { label: "1–4", first: 0, entries: entries.slice(0, ROW) },
      { label: "5–8", first: 0, entries: entries.slice(ROW) },
      ...(dead.length > 0 ? [{ label: "DLQ", first: 0, entries: deadEntries }] : []),
    ],
    cells: [
      ...queue.map((stored) =>
        cellOf(stored.body, { settled: stored.visibleAt === null, title: describe(stored) }),
      ),
      ...dead
        .slice(-ROW)
        .map((stored) =>
          cellOf(stored.body, { settled: true, conflict: true, title: describeDead(stored) }),
        ),
    ],
  };
}

function queueFields(queue: readonly StoredMessage[], dead: readonly StoredMessage[]): Field[] {
  const list = (messages: readonly StoredMessage[]): string =>
    messages
      .map(
        ({ body, receiver, receiveCount, visibleAt }) =>
          `${jobName(body.id)}${visibleAt === null ? "" : ` → ${receiver}`} ×${receiveCount}`,
      )
      .join(", ") || "–";
  return onDisk({
    ready: list(queue.filter(({ visibleAt }) => visibleAt === null)),
    "in flight": list(queue.filter(({ visibleAt }) => visibleAt !== null)),
    "dead-lettered": list(dead),
  });
}

function brokerStatus(broker: BrokerContext, stateName: string): Partial<NodeView> {
  if (stateName === "recovering")
    return { caption: "out of memory", severity: "bad", overloaded: true };
  const { queue, settings } = broker;
  const inFlight = queue.filter(({ visibleAt }) => visibleAt !== null).length;
  return {
    ringSpan: visibilityOf(settings),
    caption: `${queue.length - inFlight} ready, ${inFlight} in flight`,
    severity: isFull(broker) ? "warning" : "plain",
    overloaded: queue.length > capacityOf(settings),
  };
}

const brokerRenderer = createRenderer<BrokerContext, BrokerDisk>({
  body: "broker",
  room: { tapes: { count: 3, entries: ROW, wide: true } },
  stateStyles: {
    serving: { role: "queue", tone: "follower", shape: "hexagon", ring: "visibilityTimeout" },
    recovering: { role: "queue", tone: "crashed", shape: "hexagon", ring: "recovery" },
  },
  logEvents,
  help,
  message,
  view(broker, stateName) {
    const { queue, dead, polls, settings } = broker;
    const capacity = capacityOf(settings);
    return {
      ...brokerStatus(broker, stateName),
      ...contentsOf(queue, dead),
      badge: {
        text: `${queue.length}/${capacity}`,
        title: `${plural(queue.length, "{n} job", "{n} jobs")} in a queue with room for ${capacity}`,
      },
      fields: [
        ...queueFields(queue, dead),
        ...inMemory({ polling: polls.map(({ worker }) => worker).join(", ") || "–" }),
      ],
    };
  },
  down: ({ queue = [], dead = [] }) => ({
    ...contentsOf(queue, dead),
    fields: queueFields(queue, dead),
  }),
});

const idleWorker = { role: "worker", tone: "plain", shape: "square" } satisfies StateStyle;

const workerRenderer = createRenderer<WorkerContext>({
  body: "server",
  room: { rows: 1, tickets: true },
  stateStyles: {
    choosing: idleWorker,
    asking: idleWorker,
    working: { ...idleWorker, tone: "follower", ring: "workTime" },
    stuck: { ...idleWorker, tone: "candidate", ring: "timeLimit" },
  },
  logEvents,
  help,
  message,
  view: (worker) => ({
    ...workerStatus(worker),
    tickets:
      worker.lastDone === null || worker.tasks.length > 0
        ? []
        : [{ text: jobName(worker.lastDone) }],
    cells: worker.tasks.map(({ body, receiveCount }) =>
      cellOf(body, { settled: false, title: `${labelOf(body)}: delivery ${receiveCount}` }),
    ),
    fields: inMemory({
      jobs: worker.tasks.map(({ body }) => labelOf(body)).join(", ") || "–",
      done: worker.done,
    }),
  }),
});

/** Shows the current job, if the worker has one. */
function workerStatus({ tasks: [task, ...rest], lastDone }: WorkerContext): Partial<NodeView> {
  if (task === undefined) return { caption: lastDone === null ? "idle" : "idle, email sent" };
  const rows = [pendingRow(task.body)];
  const name = jobName(task.body.id);
  if (task.body.poison) return { rows, caption: `stuck on ${name}`, severity: "warning" };
  return { rows, caption: `emailing ${name}${rest.length === 0 ? "" : ` +${rest.length}`}` };
}

const idleProducer = { role: "producer", tone: "plain", shape: "rounded" } satisfies StateStyle;

const producerRenderer = createRenderer<ProducerContext, Pick<ProducerContext, "op">>({
  body: "server",
  room: {},
  stateStyles: {
    thinking: idleProducer,
    sending: { ...idleProducer, tone: "client", ring: "confirmTimeout" },
    "backing off": { ...idleProducer, tone: "candidate", ring: "backoff" },
  },
  logEvents,
  help,
  message,
  view(producer, stateName) {
    const { op, job, attempts, waiting } = producer;
    return {
      ...(attempts > 0 && producerStatus(producer, stateName)),
      cells: job
        ? [cellOf(job, { settled: false, title: `${labelOf(job)}: not acknowledged yet` })]
        : [],
      fields: [
        ...onDisk({ "last job": op }),
        ...inMemory({
          unconfirmed: job ? labelOf(job) : "–",
          sent: plural(attempts, "{n} time", "{n} times"),
          waiting: waiting.map(({ key }) => key ?? "").join(", ") || null,
        }),
      ],
    };
  },
  down: ({ op = 0 }) => ({ fields: onDisk({ "last job": op }) }),
});

function producerStatus(
  { id, op, job, attempts }: ProducerContext,
  stateName: string,
): Partial<NodeView> {
  const name = jobName(`${id}.${op}`);
  if (job === null) return { caption: `queued ${name}` };
  if (stateName === "backing off") return { caption: `${name} must wait`, severity: "warning" };
  return { caption: `${attempts > 1 ? "resending" : "sending"} ${name}` };
}

export const queueRenderers: Readonly<Record<string, NodeRenderer>> = {
  [BROKER]: brokerRenderer,
  [PRODUCER]: producerRenderer,
  [WORKER]: workerRenderer,
};
