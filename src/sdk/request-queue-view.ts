/** Rendering for the queueing server in `request-queue.ts` and for the requests that any kind of node sends to it. */
import type { Field, NodeView } from "./view/view.ts";
import { inMemory, onDisk, type MessageStyle, type MessageStyles, type Row } from "./styles.ts";
import {
  outstandingRequests,
  type QueueContext,
  type Request,
  type Response,
} from "./request-queue.ts";

/** Returns the sequence number in a request ID. For example, `c1.17` (the 17th request from c1) becomes `17`. */
export function shortId(id: string): string {
  return id.slice(id.lastIndexOf(".") + 1);
}

/** The styles of requests and responses. Retries get a different color. */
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

/** Returns the style of a retried request, with the given legend text. */
export function retryStyle(legend: string): MessageStyle<Request> {
  return { ...requestStyles.Request, tone: "candidate", legend };
}

/**
 * Returns a server's caption, such as `3 waiting`. If the server isn't running at full speed, also returns a badge that
 * shows its speed. `share` is that speed as a fraction of full speed.
 */
export function queueDecorations(
  context: QueueContext,
  share: number,
): Pick<NodeView, "badge" | "caption"> {
  const { queue } = context;
  const speed = Math.round(100 * share);
  return {
    ...(speed === 100
      ? {}
      : { badge: { text: `${speed}%`, title: `running at ${speed}% of full speed` } }),
    caption:
      outstandingRequests(context) === 0
        ? "idle"
        : queue.length === 0
          ? "busy"
          : `${queue.length} waiting`,
  };
}

/**
 * Returns a server's inspector rows. `share` is its fraction of full speed, and `waiting` is the row that describes
 * its queue.
 */
export function queueFields({ served, start }: QueueContext, share: number, waiting: Row): Field[] {
  const working = served.flatMap((job) => job?.id ?? []);
  return [
    ...inMemory(
      ["in service", working.join(", ") || "nothing", "The requests that it’s working on."],
      waiting,
      [
        "speed",
        `${Math.round(100 * share)} %`,
        "Its speed for the next request, relative to full speed.",
      ],
    ),
    ...bootCountField(start),
  ];
}

export function bootCountField(start: number): Field[] {
  return onDisk([
    "starts",
    start,
    "How many times it has booted. Its status messages include this number.",
  ]);
}

export function requestCountField(op: number): Field[] {
  return onDisk([
    "requests",
    op,
    "Requests sent so far. Saved to disk so that no number is reused.",
  ]);
}
