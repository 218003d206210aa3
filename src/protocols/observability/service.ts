/**
 * An instrumented service. For each request, it opens a span, does some work, calls its dependencies in order, and
 * responds. It can serve any number of requests at the same time. Once a second, it sends its telemetry to the
 * collector, out of band (Sigelman et al. 2010, §2.5.1).
 */
import {
  between,
  drawAgain,
  happens,
  MILLISECOND,
  protocol,
  ruleOn,
  SECOND,
  type ClientReply,
  type ClientRequest,
  type Micros,
  type NodeId,
  type ProtocolNode,
  type Received,
  type Settings,
} from "#sdk";
import { logTexts, type logEvents } from "./text.ts";
import { BUG, CALLS, FRONT, OPS, type Bug } from "./shop.ts";
import {
  childOf,
  countersOf,
  PROPAGATE,
  SLO,
  type LogLine,
  type Report,
  type Span,
  type TraceContext,
} from "./telemetry.ts";

/** A call between services. `op` matches it with its response. `order` is application data, which tracing doesn't read. */
interface Call {
  readonly type: "Call";
  readonly op: number;
  readonly order: number;
  readonly context: TraceContext | null;
}

interface Answer {
  readonly type: "Answer";
  readonly op: number;
  readonly ok: boolean;
}

export type ShopMessage = Call | Answer | Report | ClientReply;

/** A request that the service is still working on. */
interface Job extends Pick<Call, "op" | "order">, Pick<Span, "parent" | "start"> {
  readonly caller: NodeId;
  readonly context: TraceContext;
  /** When the request arrived, on the monotonic clock. */
  readonly began: Micros;
  readonly fails: boolean;
  /** The services that still have to respond. */
  readonly left: readonly NodeId[];
  /** The `op` of the timer or response that the job is waiting for. */
  readonly awaits: number;
}

export interface Service {
  readonly id: NodeId;
  readonly bug: Bug | null;
  readonly settings: Settings;
  /** The number of requests that the service has received since it started. */
  readonly received: number;
  readonly jobs: readonly Job[];
  /** The spans that ended since the last report. */
  readonly ended: readonly Span[];
  readonly lines: readonly LogLine[];
}

/** An event that a job waits for: a timer or an answer. */
type Awaited = Pick<Answer, "op">;

type ServiceNode = ProtocolNode<ShopMessage, typeof logEvents, Service>;

/** The probability that a successful call logs a harmless warning. */
const NOISE = 0.04;

const jobOf = ({ jobs }: Service, { op }: Awaited) => jobs.find(({ awaits }) => awaits === op);

function startTimer(node: ServiceNode, name: "work" | "timeout", op: number, delay: Micros): void {
  node.setTimer(name, delay, { id: `${name}.${op}`, data: { op } });
}

/** Calls the first service in `left`, or finishes the job if there is none. */
function callNext(node: ServiceNode, job: Job, left: Job["left"]): void {
  if (left.length === 0) return finish(node, job, null);
  const { id, settings, jobs } = node.context;
  const op = drawAgain(job.awaits, 1);
  const context = ruleOn(settings, PROPAGATE) ? job.context : null;
  node.assign({ jobs: jobs.with(jobs.indexOf(job), { ...job, left, awaits: op }) });
  node.send(left[0]!, { type: "Call", op, order: job.order, context });
  // The front end waits longer, so that the service closest to the fault times out first.
  startTimer(node, "timeout", op, (id === FRONT ? 3 : 2) * SECOND);
}

/** Responds to the caller, ends the span, and writes a log line if there was an error. */
function finish(node: ServiceNode, job: Job, error: string | null): void {
  const { id, jobs, ended, lines } = node.context;
  const { op, context, parent, start, began } = job;
  const ok = error === null;
  const duration = node.monotonic - began;
  const details = ok ? { about: { slow: duration > SLO.within } } : { reason: "error" };
  node.send(
    job.caller,
    id === FRONT
      ? { type: "ClientReply", op, ok, value: null, leader: null, ...details }
      : { type: "Answer", op, ok },
  );
  node.assign({
    jobs: jobs.filter((other) => other !== job),
    ended: [...ended, { ...context, parent, service: id, start, duration, failed: !ok }],
  });
  const text = error ?? (happens(node.random, NOISE) ? logTexts.harmless : null);
  if (text === null) return;
  const level = ok ? "warn" : "error";
  node.assign({ lines: [...lines, { at: node.now, node: id, trace: context.trace, level, text }] });
}

