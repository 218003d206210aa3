/** How the broker, its workers and producers and what goes between them show. */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  plural,
  createRenderer,
  type Cell,
  type Field,
  type MessageStyles,
  type NodeRenderer,
  type StateStyle,
} from "#sdk";
import { help, logEvents } from "./text.ts";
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

const messages: MessageStyles<QueueMessage> = {
  SendMessage: {
    glyph: "triangle",
    tone: "client",
    label: ({ body }) => named(body),
    legend: "SendMessage",
    varies: ({ body }) => ({
      tone: body.poison ? "traitor" : "client",
      fields: [{ name: "job", value: named(body) }],
    }),
  },
  "basic.ack": {
    glyph: "circle",
    tone: "leader",
    label: ({ job }) => `ack ${job}`,
    legend: "basic.ack",
  },
  "basic.nack": {
    glyph: "cross",
    tone: "candidate",
    label: ({ job }) => `nack ${job}`,
    legend: "basic.nack: the queue is full",
  },
  ConnectionClosed: { glyph: "cross", tone: "crashed", label: "connection closed" },
  ReceiveMessage: {
    glyph: "ring",
    tone: "follower",
    label: ({ maxNumberOfMessages }) => `≤ ${maxNumberOfMessages}`,
    legend: "ReceiveMessage: a worker asks",
  },
  ReceiveMessageResult: {
    glyph: "square",
    tone: "follower",
    label: ({ messages }) => messages.map(({ body }) => body.id).join(" "),
    legend: "jobs for a worker",
    varies: ({ messages }) => ({
      tone: messages.some(({ body }) => body.poison) ? "traitor" : "follower",
      fields: messages.map(({ body, receiptHandle, receiveCount }) => ({
        name: named(body),
        value: `receiptHandle ${receiptHandle}, receiveCount ${receiveCount}`,
      })),
    }),
  },
};
const message = createMessageRenderer(messages);

// ── Jobs ──────────────────────────────────────────────────────────────────────────────────────────────────────

/** There is little room in a cell: the job's number, in the colour of its producer. A `!` marks poison, which only onlookers see. */
function cellOf({ id, poison }: Job, more: Pick<Cell, "settled" | "title" | "conflict">): Cell {
  const dot = id.lastIndexOf(".");
  return {
    text: poison ? `${id.slice(dot + 1)}!` : id.slice(dot + 1),
    column: id,
    epoch: Number(id.slice(0, dot).replace(/\D/g, "")),
    ...more,
  };
}

function named({ id, poison }: Job): string {
  return poison ? `${id} (poison)` : id;
}

// ── The broker ────────────────────────────────────────────────────────────────────────────────────────────────

/** How many of those that were put aside hang beside the queue. */
const DEAD_SHOWN = 2;

/** The newest on the left, where they come from, the oldest on the right, where they go. What was put aside stands apart on the far left. */
function cellsOf(queue: readonly StoredMessage[], dead: readonly StoredMessage[]): Cell[] {
  return [
    ...dead.slice(-DEAD_SHOWN).map(({ body, receiveCount }) =>
      cellOf(body, {
        settled: true,
        conflict: true,
        title: `${named(body)}: in the dead-letter queue after ${receiveCount} receives`,
      }),
    ),
    ...queue.toReversed().map((message) =>
      cellOf(message.body, {
        settled: message.visibleAt === null,
        title: describe(message),
      }),
    ),
  ];
}

function describe({ body, receiver, receiveCount, visibleAt }: StoredMessage): string {
  if (visibleAt !== null)
    return `${named(body)}: in flight, with ${receiver} (receive ${receiveCount})`;
  return receiveCount === 0
    ? `${named(body)}: ready`
    : `${named(body)}: ready again after ${receiveCount} receives`;
}

function queueFields(queue: readonly StoredMessage[], dead: readonly StoredMessage[]): Field[] {
  const listed = (messages: readonly StoredMessage[]): string =>
    messages.map(({ body, receiveCount }) => `${body.id} ×${receiveCount}`).join(", ") || "–";
  return onDisk({
    ready: listed(queue.filter(({ visibleAt }) => visibleAt === null)),
    "in flight":
      queue
        .filter(({ visibleAt }) => visibleAt !== null)
        .map(({ body, receiver, receiveCount }) => `${body.id} → ${receiver} ×${receiveCount}`)
        .join(", ") || "–",
    "dead-lettered": listed(dead),
  });
}

const broker = {
  serving: {
    role: "queue",
    tone: "leader",
    shape: "hexagon",
    ring: "visibilityTimeout",
    legend: "broker",
  },
  fallen: { role: "queue", tone: "crashed", shape: "hexagon", ring: "recovery" },
} satisfies Record<string, StateStyle>;

const full: StateStyle = {
  ...broker.serving,
  tone: "candidate",
  legend: "broker with a full queue",
};

