/**
 * A service that calls another service on behalf of its users, through a circuit breaker (Nygard 2007). While the breaker is *closed*,
 * calls go through. When half of the last ten attempts have failed, it *opens*: requests fail immediately, and the server is left alone.
 * After the sleep window it is *half-open* and lets one trial call through. If that call is answered, the breaker closes, and otherwise
 * it opens again.
 *
 * Users arrive as a Poisson stream, whether or not earlier ones were answered. An attempt fails if it isn't answered in time. The request
 * is then retried after a random wait (full jitter) whose upper bound doubles each time. Each request adds 0.1 to a retry budget and each
 * retry takes 1 from it, so in the long run retries are at most a tenth of requests.
 *
 * There is no way to cancel a call, so the server also works on requests that their callers have abandoned.
 */
import { raise } from "xstate";
import { exponentialTime, protocol, type ProtocolNode, type Request, type Response } from "#sdk";
import type { logEvents } from "./text.ts";
import * as state from "./state.ts";
import { BREAKER, opOf, REJECTED, RETRY_BUDGET, type Call, type CallerContext } from "./state.ts";

/** A request's timer: either its attempt timed out, or its backoff is over. */
interface RequestTimer {
  readonly type: "timeout" | "again";
  readonly op: number;
}

type CallerNode = ProtocolNode<Request, typeof logEvents, CallerContext>;

const timeoutId = (op: number): string => `timeout.${op}`;
const findCall = ({ calls }: CallerContext, op: number) => calls.find((call) => call.op === op);

const isAwaited = (caller: CallerContext, { id, attempt }: Response) =>
  state.isAwaited(caller, opOf(id), attempt);

/** Records the start of a user's request in the history, and returns its number. */
function startRequest(node: CallerNode): number {
  const op = node.context.op + 1;
  node.assign({ op });
  node.call(op, { f: "request" });
  return op;
}

function updateCall(node: CallerNode, updated: Call): void {
  node.assign({
    calls: node.context.calls.map((call) => (call.op === updated.op ? updated : call)),
  });
}

function removeCall(node: CallerNode, op: number): void {
  node.assign({ calls: node.context.calls.filter((call) => call.op !== op) });
}

function recordOutcome(node: CallerNode, ok: boolean): void {
  const { outcomes, config } = node.context;
  node.assign({ outcomes: [...outcomes, ok].slice(-config.window) });
}

function sendAttempt(node: CallerNode, op: number, attempt: number): void {
  const { server, timeout } = node.context.config;
  node.send(server, { type: "Request", id: state.idOf(node.context, op), attempt });
  node.setTimer("timeout", timeout, { id: timeoutId(op), data: { op } });
}

/** Ends a request that was sent but never answered. Its outcome is unknown, because the server may have served it or may still. */
function giveUp(node: CallerNode, op: number, reason: string): void {
  removeCall(node, op);
  node.assign({ failed: node.context.failed + 1 });
  node.return({ op, outcome: "unknown", data: { reason, answered: false } });
}

/** Schedules a retry if the attempt limit and the budget allow one, and otherwise gives up. Returns whether there will be a retry. */
function failAttempt(node: CallerNode, call: Call): boolean {
  const { op, attempt } = call;
  const { parameters, rules, budget } = node.context;
  recordOutcome(node, false);
  const isOverBudget = rules[RETRY_BUDGET] !== false && budget < 1;
  if (attempt >= state.mostAttempts(parameters) || isOverBudget) {
    giveUp(node, op, "nobody answered in time");
    return false;
  }
  updateCall(node, { ...call, phase: "waiting" });
  node.assign({ budget: Math.max(0, budget - 1) });
  const delay = state.backoffAfter(node.context, op, attempt, node.random);
  // The timer is named `backoff`, but the chart receives it as `again`.
  node.setTimer("backoff", delay, { id: `backoff.${op}`, data: { type: "again", op } });
  return true;
}

const { machine, action, restartTimer } = protocol<
  Request,
  typeof logEvents,
  CallerContext,
  Response
>()({
  initialContext: state.initialContext,
  durable: ["op"],
  guards: {
    busy: ({ parameters }) => parameters["workload"] !== "off",
    "half of the last attempts failed": (caller) =>
      caller.rules[BREAKER] !== false && state.isFailing(caller),
    "no breaker": ({ rules }) => rules[BREAKER] === false,
    "no trial yet": ({ trial }) => trial === 0,
    "is awaited": isAwaited,
    "answers the trial": (caller, response: Response) =>
      isAwaited(caller, response) && opOf(response.id) === caller.trial,
    "was the trial": ({ trial }, { op }: RequestTimer) => op === trial,
    "the trial is in flight": ({ trial }) => trial !== 0,
  },
  delays: {
    arrival: (caller, random) => exponentialTime(random, state.meanGap(caller)),
    sleepWindow: ({ config }) => config.sleepWindow,
  },
});

