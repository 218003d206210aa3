/** How the clients, the box office, and their messages look. */
import {
  inMemory,
  createMessageRenderer,
  plural,
  queueFields,
  createRenderer,
  requestCountField,
  requestStyles,
  bootCountField,
  valueColor,
  type Cell,
  type LegendEntry,
  type NodeView,
  type Job,
  type MessageStyles,
  type QueueContext,
  type Request,
  type Response,
  type StateStyle,
} from "#sdk";
import { CLIENT, SERVER, type Client } from "./machine.ts";
import { logEvents } from "./text.ts";

/** Names a request, which also gives it its color in flight and in the queue. */
const kindOf = ({ attempt }: Pick<Job, "attempt">): string => (attempt > 1 ? "retry" : "request");

const messages: MessageStyles<Request | Response> = {
  Request: { ...requestStyles.Request, label: kindOf, varies: (sent) => ({ value: kindOf(sent) }) },
  Response: { ...requestStyles.Response, label: "response", varies: () => ({ value: "ticket" }) },
};
const message = createMessageRenderer(messages);

const clientStyles = {
  idle: { role: "client", tone: "client", shape: "rounded" },
  waiting: { role: "client", tone: "client", shape: "rounded", ring: "timeout" },
} satisfies Record<string, StateStyle>;

const serverStyles = {
  idle: { role: "server", tone: "plain", shape: "square" },
  busy: {
    role: "server",
    tone: "follower",
    shape: "square",
    ring: "serviceTime",
  },
} satisfies Record<string, StateStyle>;

/** Returns what a client says while it waits. */
function speechOf({ calls }: Client): Pick<NodeView, "caption"> {
  if (calls.length > 1) return { caption: `Waiting for ${calls.length} tickets` };
  if (!calls[0]) return {};
  return { caption: calls[0].attempt > 1 ? "Asking again…" : "One ticket, please" };
}

const clientRenderer = createRenderer<Client, Pick<Client, "op">>({
  body: "user",
  room: {},
  stateStyles: clientStyles,
  logEvents,
  help: { waiting: "The number of calls in progress.", "last call": "How the last call ended." },
  message,
  answer: ({ outcome }) =>
    outcome === "ok"
      ? { text: "Got one ticket", note: undefined }
      : { text: "Gave up", note: "no response" },
  view: (client) => ({
    ...speechOf(client),
    fields: [
      ...requestCountField(client.op),
      ...inMemory({ waiting: client.calls.length, "last call": client.last ?? "none" }),
    ],
  }),
  down: ({ op = 0 }) => ({ fields: requestCountField(op) }),
});

/** The number of waiting requests that fills the queue's picture. Serving them takes about 6 s, more than the default timeout. */
const FULL_QUEUE = 12;
/** The number of requests that the state table lists. */
const LISTED = 5;

/** Returns the last two tickets and the status line. A second ticket for the same call is marked as a failure. */
function salesOf({
  finished,
  start,
}: QueueContext): Pick<NodeView, "tickets" | "caption" | "severity"> {
  const { count = 0, recent = [] } = finished ?? {};
  const tickets = recent.slice(-2).map((job) => {
    const isDuplicate = recent.find(({ id }) => id === job.id) !== job;
    return { text: job.from, severity: isDuplicate ? "bad" : "plain" } as const;
  });
  const duplicate = tickets.findLast(({ severity }) => severity === "bad");
  if (duplicate) return { tickets, caption: `${duplicate.text} paid twice`, severity: "bad" };
  if (start > 1) return { tickets, caption: `${count} sold since boot` };
  if (count > tickets.length) return { tickets, caption: `last 2 of ${count} sold` };
  return { tickets, caption: plural(count, "{n} ticket sold", "{n} tickets sold") };
}

const serverRenderer = createRenderer<QueueContext, Pick<QueueContext, "start">>({
  body: "server",
  room: { threads: 1, queue: FULL_QUEUE, tickets: true },
  stateStyles: serverStyles,
  logEvents,
  message,
  view: (server) => ({
    ...salesOf(server),
    threads: [{ size: 1, busy: server.served.flatMap((job) => (job ? [kindOf(job)] : [])) }],
    queue: { length: server.queue.length, items: server.queue.slice(0, FULL_QUEUE).map(kindOf) },
    overloaded: server.queue.length > FULL_QUEUE,
    cells: [...server.served, ...server.queue]
      .slice(0, LISTED)
      .flatMap((job, index) => (job ? [cellOf(job, index === 0)] : [])),
    fields: queueFields(server, 1, [
      "waiting",
      server.queue.length,
      "The number of requests in the queue, which is first come, first served. A crash empties it.",
    ]),
  }),
  down: ({ start = 0 }) => ({ fields: bootCountField(start) }),
});

function cellOf({ from, attempt }: Job, inService: boolean): Cell {
  const which = attempt > 1 ? `a retry from ${from}` : `a request from ${from}`;
  return {
    text: from,
    settled: inService,
    epoch: valueColor(kindOf({ attempt })),
    title: `${which}, ${inService ? "being served" : "waiting"}`,
  };
}

export const renderers = { [CLIENT]: clientRenderer, [SERVER]: serverRenderer };

export const legend: readonly LegendEntry[] = [
  { label: "request", tone: "plain", value: "request" },
  { label: "retry", tone: "plain", value: "retry" },
];
