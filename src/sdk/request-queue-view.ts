/** How a server with a queue (`request-queue.ts`) and the requests before it show, no matter who sends them. */
import type { Field, NodeView } from "./view/view.ts";
import { plural } from "../sim/text/plural.ts";
import { inMemory, onDisk, type MessageStyle, type MessageStyles, type Row } from "./styles.ts";
import { lengthOf, type QueueContext, type Request, type Response } from "./request-queue.ts";

/** `c1.17` is short for the 17th request of c1. */
export function shortId(id: string): string {
  return id.slice(id.lastIndexOf(".") + 1);
}

/** Further attempts have another tone. */
export const requestStyles: MessageStyles<Request | Response> = {
  Request: {
    glyph: "triangle",
    tone: "client",
    label: ({ id }) => `Request ${shortId(id)}`,
    legend: "Request",
    varies: ({ attempt }) => (attempt > 1 ? { tone: "candidate" } : {}),
  },
  Response: {
    glyph: "circle",
    tone: "leader",
    label: ({ id }) => `Response ${shortId(id)}`,
    legend: "Response",
  },
};

/** The legend's line for further attempts. */
export function furtherAttempt(means: string): MessageStyle<Request> {
  return { ...requestStyles.Request, tone: "candidate", legend: means };
}

/** What hangs on any such server: how long its queue is, and at what share of its full speed it works. */
export function queueDress(
  context: QueueContext,
  share: number,
): Pick<NodeView, "badge" | "caption"> {
  const { queue } = context;
  const speed = Math.round(100 * share);
  return {
    ...(speed === 100
      ? {}
      : { badge: { text: `${speed}%`, title: `works at ${speed} % of its speed` } }),
    caption:
      lengthOf(context) === 0
        ? "idle"
        : queue.length === 0
          ? "at work"
          : plural(queue.length, "{n} waits", "{n} wait"),
  };
}

/** @param waiting its queue, as far as it is told. */
export function queueFields({ served, start }: QueueContext, share: number, waiting: Row): Field[] {
  const working = served.flatMap((job) => job?.id ?? []);
  return [
    ...inMemory(["in service", working.join(", ") || "nothing", "What it serves now."], waiting, [
      "speed",
      `${Math.round(100 * share)} %`,
      "At what share of its full speed it begins the next service.",
    ]),
    ...startsField(start),
  ];
}

export function startsField(start: number): Field[] {
  return onDisk([
    "starts",
    start,
    "How often it has started. What it says of itself bears this number.",
  ]);
}

export function requestsField(op: number): Field[] {
  return onDisk([
    "requests",
    op,
    "How many requests have been made. On disk, so that no number is used twice.",
  ]);
}
