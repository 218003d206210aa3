/** Describes how the callers, their breakers, the server, and their messages are drawn. */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  queueView,
  createRenderer,
  ruleOn,
  type Badge,
  type Cell,
  type Job,
  type LegendEntry,
  type MessageStyles,
  type NodeRenderer,
  type NodeView,
  type QueueContext,
  type Request,
  type Reset,
  type Response,
  type StateStyle,
} from "#sdk";
import { help, logEvents, rowHelp } from "./text.ts";
import { callerConfig } from "./nodes.ts";
import { speedOf } from "./server.ts";
import { BREAKER, CALLER, failures, RETRY_BUDGET, SERVER, type CallerContext } from "./state.ts";

type Status = Pick<NodeView, "caption" | "severity">;

const FIRST_ATTEMPT = "request";
const RETRY = "retry";

/** Returns the word that gives an attempt its color in messages, the queue, and the workers. */
const inkOf = ({ attempt }: Pick<Job, "attempt">): string => (attempt > 1 ? RETRY : FIRST_ATTEMPT);

const messages: MessageStyles<Request | Response | Reset> = {
  Request: {
    ...queueView.requestStyles.Request,
    label: ({ attempt }) => `Try ${attempt}`,
    varies: (request) => ({
      value: inkOf(request),
      ...(request.attempt > 1 && { tone: "candidate" }),
    }),
  },
  Response: {
    ...queueView.requestStyles.Response,
    label: "Page",
    varies: (response) => ({ value: inkOf(response) }),
  },
  Reset: { glyph: "cross", tone: "crashed", label: "Reset", legend: "Reset" },
};

const message = createMessageRenderer(messages);

const callerStyles = {
  closed: { role: "closed", tone: "follower", shape: "rounded", legend: "client, breaker closed" },
  halfOpen: { role: "half-open", tone: "leader", shape: "dashed", legend: "breaker half-open" },
  open: {
    role: "open",
    tone: "candidate",
    shape: "diamond",
    ring: "sleepWindow",
    legend: "breaker open",
  },
} satisfies Record<string, StateStyle>;

const formatBudget = (budget: number): string => (Math.round(10 * budget) / 10).toFixed(1);

function budgetBadge(budget: number): Badge {
  const retries = Math.floor(budget);
  return { text: String(retries), title: `retries left in the budget: ${retries}` };
}

const countInFlight = ({ calls }: CallerContext): number =>
  calls.filter(({ phase }) => phase === "sent").length;

/** Describes the breaker if there is one, then the retry budget, and otherwise the pending requests. */
function callerStatus(caller: CallerContext, stateName: string): Status {
  if (ruleOn(caller, BREAKER)) {
    if (stateName === "open") return { caption: "breaker open", severity: "warning" };
    if (stateName === "halfOpen") return { caption: "half-open", severity: "warning" };
    const recent = failures(caller);
    return {
      caption: recent.failures > 0 ? `${recent.failures} of ${recent.of} failed` : "breaker closed",
    };
  }
  if (ruleOn(caller, RETRY_BUDGET))
    return {
      caption: `retry budget: ${formatBudget(caller.budget)}`,
      severity: caller.budget < 1 ? "warning" : "plain",
    };
  const sent = countInFlight(caller);
  const waiting = caller.calls.length - sent;
  if (waiting > 0) return { caption: `${waiting} to retry`, severity: "warning" };
  if (sent > 0) return { caption: `${sent} in flight` };
  return caller.wasted > 0
    ? { caption: `late replies: ${caller.wasted}`, severity: "warning" }
    : {};
}

