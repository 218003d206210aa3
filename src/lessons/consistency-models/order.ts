/** The lesson's key figure: the history, with an order that explains it. A long run lists only the latest operations. */
import type { Illustration, Table, TableCell, TraceEvent, VisualMetric } from "#sdk";
import { summaryOf } from "../../protocols/consistency-models/party.ts";
import { afterCall, afterReturn, NO_REQUESTS, type Requests } from "./requests.ts";

/** How many of each client's operations a long run shows. */
const LATEST = 3;

interface Seen extends Requests {
  /** Each client's latest successful operations. */
  readonly latest: Readonly<Record<string, readonly TableCell[]>>;
  /** When an operation last succeeded, in simulated µs. */
  readonly at: number | null;
}

function afterEvent(seen: Seen, event: TraceEvent): Seen {
  const { node } = event;
  if (event.type === "remark") {
    const own = seen.latest[node!];
    if (!own) return seen;
    const stale = { text: own.at(-1)!.text, tone: "traitor" } as const;
    return { ...seen, latest: { ...seen.latest, [node!]: own.with(-1, stale) } };
  }
  if (event.type === "call") return afterCall(seen, event);
  if (event.type !== "return") return seen;
  const after = afterReturn(seen, event);
  if (event.data.outcome !== "ok") return after;
  const { operation, value } = event.data;
  // Only a stale read gets a color here, so that it stands out.
  const text = summaryOf(operation, value ?? null);
  const own = [...(seen.latest[node!] ?? []), { text }].slice(-LATEST);
  return { ...after, at: event.time, latest: { ...seen.latest, [node!]: own } };
}

export const explainingOrder: VisualMetric<Seen> = {
  id: "order",
  start: () => ({ ...NO_REQUESTS, latest: {}, at: null }),
  measuredAt: ({ at }) => at,
  observe: (seen, { events }) => events.reduce(afterEvent, seen),
  read: () => [],
  figure({ requests, count, latest }, { settings }): Illustration<Requests> | Table | null {
    if (count === 0) return null;
    // An order needs the whole history, which background traffic would outgrow within seconds.
    if (requests[0]!.from > 0 || settings.parameters["workload"] !== "off")
      return latestOperations(latest);
    return {
      type: "illustration",
      name: "consistency-models/history",
      title: "Can one order explain it?",
      facts: { requests, count },
    };
  },
};

function latestOperations(latest: Seen["latest"]): Table {
  const clients = Object.keys(latest).toSorted();
  return {
    type: "table",
    title: "Latest operations (stale reads in red)",
    columns: clients,
    rows: Array.from({ length: LATEST }, (_, i) => ({
      label: "",
      cells: clients.map((client) => latest[client]!.at(i - LATEST) ?? null),
    })),
  };
}
