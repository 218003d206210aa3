/** Describes how the clients, the balancer, the servers, and their messages are drawn. */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  plural,
  queueView,
  createRenderer,
  type Cell,
  type Job,
  type MessageStyles,
  type NodeRenderer,
  type NodeView,
  type QueueContext,
  type Row,
  type StateStyle,
} from "#sdk";
import type { Algorithm } from "./algorithms.ts";
import type { ClientPoolContext } from "./client.ts";
import { customerOf } from "./customers.ts";
import { help, logEvents, rowHelp } from "./text.ts";
import type { BalancerMessage } from "./messages.ts";
import { ALGORITHM_NAMES } from "./metrics.ts";
import { speedOf } from "./server.ts";
import {
  BALANCER,
  CLIENTS,
  isUp,
  SERVER,
  type BalancerContext,
  type BackendHealth,
} from "./state.ts";

/** The queue length that is drawn as full. A server with a longer queue is marked as overloaded. */
const FULL_QUEUE = 6;

/** Returns the display name of the server at this index: A to Z, then AA, AB, and so on. */
export function serverName(index: number): string {
  const letter = String.fromCodePoint(65 + (index % 26));
  return index < 26 ? letter : serverName(Math.floor(index / 26) - 1) + letter;
}

/** Gives a request and its response the color that the request has in a queue. */
const requestColor = ({ id }: { readonly id: string }) => ({ value: queueView.shortId(id) });

const messages: MessageStyles<BalancerMessage> = {
  Request: {
    ...queueView.requestStyles.Request,
    label: ({ id }) => `From ${customerOf(id)}`,
    varies: (request) => ({
      ...requestColor(request),
      ...(request.attempt > 1 && { tone: "candidate" }),
    }),
  },
  Response: {
    ...queueView.requestStyles.Response,
    label: ({ id }) => `For ${customerOf(id)}`,
    varies: requestColor,
  },
  Refused: {
    glyph: "cross",
    tone: "candidate",
    label: ({ id }) => `Refused ${customerOf(id)}`,
    legend: "Refused",
  },
  Probe: { glyph: "ring", tone: "plain", label: "Probe", legend: "Probe" },
  Alive: { glyph: "ring", tone: "follower", label: "Alive", legend: "Alive" },
};
const message = createMessageRenderer(messages);

// ── The balancer ──────────────────────────────────────────────────────────────────────────────────────────────

const balancer = {
  routing: { role: "balancer", tone: "leader", shape: "hexagon", legend: "load balancer" },
  refusing: { role: "balancer", tone: "candidate", shape: "hexagon" },
} satisfies Record<string, StateStyle>;

const balancerRenderer = createRenderer<BalancerContext>({
  body: "balancer",
  room: {},
  stateStyles: balancer,
  logEvents,
  help,
  message,
  view: (context) => ({
    caption: algorithmOf(context),
    ...healthWarning(context),
  }),
  cells: (context) => context.servers.map((server, i) => cellOf(context, server, i)),
  fields(context) {
    const { servers, requests, round } = context;
    return inMemory(
      {
        algorithm: algorithmOf(context),
        "open requests": requests.length,
        "round of probes": round,
      },
      ...servers.map((server, i) => healthRow(context, server, i)),
    );
  },
});

function algorithmOf({ parameters }: BalancerContext): string {
  return ALGORITHM_NAMES[parameters["algorithm"] as Algorithm];
}

/** Returns a status line about the servers that are failing their health checks, if there are any. */
function healthWarning(context: BalancerContext): Pick<NodeView, "caption" | "severity"> {
  const out = context.servers.filter((server) => !isUp(context, server));
  if (out.length === context.servers.length) return { caption: "no server is up", severity: "bad" };
  if (out.length > 1) return { caption: `${out.length} servers are out`, severity: "warning" };
  if (out[0]) return { caption: `${out[0].id} is out`, severity: "warning" };
  const late = context.servers.find(({ fails }) => fails > 0);
  return late ? { caption: `${late.id} missed a check`, severity: "warning" } : {};
}

function cellOf(context: BalancerContext, health: BackendHealth, index: number): Cell {
  const { id } = health;
  const active = context.active[index]!;
  const up = isUp(context, health);
  return {
    text: up ? String(active) : "–",
    column: id,
    epoch: index,
    settled: true,
    ...(up ? {} : { conflict: true }),
    title: up
      ? `${id}: ${plural(active, "{n} open request", "{n} open requests")}`
      : `${id}: out of rotation`,
  };
}

