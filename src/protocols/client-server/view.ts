/** How the clients, their server, and requests and responses show. */
import {
  retryStyle,
  inMemory,
  createLegend,
  createMessageRenderer,
  plural,
  queueDecorations,
  queueFields,
  createRenderer,
  requestCountField,
  requestStyles,
  bootCountField,
  type Cell,
  type Job,
  type MessageStyles,
  type QueueContext,
  type Request,
  type Response,
  type StateStyle,
} from "#sdk";
import { CLIENT, SERVER, type Client } from "./client.ts";
import { logEvents } from "./text.ts";

const messages: MessageStyles<Request | Response> = {
  Request: {
    ...requestStyles.Request,
    label: ({ attempt }) => (attempt > 1 ? "again" : "request"),
  },
  Response: { ...requestStyles.Response, label: "response" },
};
const message = createMessageRenderer(messages);

const clientStyles = {
  idle: { role: "client", tone: "client", shape: "rounded", legend: "client" },
  waiting: { role: "client", tone: "client", shape: "rounded", ring: "timeout" },
} satisfies Record<string, StateStyle>;

const serverStyles = {
  idle: { role: "server", tone: "plain", shape: "square", legend: "server, idle" },
  busy: {
    role: "server",
    tone: "follower",
    shape: "square",
    ring: "serviceTime",
    legend: "server at work",
  },
} satisfies Record<string, StateStyle>;

const clientRenderer = createRenderer<Client, Pick<Client, "op">>({
  body: "user",
  stateStyles: clientStyles,
  logEvents,
  help: { waiting: "Calls that have not ended.", "last call": "How it ended." },
  message,
  view: ({ op, calls, last }) => ({
    ...(calls.length > 1
      ? { caption: plural(calls.length, "{n} call waits", "{n} calls wait") }
      : calls.length === 1
        ? { caption: "waits" }
        : last !== null && { caption: last }),
    fields: [
      ...requestCountField(op),
      ...inMemory({ waiting: calls.length, "last call": last ?? "none" }),
    ],
  }),
  down: ({ op = 0 }) => ({ fields: requestCountField(op) }),
});

/** So many requests are shown at the server; the others are counted. */
const SHOWN = 5;

const serverRenderer = createRenderer<QueueContext, Pick<QueueContext, "start">>({
  body: "server",
  stateStyles: serverStyles,
  logEvents,
  message,
  view: (server) => ({
    ...queueDecorations(server, 1),
    cells: [...server.served, ...server.queue]
      .slice(0, SHOWN)
      .flatMap((job, index) => (job ? [cellOf(job, index === 0)] : [])),
    fields: queueFields(server, 1, [
      "waiting",
      server.queue.length,
      "The queue, first come, first served. A crash forgets it.",
    ]),
  }),
  down: ({ start = 0 }) => ({ fields: bootCountField(start) }),
});

function cellOf({ from, attempt }: Job, inService: boolean): Cell {
  const which = attempt > 1 ? `the second request for a call of ${from}` : `a request of ${from}`;
  return {
    text: from,
    settled: inService,
    // Violet, like a retry on its way.
    ...(attempt > 1 && { epoch: 6 }),
    title: `${which}, ${inService ? "being served" : "waiting"}`,
  };
}

export const renderers = { [CLIENT]: clientRenderer, [SERVER]: serverRenderer };

export const legend = createLegend([clientStyles, serverStyles], {
  Request: messages.Request,
  again: retryStyle("request, sent again"),
  Response: messages.Response,
});
