/** How the clients, the balancer, its servers and what goes between them show. */
import {
  inMemory,
  createLegend,
  outstandingRequests,
  createMessageRenderer,
  plural,
  queueView,
  createRenderer,
  type Cell,
  type Job,
  type MessageStyles,
  type NodeRenderer,
  type QueueContext,
  type Row,
  type StateStyle,
} from "#sdk";
import type { Algorithm } from "./algorithms.ts";
import type { ClientPoolContext } from "./client.ts";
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

/** A queue that is worth a warning colour. */
const LONG = 6;

const messages: MessageStyles<BalancerMessage> = {
  ...queueView.requestStyles,
  Refused: {
    glyph: "cross",
    tone: "candidate",
    label: ({ id }) => `Refused ${queueView.shortId(id)}`,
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
  stateStyles: balancer,
  logEvents,
  help,
  message,
  view(context) {
    const { servers, requests, parameters, round } = context;
    const out = servers.filter((server) => !isUp(context, server)).map(({ id }) => id);
    const algorithm = ALGORITHM_NAMES[parameters["algorithm"] as Algorithm];
    return {
      caption:
        out.length === 0
          ? algorithm
          : out.length > 3
            ? plural(out.length, "{n} server is out", "{n} servers are out")
            : `${algorithm}, without ${out.join(", ")}`,
      cells: servers.map((server, i) => cellOf(context, server, i)),
      fields: inMemory(
        { algorithm, "under way": requests.length, "round of probes": round },
        ...servers.map((server, i) => healthRow(context, server, i)),
      ),
    };
  },
});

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
      ? `${id}: ${plural(active, "{n} request", "{n} requests")} not answered`
      : `${id}: taken out`,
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
        : `${active} requests, ${plural(fails, "{n} probe", "{n} probes")} failed`,
    rowHelp.server,
  ];
}

// ── Servers ───────────────────────────────────────────────────────────────────────────────────────────────────

const busy: StateStyle = {
  role: "server",
  tone: "follower",
  shape: "square",
  ring: "serviceTime",
  legend: "server at work",
};
const overloaded: StateStyle = { ...busy, tone: "candidate", legend: "server, long queue" };
const idle: StateStyle = {
  role: "server",
  tone: "plain",
  shape: "square",
  legend: "server, idle",
};

const serverRenderer = createRenderer<QueueContext, Pick<QueueContext, "start">>({
  body: "server",
  stateStyles: { busy, idle },
  logEvents,
  help,
  message,
  view(server) {
    const { queue, served } = server;
    const speed = speedOf(server);
    return {
      ...(outstandingRequests(server) < LONG ? {} : { tone: overloaded.tone }),
      ...queueView.queueDecorations(server, speed),
      cells: [
        ...served.flatMap((job) => (job ? [jobCell(job, true)] : [])),
        ...waitingCells(queue.map((job) => jobCell(job, false))),
      ],
      fields: queueView.queueFields(server, speed, [
        "waiting",
        queue.map(({ id }) => id).join(", ") || "nobody",
        rowHelp.waiting,
      ]),
    };
  },
  down: ({ start = 0 }) => ({ fields: queueView.bootCountField(start) }),
});

function jobCell({ id, attempt }: Job, inService: boolean): Cell {
  return {
    text: queueView.shortId(id),
    settled: inService,
    ...(attempt > 1 ? { epoch: 1 } : {}),
    title: inService ? `${id} is being served` : `${id} waits`,
  };
}

// ── Clients ───────────────────────────────────────────────────────────────────────────────────────────────────

const clientPool = {
  asking: { role: "clients", tone: "client", shape: "rounded", legend: "clients" },
  quiet: { role: "clients", tone: "plain", shape: "rounded" },
} satisfies Record<string, StateStyle>;

const clientPoolRenderer = createRenderer<ClientPoolContext, Pick<ClientPoolContext, "op">>({
  body: "crowd",
  stateStyles: clientPool,
  logEvents,
  help,
  message,
  view: ({ op, waiting, answered, refused, gone }) => ({
    tone: "client",
    caption: plural(waiting.length, "{n} waits", "{n} wait"),
    fields: [
      ...queueView.requestCountField(op),
      ...inMemory({ waiting: waiting.length, answered, refused, gone }),
    ],
  }),
  down: ({ op = 0 }) => ({ fields: queueView.requestCountField(op) }),
});

export const balancingRenderers: Readonly<Record<string, NodeRenderer>> = {
  [CLIENTS]: clientPoolRenderer,
  [BALANCER]: balancerRenderer,
  [SERVER]: serverRenderer,
};

const { Request: request, ...others } = messages;

export const balancingLegend = createLegend([balancer, { busy, overloaded, idle }, clientPool], {
  request,
  again: queueView.retryStyle("Request, dispatched again"),
  ...others,
});

/** A long queue shows its head and a count: more boxes would run into the next server's. */
function waitingCells(cells: readonly Cell[]): readonly Cell[] {
  const more = cells.length - 1;
  return more < 2
    ? cells
    : [cells[0]!, { ...cells[1]!, text: `+${more}`, title: `${more} more requests wait` }];
}
