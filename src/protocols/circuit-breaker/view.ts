/** How callers, their breakers, the server and what goes between them show. */
import type { Badge, Cell, Presenter } from "../../sdk/view/view.ts";
import { plural } from "../../text/plural.ts";
import { inMemory, legendOf, messageView, presenterOf } from "../look.ts";
import type { MessageLooks, ModeLook } from "../look.ts";
import { lengthOf } from "../request-queue.ts";
import type { Job, QueueContext, Request, Reset, Response } from "../request-queue.ts";
import * as queueView from "../request-queue-view.ts";
import { help, rowHelp } from "./en/help.ts";
import { notes } from "./en/notes.ts";
import { speedOf } from "./server.ts";
import { BREAKER, CALLER, failures, RETRY_BUDGET, SERVER, type CallerContext } from "./state.ts";

// ── Messages ──────────────────────────────────────────────────────────────────────────────────────────────────

const messages: MessageLooks<Request | Response | Reset> = {
  ...queueView.requestLooks,
  Request: {
    ...queueView.requestLooks.Request,
    label: ({ id, attempt }) =>
      attempt > 1
        ? `Request ${queueView.shortId(id)} (${attempt})`
        : `Request ${queueView.shortId(id)}`,
  },
  Reset: { glyph: "cross", tone: "crashed", label: "Reset", means: "Reset" },
};

const message = messageView(messages);

// ── Callers ───────────────────────────────────────────────────────────────────────────────────────────────────

const breaker = {
  closed: {
    role: "closed",
    tone: "follower",
    shape: "rounded",
    means: "caller, breaker closed",
  },
  halfOpen: { role: "half-open", tone: "leader", shape: "dashed", means: "breaker half-open" },
  open: {
    role: "open",
    tone: "candidate",
    shape: "diamond",
    ring: "sleepWindow",
    means: "breaker open",
  },
} satisfies Record<string, ModeLook>;

const callerPresenter = presenterOf<CallerContext, { readonly op: number }>({
  modes: breaker,
  notes,
  help,
  message,
  view(caller, mode) {
    const { op, calls, budget, answered, failed, rejected, wasted, rules } = caller;
    const sent = calls.filter(({ phase }) => phase === "sent").length;
    const waiting = calls.length - sent;
    const last = failures(caller);
    const hasBreaker = rules[BREAKER] !== false;
    return {
      ...(hasBreaker ? {} : { role: "caller" }),
      ...(rules[RETRY_BUDGET] === false ? {} : { badge: budgetBadge(Math.floor(budget)) }),
      caption: captionOf(hasBreaker ? mode : null, sent, waiting),
      // Only a closed breaker looks at them.
      cells:
        hasBreaker && mode === "closed" && last.of > 0
          ? outcomeCells(last.of - last.failures, last.failures)
          : [],
      fields: [
        ...queueView.requestsField(op),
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
  down: ({ op = 0 }) => ({ fields: queueView.requestsField(op) }),
});

function budgetBadge(retries: number): Badge {
  return {
    text: String(retries),
    title: `retry budget: ${plural(retries, "{n} retry", "{n} retries")} may be made now`,
  };
}

/** @param mode the breaker's; null where there is none. */
function captionOf(mode: string | null, sent: number, waiting: number): string {
  if (mode === "open") return "open, refuses";
  if (mode === "halfOpen") return "half-open";
  if (mode !== null) return "closed";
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
  busy: { role: "server", tone: "follower", shape: "hexagon", means: "server" },
  idle: { role: "server", tone: "plain", shape: "hexagon" },
} satisfies Record<string, ModeLook>;

const overloaded: ModeLook = {
  ...server.busy,
  tone: "candidate",
  means: "server, answers come too late",
};

const serverPresenter = presenterOf<QueueContext, { readonly start: number }>({
  modes: server,
  notes,
  help,
  message,
  view(context) {
    const speed = speedOf(context);
    return {
      ...(lengthOf(context) > LONG ? { tone: overloaded.tone } : {}),
      ...queueView.queueDress(context, speed),
      cells: context.served.filter((job) => job !== null).map(jobCell),
      fields: queueView.queueFields(context, speed, [
        "waiting",
        context.queue.length,
        rowHelp.waiting,
      ]),
    };
  },
  down: ({ start = 0 }) => ({ fields: queueView.startsField(start) }),
});

function jobCell({ id, attempt }: Job): Cell {
  return {
    text: queueView.shortId(id),
    settled: true,
    ...(attempt > 1 ? { epoch: 2 } : {}),
    title: attempt > 1 ? `${id}, attempt ${attempt}` : `${id} is being served`,
  };
}

export const callingPresenters: Readonly<Record<string, Presenter>> = {
  [CALLER]: callerPresenter,
  [SERVER]: serverPresenter,
};

export const callingLegend = legendOf([breaker, server, { overloaded }], {
  Request: messages.Request,
  Retry: queueView.furtherAttempt("Request, tried again"),
  Response: messages.Response,
  Reset: messages.Reset,
});
