import { numeral } from "../../sim/text/plural.ts";
import type { Run } from "../store/run.ts";

/** A built-in metric that every run has. */
export interface Measure {
  readonly label: string;
  /** A one-sentence description. */
  readonly help: string;
  /** Formats the metric's value with its unit. */
  readonly of: (counters: Run["counters"]) => string;
}

export const MEASURES: readonly Measure[] = [
  {
    label: "messages",
    help: "Total messages sent by all nodes.",
    of: (counters) => count(counters["sent"]),
  },
  {
    label: "bytes",
    help: "Total size of those messages, encoded as JSON.",
    of: (counters) => size(counters["bytes"] ?? 0),
  },
  {
    label: "lost",
    help: "Messages that never arrived because of packet loss, a cut link, or a crashed recipient.",
    of: (counters) =>
      count((counters["lost"] ?? 0) + (counters["cut"] ?? 0) + (counters["refused"] ?? 0)),
  },
  {
    label: "answered",
    help: "Client operations that took effect and got a response.",
    of: (counters) => count(counters["ok"]),
  },
  {
    label: "mean latency",
    help: "Average time to complete a successful operation.",
    of: (counters) => {
      const ok = counters["ok"] ?? 0;
      return ok === 0 ? "–" : `${Number(((counters["latency"] ?? 0) / ok / 1_000).toFixed(1))} ms`;
    },
  },
  {
    label: "failed",
    help: "Client operations that definitely had no effect: rejected requests and unanswered reads.",
    of: (counters) => count(counters["failed"]),
  },
  {
    label: "outcome unknown",
    help: "Client operations that got no clear response, so they may or may not have taken effect.",
    of: (counters) => count(counters["unknown"]),
  },
];

function count(value = 0): string {
  return numeral(value);
}

function size(bytes: number): string {
  if (bytes < 10_000) return `${count(bytes)} B`;
  return bytes < 10_000_000
    ? `${Number((bytes / 1_000).toFixed(1))} kB`
    : `${Number((bytes / 1_000_000).toFixed(1))} MB`;
}