const call = (asTrial: boolean) =>
  action((node) => {
    const op = startRequest(node);
    const { calls, budget, config } = node.context;
    node.assign({
      calls: [...calls, { op, attempt: 1, phase: "sent" }],
      budget: Math.min(config.saved, budget + config.ratio),
    });
    if (asTrial) node.assign({ trial: op });
    sendAttempt(node, op, 1);
  });

const retry = (asTrial: boolean) =>
  action((node, { op }: RequestTimer) => {
    const previous = findCall(node.context, op);
    if (!previous) return;
    const attempt = previous.attempt + 1;
    updateCall(node, { op, attempt, phase: "sent" });
    if (asTrial) node.assign({ trial: op });
    sendAttempt(node, op, attempt);
  });

/** Fails a new request immediately, without calling the server. */
const reject = action((node) => {
  const op = startRequest(node);
  const { failed, rejected } = node.context;
  node.assign({ failed: failed + 1, rejected: rejected + 1 });
  node.return({ op, outcome: "fail", data: { reason: REJECTED, answered: true } });
});

const rejectRetry = action((node, { op }: RequestTimer) => {
  if (!findCall(node.context, op)) return;
  node.assign({ rejected: node.context.rejected + 1 });
  giveUp(node, op, REJECTED);
});

const succeed = action((node, { id }: Response) => {
  const op = opOf(id);
  removeCall(node, op);
  recordOutcome(node, true);
  node.assign({ answered: node.context.answered + 1 });
  node.cancelTimer(timeoutId(op));
  node.return({ op, outcome: "ok" });
});

const fail = action((node, { op }: RequestTimer) => {
  const timedOut = findCall(node.context, op);
  if (timedOut?.phase === "sent") failAttempt(node, timedOut);
});

/** The server has restarted, so every attempt that was in progress fails at the same time. */
const reset = action((node) => {
  const lost = node.context.calls.filter(({ phase }) => phase === "sent");
  let retries = 0;
  for (const attempt of lost) {
    node.cancelTimer(timeoutId(attempt.op));
    if (failAttempt(node, attempt)) retries++;
  }
  if (lost.length > 0) node.log("reset", { failed: lost.length, again: retries });
});

const clearOutcomes = action((node) => node.assign({ outcomes: [] }));
const endTrial = action((node) => node.assign({ trial: 0 }));
const logFailures = (name: "opened" | "tries" | "closed" | "still-failing") =>
  action((node) => node.log(name, state.failures(node.context)));

const response = [
  { guard: "is awaited", actions: succeed },
  { actions: action((node) => node.assign({ wasted: node.context.wasted + 1 })) },
] as const;

/** A caller. Its node's `config` is a `CallerConfig`. */
export const callerNode = machine({
  id: "caller",
  on: {
    command: { actions: raise({ type: "ask" }) },
    Response: response,
    timeout: { actions: fail },
    Reset: { actions: reset },
  },
  after: {
    arrival: [
      { guard: "busy", actions: [restartTimer("arrival"), raise({ type: "ask" })] },
      { actions: restartTimer("arrival") },
    ],
  },
  initial: "closed",
  states: {
    closed: {
      always: {
        guard: "half of the last attempts failed",
        target: "open",
        actions: logFailures("opened"),
      },
      on: { ask: { actions: call(false) }, again: { actions: retry(false) } },
    },
    open: {
      entry: clearOutcomes,
      always: { guard: "no breaker", target: "closed" },
      after: { sleepWindow: "halfOpen" },
      on: { ask: { actions: reject }, again: { actions: rejectRetry } },
    },
    halfOpen: {
      entry: [endTrial, logFailures("tries")],
      exit: endTrial,
      always: { guard: "no breaker", target: "closed" },
      on: {
        ask: [{ guard: "no trial yet", actions: call(true) }, { actions: reject }],
        again: [{ guard: "no trial yet", actions: retry(true) }, { actions: rejectRetry }],
        Response: [
          {
            guard: "answers the trial",
            target: "closed",
            actions: [succeed, clearOutcomes, logFailures("closed")],
          },
          ...response,
        ],
        timeout: [
          { guard: "was the trial", target: "open", actions: [fail, logFailures("still-failing")] },
          { actions: fail },
        ],
        Reset: [
          {
            guard: "the trial is in flight",
            target: "open",
            actions: [reset, logFailures("still-failing")],
          },
          { actions: reset },
        ],
      },
    },
  },
});
