/** How the clients, the balancer, its servers and what goes between them show. */
import type { Cell, Presenter } from "../../sdk/view/view.ts";
import { plural } from "../../text/plural.ts";
import { inMemory, legendOf, messageView, presenterOf } from "../look.ts";
import type { MessageLooks, ModeLook, Row } from "../look.ts";
import { lengthOf, type Job, type QueueContext } from "../request-queue.ts";
import * as queueView from "../request-queue-view.ts";
import type { Algorithm } from "./algorithms.ts";
import type { CrowdContext } from "./client.ts";
import { help, rowHelp } from "./en/help.ts";
import type { BalancerMessage } from "./messages.ts";
import { ALGORITHM_NAMES } from "./meters.ts";
import { notes } from "./en/notes.ts";
import { speedOf } from "./server.ts";
import { BALANCER, CLIENTS, isUp, SERVER, type BalancerContext, type Standing } from "./state.ts";

/** A queue that is worth a warning colour. */
const LONG = 6;

const messages: MessageLooks<BalancerMessage> = {
  ...queueView.requestLooks,
  Refused: {
    glyph: "cross",
    tone: "candidate",
    label: ({ id }) => `Refused ${queueView.shortId(id)}`,
    means: "Refused",
  },
  Probe: { glyph: "ring", tone: "plain", label: "Probe", means: "Probe" },
  Alive: { glyph: "ring", tone: "follower", label: "Alive", means: "Alive" },
};
const message = messageView(messages);

// ── The balancer ──────────────────────────────────────────────────────────────────────────────────────────────

const balancer = {
  routing: { role: "balancer", tone: "leader", shape: "hexagon", means: "load balancer" },
  refusing: { role: "balancer", tone: "candidate", shape: "hexagon" },
} satisfies Record<string, ModeLook>;

const balancerPresenter = presenterOf<BalancerContext>({
  modes: balancer,
  notes,
  help,
  message,
  view(context) {
    const { servers, requests, knobs, round } = context;
    const out = servers.filter((each) => !isUp(context, each)).map(({ id }) => id);
    const algorithm = ALGORITHM_NAMES[knobs["algorithm"] as Algorithm];
    return {
      caption:
        out.length === 0
          ? algorithm
          : out.length > 3
            ? plural(out.length, "{n} server is out", "{n} servers are out")
            : `${algorithm}, without ${out.join(", ")}`,
      cells: servers.map((each, i) => cellOf(context, each, i)),
      fields: inMemory(
        { algorithm, "under way": requests.length, "round of probes": round },
        ...servers.map((each, i) => standingRow(context, each, i)),
      ),
    };
  },
});

function cellOf(context: BalancerContext, standing: Standing, place: number): Cell {
  const { id } = standing;
  const active = context.active[place]!;
  const up = isUp(context, standing);
  return {
    text: up ? String(active) : "–",
    column: id,
    epoch: place,
    settled: true,
    ...(up ? {} : { conflict: true }),
    title: up
      ? `${id}: ${plural(active, "{n} request", "{n} requests")} not answered`
      : `${id}: taken out`,
  };
}

function standingRow(context: BalancerContext, standing: Standing, place: number): Row {
  const { id, fails, passes } = standing;
  const active = context.active[place]!;
  return [
    id,
    !isUp(context, standing)
      ? `out, ${plural(passes, "{n} probe", "{n} probes")} passed`
      : fails === 0
        ? plural(active, "{n} request", "{n} requests")
        : `${active} requests, ${plural(fails, "{n} probe", "{n} probes")} failed`,
    rowHelp.server,
  ];
}

// ── Servers ───────────────────────────────────────────────────────────────────────────────────────────────────

const busy: ModeLook = {
  role: "server",
  tone: "follower",
  shape: "square",
  ring: "serviceTime",
  means: "server at work",
};
const overloaded: ModeLook = { ...busy, tone: "candidate", means: "server, long queue" };
const idle: ModeLook = {
  role: "server",
  tone: "plain",
  shape: "square",
  means: "server, idle",
};

const serverPresenter = presenterOf<QueueContext, Pick<QueueContext, "start">>({
  modes: { busy, idle },
  notes,
  help,
  message,
  view(server) {
    const { queue, served } = server;
    const speed = speedOf(server);
    return {
      ...(lengthOf(server) < LONG ? {} : { tone: overloaded.tone }),
      ...queueView.queueDress(server, speed),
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
  down: ({ start = 0 }) => ({ fields: queueView.startsField(start) }),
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

const crowd = {
  asking: { role: "clients", tone: "client", shape: "rounded", means: "clients" },
  quiet: { role: "clients", tone: "plain", shape: "rounded" },
} satisfies Record<string, ModeLook>;

const crowdPresenter = presenterOf<CrowdContext, Pick<CrowdContext, "op">>({
  modes: crowd,
  notes,
  help,
  message,
  view: ({ op, waiting, answered, refused, gone }) => ({
    tone: "client",
    caption: plural(waiting.length, "{n} waits", "{n} wait"),
    fields: [
      ...queueView.requestsField(op),
      ...inMemory({ waiting: waiting.length, answered, refused, gone }),
    ],
  }),
  down: ({ op = 0 }) => ({ fields: queueView.requestsField(op) }),
});

export const balancingPresenters: Readonly<Record<string, Presenter>> = {
  [CLIENTS]: crowdPresenter,
  [BALANCER]: balancerPresenter,
  [SERVER]: serverPresenter,
};

const { Request: request, ...others } = messages;

export const balancingLegend = legendOf([balancer, { busy, overloaded, idle }, crowd], {
  request,
  again: queueView.furtherAttempt("Request, dispatched again"),
  ...others,
});

/** A long queue shows its head and a count: more boxes would run into the next server's. */
function waitingCells(cells: readonly Cell[]): readonly Cell[] {
  const more = cells.length - 1;
  return more < 2
    ? cells
    : [cells[0]!, { ...cells[1]!, text: `+${more}`, title: `${more} more requests wait` }];
}