const callerRenderer = createRenderer<CallerContext, { readonly op: number }>({
  body: "crowd",
  room: { status: 0 },
  stateStyles: callerStyles,
  logEvents,
  help,
  message,
  view(caller, stateName) {
    const { op, calls, budget, answered, failed, rejected, wasted, config } = caller;
    const sent = countInFlight(caller);
    const recent = failures(caller);
    const state = stateName === "halfOpen" ? "half-open" : stateName === "open" ? "open" : "closed";
    return {
      ...(ruleOn(caller, BREAKER) ? { breaker: { to: config.server, state } } : { role: "caller" }),
      ...(ruleOn(caller, RETRY_BUDGET) && { badge: budgetBadge(budget) }),
      ...callerStatus(caller, stateName),
      cells:
        ruleOn(caller, BREAKER) && stateName === "closed" && recent.of > 0
          ? outcomeCells(recent.of - recent.failures, recent.failures)
          : [],
      fields: [
        ...queueView.requestCountField(op),
        ...inMemory({
          "in flight": sent,
          "to retry": calls.length - sent,
          "recent failures": `${recent.failures} / ${recent.of}`,
          "retry budget": formatBudget(budget),
          answered,
          failed,
          rejected,
          "late responses": wasted,
        }),
      ],
    };
  },
  down: ({ op = 0 }) => ({ fields: queueView.requestCountField(op) }),
});

/** Summarizes the breaker's window for the state table. */
function outcomeCells(answered: number, failed: number): Cell[] {
  return [
    { text: `✓ ${answered}`, column: "✓", settled: true, title: "recent attempts that succeeded" },
    {
      text: `× ${failed}`,
      column: "×",
      settled: true,
      ...(failed > 0 && { conflict: true }),
      title: "recent attempts that failed",
    },
  ];
}

/** The number of requests that the server handles at full speed during one timeout. */
const FULL_QUEUE = (callerConfig.workers * callerConfig.timeout) / callerConfig.service;

const serverStyles = {
  busy: { role: "server", tone: "follower", shape: "hexagon", legend: "server" },
  idle: { role: "server", tone: "plain", shape: "hexagon" },
} satisfies Record<string, StateStyle>;

function serverStatus(server: QueueContext): Status {
  const speed = speedOf(server);
  if (speed < 1) return { caption: `${Math.round(100 * speed)}% speed`, severity: "warning" };
  if (server.queue.length > FULL_QUEUE * speed)
    return { caption: "replies too late", severity: "bad" };
  // The workers show whether the server is busy, and “idle” would be wrong while it's frozen.
  return {};
}

const serverRenderer = createRenderer<QueueContext, { readonly start: number }>({
  body: "server",
  room: { threads: callerConfig.workers, queue: FULL_QUEUE },
  stateStyles: serverStyles,
  logEvents,
  help,
  message,
  view(server) {
    const { queue, served } = server;
    const speed = speedOf(server);
    const jobs = served.filter((job) => job !== null);
    return {
      ...(speed < 1 && { badge: { text: "!", epoch: 2, title: "running slowly" } }),
      ...serverStatus(server),
      overloaded: queue.length > FULL_QUEUE * speed,
      threads: [{ size: served.length, busy: jobs.map(inkOf) }],
      queue: { length: queue.length, items: queue.slice(0, FULL_QUEUE).map(inkOf) },
      cells: jobs.map(jobCell),
      fields: queueView.queueFields(server, speed, ["waiting", queue.length, rowHelp.waiting]),
    };
  },
  down: ({ start = 0 }) => ({ fields: queueView.bootCountField(start) }),
});

function jobCell({ id, attempt }: Job): Cell {
  return {
    text: queueView.shortId(id),
    settled: true,
    ...(attempt > 1 && { epoch: 2 }),
    title: `request ${queueView.shortId(id)}, attempt ${attempt}`,
  };
}

export const callingRenderers: Readonly<Record<string, NodeRenderer>> = {
  [CALLER]: callerRenderer,
  [SERVER]: serverRenderer,
};

export const callingLegend: readonly LegendEntry[] = [
  { label: "first attempt", tone: "plain", value: FIRST_ATTEMPT },
  { label: "retry", tone: "plain", value: RETRY },
  ...createLegend([callerStyles, serverStyles], {
    ...messages,
    Retry: queueView.retryStyle("Retried request"),
  }),
];
