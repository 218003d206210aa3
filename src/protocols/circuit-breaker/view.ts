/** How callers, their breakers, the server and what goes between them show. */
import {
  inMemory,
  createLegend,
  outstandingRequests,
  createMessageRenderer,
  plural,
  queueView,
  createRenderer,
  type Badge,
  type Cell,
  type Job,
  type MessageStyles,
  type NodeRenderer,
  type QueueContext,
  type Request,
  type Reset,
  type Response,
  type StateStyle,
} from "#sdk";
import { help, logEvents, rowHelp } from "./text.ts";
import { speedOf } from "./server.ts";
import { BREAKER, CALLER, failures, RETRY_BUDGET, SERVER, type CallerContext } from "./state.ts";

// ── Messages ──────────────────────────────────────────────────────────────────────────────────────────────────

const messages: MessageStyles<Request | Response | Reset> = {
  ...queueView.requestStyles,
  Request: {
    ...queueView.requestStyles.Request,
    label: ({ id, attempt }) =>
      attempt > 1
        ? `Request ${queueView.shortId(id)} (${attempt})`
        : `Request ${queueView.shortId(id)}`,
  },
  Reset: { glyph: "cross", tone: "crashed", label: "Reset", legend: "Reset" },
};

const message = createMessageRenderer(messages);

// ── Callers ───────────────────────────────────────────────────────────────────────────────────────────────────

const breaker = {
  closed: {
    role: "closed",
    tone: "follower",
    shape: "rounded",
    legend: "caller, breaker closed",
  },
  halfOpen: { role: "half-open", tone: "leader", shape: "dashed", legend: "breaker half-open" },
  open: {
    role: "open",
    tone: "candidate",
    shape: "diamond",
    ring: "sleepWindow",
    legend: "breaker open",
  },
} satisfies Record<string, StateStyle>;

const callerRenderer = createRenderer<CallerContext, { readonly op: number }>({
  body: "server",
  stateStyles: breaker,
  logEvents,
  help,
  message,
  view(caller, stateName) {
    const { op, calls, budget, answered, failed, rejected, wasted, rules } = caller;
    const sent = calls.filter(({ phase }) => phase === "sent").length;
    const waiting = calls.length - sent;
    const last = failures(caller);
    const hasBreaker = rules[BREAKER] !== false;
    return {
      ...(hasBreaker ? {} : { role: "caller" }),
      ...(rules[RETRY_BUDGET] === false ? {} : { badge: budgetBadge(Math.floor(budget)) }),
      caption: captionOf(hasBreaker ? stateName : null, sent, waiting),
      // Only a closed breaker looks at them.
      cells:
        hasBreaker && stateName === "closed" && last.of > 0
          ? outcomeCells(last.of - last.failures, last.failures)
          : [],
      fields: [
        ...queueView.requestCountField(op),
        ...inMemory({
          "under way": sent,
          "to try again": waiting,
          "failed of the last ten": `${last.failures} / ${last.of}`,
          "retry budget": (Math.round(10 * budget) / 10).toFixed(1),
          answered,
          failed,
          refused: rejected,
          "answers too late": wasted,
        }),
      ],
    };
  },
  down: ({ op = 0 }) => ({ fields: queueView.requestCountField(op) }),
});

function budgetBadge(retries: number): Badge {
  return {
    text: String(retries),
    title: `retry budget: ${plural(retries, "{n} retry", "{n} retries")} may be made now`,
  };
}

/** @param mode the breaker's; null where there is none. */
function captionOf(stateName: string | null, sent: number, waiting: number): string {
  if (stateName === "open") return "open, refuses";
  if (stateName === "halfOpen") return "half-open";
  if (stateName !== null) return "closed";
  if (waiting === 0) return `${sent} under way`;
  return sent === 0 ? `${waiting} to retry` : `${sent} under way, ${waiting} to retry`;
}

/** The breaker’s window in two figures: there is little room under a caller. */
function outcomeCells(answered: number, failures: number): Cell[] {
  return [
    {
      text: `✓ ${answered}`,
      column: "✓",
      settled: true,
      title: `${plural(answered, "{n} of the last ten attempts was", "{n} of the last ten attempts were")} answered in time`,
    },
    {
      text: `× ${failures}`,
      column: "×",
      settled: true,
      ...(failures > 0 ? { conflict: true } : {}),
      title: plural(
        failures,
        "{n} of the last ten attempts has failed",
        "{n} of the last ten attempts have failed",
      ),
    },
  ];
}

// ── The server ────────────────────────────────────────────────────────────────────────────────────────────────

/** A queue that is worth a warning colour: longer, and answers come too late. */
const LONG = 40;

const server = {
  busy: { role: "server", tone: "follower", shape: "hexagon", legend: "server" },
  idle: { role: "server", tone: "plain", shape: "hexagon" },
} satisfies Record<string, StateStyle>;

const overloaded: StateStyle = {
  ...server.busy,
  tone: "candidate",
  legend: "server, answers come too late",
};

const serverRenderer = createRenderer<QueueContext, { readonly start: number }>({
  body: "server",
  stateStyles: server,
  logEvents,
  help,
  message,
  view(context) {
    const speed = speedOf(context);
    return {
      ...(outstandingRequests(context) > LONG ? { tone: overloaded.tone } : {}),
      ...queueView.queueDecorations(context, speed),
      cells: context.served.filter((job) => job !== null).map(jobCell),
      fields: queueView.queueFields(context, speed, [
        "waiting",
        context.queue.length,
        rowHelp.waiting,
      ]),
    };
  },
  down: ({ start = 0 }) => ({ fields: queueView.bootCountField(start) }),
});

function jobCell({ id, attempt }: Job): Cell {
  return {
    text: queueView.shortId(id),
    settled: true,
    ...(attempt > 1 ? { epoch: 2 } : {}),
    title: attempt > 1 ? `${id}, attempt ${attempt}` : `${id} is being served`,
  };
}

export const callingRenderers: Readonly<Record<string, NodeRenderer>> = {
  [CALLER]: callerRenderer,
  [SERVER]: serverRenderer,
};

export const callingLegend = createLegend([breaker, server, { overloaded }], {
  Request: messages.Request,
  Retry: queueView.retryStyle("Request, tried again"),
  Response: messages.Response,
  Reset: messages.Reset,
});