const { machine, action, restartTimer } = protocol<ShopMessage, typeof logEvents, Service>()({
  initialContext: ({ id, config, settings }) => ({
    id,
    bug: config as Bug | null,
    settings,
    received: 0,
    jobs: [],
    ended: [],
    lines: [],
  }),
  guards: {
    "is awaited": (service, answer: Awaited) => jobOf(service, answer) !== undefined,
    "has a request": ({ jobs }) => jobs.length > 0,
    "has no requests": ({ jobs }) => jobs.length === 0,
  },
  delays: { report: () => SECOND },
});

const startJob = action((node, request: Received<Call | ClientRequest>) => {
  const { id, bug, settings, received, jobs } = node.context;
  // Requests that arrive at the same instant share a random value, but each needs its own IDs.
  const random = drawAgain(node.random, received);
  const { order, context: parent } =
    request.type === "Call" ? request : { order: random, context: null };
  const context = childOf(parent, settings, random);
  // Naming a service as the culprit rolls it back, which removes its bug.
  const isExposed = node.monotonic >= BUG.from && settings.parameters["culprit"] !== id;
  const fault = isExposed && happens(drawAgain(random, 4), BUG.probability) ? bug : null;
  const work = between(random, 40, 80) * MILLISECOND + (fault === "slow" ? BUG.delay : 0);
  const job: Job = {
    context,
    parent: parent?.span ?? null,
    start: node.now,
    began: node.monotonic,
    caller: request.from,
    op: request.op,
    order,
    left: fault === "repeats" ? Array<NodeId>(BUG.repeats).fill(CALLS[id]![0]!) : CALLS[id]!,
    fails: fault === "fails",
    awaits: context.span,
  };
  node.assign({ received: received + 1, jobs: [...jobs, job] });
  node.log(parent ? "joined-trace" : "began-trace", { order, ...context });
  startTimer(node, "work", job.awaits, work);
});

const finishWork = action((node, timer: Awaited) => {
  const job = jobOf(node.context, timer)!;
  if (job.fails) finish(node, job, logTexts.bug);
  else callNext(node, job, job.left);
});

const handleAnswer = action((node, answer: Received<Answer>) => {
  const job = jobOf(node.context, answer)!;
  node.cancelTimer(`timeout.${answer.op}`);
  if (answer.ok) callNext(node, job, job.left.slice(1));
  else finish(node, job, logTexts.failed(answer.from));
});

const handleTimeout = action((node, timer: Awaited) => {
  const job = jobOf(node.context, timer)!;
  finish(node, job, logTexts.timedOut(job.left[0]!));
});

const sendReport = action((node) => {
  const { ended, lines } = node.context;
  if (ended.length === 0) return;
  const spans = ended.filter(({ sampled }) => sampled);
  node.send(OPS, {
    type: "Report",
    sent: node.monotonic,
    counters: countersOf(ended),
    spans,
    lines,
  });
  node.assign({ ended: [], lines: [] });
});

/** A service. Its node's `config` is its {@link Bug}, or null if it has none. */
export const shopService = machine({
  id: "service",
  on: {
    ClientRequest: { actions: startJob },
    Call: { actions: startJob },
    work: { actions: finishWork },
    Answer: { guard: "is awaited", actions: handleAnswer },
    timeout: { actions: handleTimeout },
  },
  after: { report: { actions: [sendReport, restartTimer("report")] } },
  initial: "idle",
  states: {
    idle: { always: { guard: "has a request", target: "serving" } },
    serving: { always: { guard: "has no requests", target: "idle" } },
  },
});