function healthRow(context: BalancerContext, health: BackendHealth, index: number): Row {
  const { id, fails, passes } = health;
  const active = context.active[index]!;
  return [
    id,
    !isUp(context, health)
      ? `out, ${plural(passes, "{n} probe", "{n} probes")} passed`
      : fails === 0
        ? plural(active, "{n} request", "{n} requests")
        : `${plural(active, "{n} request", "{n} requests")}, ${plural(fails, "{n} probe", "{n} probes")} failed`,
    rowHelp.server,
  ];
}

// ── Servers ───────────────────────────────────────────────────────────────────────────────────────────────────

const busy: StateStyle = {
  role: "server",
  tone: "follower",
  shape: "square",
  ring: "serviceTime",
  legend: "server, busy",
};
const idle: StateStyle = {
  role: "server",
  tone: "plain",
  shape: "square",
  legend: "server, idle",
};

const serverRenderer = createRenderer<QueueContext, Pick<QueueContext, "start">>({
  body: "server",
  room: { rows: 1, queue: FULL_QUEUE },
  stateStyles: { busy, idle },
  logEvents,
  help,
  message,
  view(server) {
    const { queue, served } = server;
    const speed = speedOf(server);
    return {
      overloaded: queue.length > FULL_QUEUE,
      rows: served.flatMap((job) =>
        job ? { ...requestColor(job), text: customerOf(job.id) } : [],
      ),
      queue: {
        length: queue.length,
        items: queue.slice(0, FULL_QUEUE).map(({ id }) => queueView.shortId(id)),
      },
      ...queueView.queueDecorations(server, speed),
      // The queue has its own label, so the status line doesn't repeat it.
      ...(queue.length > 0 && { caption: "busy" }),
    };
  },
  cells: ({ queue, served }) => [
    ...served.flatMap((job) => (job ? [jobCell(job, true)] : [])),
    ...waitingCells(queue.map((job) => jobCell(job, false))),
  ],
  fields: (server) =>
    queueView.queueFields(server, speedOf(server), [
      "waiting",
      server.queue.map(({ id }) => id).join(", ") || "nothing",
      rowHelp.waiting,
    ]),
  down: ({ start = 0 }) => ({ fields: queueView.bootCountField(start) }),
});

function jobCell({ id, attempt }: Job, inService: boolean): Cell {
  return {
    text: queueView.shortId(id),
    settled: inService,
    ...(attempt > 1 ? { epoch: 1 } : {}),
    title: inService ? `${id} is being served` : `${id} is waiting`,
  };
}

// ── Clients ───────────────────────────────────────────────────────────────────────────────────────────────────

const clientPool = {
  asking: { role: "clients", tone: "client", shape: "rounded", legend: "clients" },
  quiet: { role: "clients", tone: "plain", shape: "rounded" },
} satisfies Record<string, StateStyle>;

const clientPoolRenderer = createRenderer<ClientPoolContext, Pick<ClientPoolContext, "op">>({
  body: "crowd",
  room: { status: 0 },
  stateStyles: clientPool,
  logEvents,
  help,
  message,
  view: ({ waiting }) => ({ tone: "client", caption: `${waiting.length} waiting` }),
  fields: ({ op, waiting, answered, refused, timedOut }) => [
    ...queueView.requestCountField(op),
    ...inMemory({ waiting: waiting.length, answered, refused, "timed out": timedOut }),
  ],
  down: ({ op = 0 }) => ({ fields: queueView.requestCountField(op) }),
});

export const balancingRenderers: Readonly<Record<string, NodeRenderer>> = {
  [CLIENTS]: clientPoolRenderer,
  [BALANCER]: balancerRenderer,
  [SERVER]: serverRenderer,
};

const { Request: request, ...others } = messages;

export const balancingLegend = createLegend([balancer, { busy, idle }, clientPool], {
  request,
  again: queueView.retryStyle("Request, resent"),
  ...others,
});

/** Shortens a long queue to its first request and a count. */
function waitingCells(cells: readonly Cell[]): readonly Cell[] {
  const more = cells.length - 1;
  return more < 2
    ? cells
    : [cells[0]!, { ...cells[1]!, text: `+${more}`, title: `${more} more requests are waiting` }];
}