const brokerRenderer = createRenderer<BrokerContext, BrokerDisk>({
  body: "broker",
  stateStyles: broker,
  logEvents,
  help,
  message,
  view(context, stateName) {
    const { queue, dead, polls, settings } = context;
    const hasFailed = stateName === "fallen";
    const inFlight = queue.filter(({ visibleAt }) => visibleAt !== null).length;
    const capacity = capacityOf(settings);
    return {
      ...(hasFailed ? {} : { ringSpan: visibilityOf(settings) }),
      ...(!hasFailed && isFull(context) ? { tone: full.tone } : {}),
      badge: {
        text: `${queue.length}/${capacity}`,
        title: `${plural(queue.length, "{n} job", "{n} jobs")} in a queue for ${capacity}`,
      },
      caption: hasFailed
        ? "out of memory"
        : dead.length === 0
          ? `${queue.length - inFlight} ready, ${inFlight} in flight`
          : `${inFlight} in flight, ${dead.length} dead`,
      cells: cellsOf(queue, dead),
      fields: [
        ...queueFields(queue, dead),
        ...inMemory({ asking: polls.map(({ worker }) => worker).join(", ") || "–" }),
      ],
    };
  },
  down: ({ queue = [], dead = [] }) => ({
    cells: cellsOf(queue, dead),
    fields: queueFields(queue, dead),
  }),
});

// ── Workers ───────────────────────────────────────────────────────────────────────────────────────────────────

const waiting = { role: "worker", tone: "plain", shape: "square" } satisfies StateStyle;
const worker = {
  choosing: waiting,
  asking: waiting,
  working: { ...waiting, tone: "follower", ring: "workTime", legend: "worker" },
  choking: {
    ...waiting,
    tone: "candidate",
    ring: "timeLimit",
    legend: "worker on a job that cannot be done",
  },
} satisfies Record<string, StateStyle>;

const workerRenderer = createRenderer<WorkerContext>({
  body: "server",
  stateStyles: worker,
  logEvents,
  help,
  message,
  view({ tasks, done }, stateName) {
    const choking = stateName === "choking";
    return {
      tone: choking ? "candidate" : "follower",
      caption: workerCaption(tasks, choking),
      cells: tasks.map(({ body, noAck, receiveCount }) =>
        cellOf(body, {
          settled: false,
          title: noAck
            ? `${named(body)}: deleted at the broker, and in this memory only`
            : `${named(body)}: receive ${receiveCount}, to be acknowledged when it is done`,
        }),
      ),
      fields: inMemory({ jobs: tasks.map(({ body }) => named(body)).join(", ") || "–", done }),
    };
  },
});

function workerCaption([task, ...rest]: WorkerContext["tasks"], choking: boolean): string {
  if (task === undefined) return "waits for a job";
  if (choking) return `stuck on ${task.body.id}`;
  return rest.length === 0 ? `does ${task.body.id}` : `does ${task.body.id}, ${rest.length} more`;
}

// ── Producers ─────────────────────────────────────────────────────────────────────────────────────────────────

const thinking = { role: "producer", tone: "plain", shape: "rounded" } satisfies StateStyle;
const producer = {
  thinking,
  "handing over": {
    ...thinking,
    tone: "client",
    ring: "confirmTimeout",
    legend: "producer (client)",
  },
  "held back": { ...thinking, tone: "candidate", ring: "backoff" },
} satisfies Record<string, StateStyle>;

const producerRenderer = createRenderer<ProducerContext, Pick<ProducerContext, "op">>({
  body: "server",
  stateStyles: producer,
  logEvents,
  help,
  message,
  view(context, stateName) {
    const { op, job, attempts, waiting } = context;
    const heldBack = stateName === "held back";
    return {
      tone: heldBack ? "candidate" : "client",
      ...(attempts === 0 ? {} : { caption: producerCaption(context, heldBack) }),
      cells: job
        ? [cellOf(job, { settled: false, title: `${named(job)}: not handed over yet` })]
        : [],
      fields: [
        ...numberField(op),
        ...inMemory({
          "to hand over": job ? named(job) : "–",
          sent: plural(attempts, "{n} time", "{n} times"),
          waiting: waiting.map(({ key }) => key ?? "").join(", ") || null,
        }),
      ],
    };
  },
  down: ({ op = 0 }) => ({ fields: numberField(op) }),
});

function producerCaption(producing: ProducerContext, heldBack: boolean): string {
  const { id, op, job, attempts, refusals } = producing;
  if (job === null) return `handed over ${id}.${op}`;
  if (heldBack) return `${job.id}: full, ${plural(refusals, "{n} time", "{n} times")}`;
  return attempts > 1 ? `${job.id}: sent ${attempts}×` : `sends ${job.id}`;
}

function numberField(op: number): Field[] {
  return onDisk({ "last job": op });
}

export const queueRenderers: Readonly<Record<string, NodeRenderer>> = {
  [BROKER]: brokerRenderer,
  [PRODUCER]: producerRenderer,
  [WORKER]: workerRenderer,
};

export const queueLegend = createLegend([broker, { full }, producer, worker], messages);
