/** What tracing promises about the spans of one order. It does not promise that they reach the collector. */
import {
  defineChecks,
  withBoundedEntry,
  violated,
  type EventId,
  type ObservedEvent,
  type InvariantInfo,
  type NodeId,
  type ViolationEvidence,
} from "#sdk";
import type { logEvents, Opened } from "./text.ts";
import { FRONT } from "./shop.ts";
import { formatId } from "./telemetry.ts";

type Seen = Opened & { readonly node: NodeId; readonly id: EventId };

interface Orders {
  /** The first span of each recent order. */
  readonly firsts: ReadonlyMap<number, Seen>;
  readonly missed: string | null;
}

/** How many of the latest orders are remembered. */
const ORDERS = 64;

/** A promise that compares each span with the first one of its order. */
function comparing(
  info: InvariantInfo,
  differs: (first: Seen, span: Seen) => Pick<ViolationEvidence, "eli5" | "expert"> | false,
) {
  const opened = (state: Orders, data: Opened, { node, id }: ObservedEvent<"log">) => {
    const { firsts } = state;
    const [first, span] = [firsts.get(data.order), { node, id, ...data }];
    // Every order starts at the front service, so an unknown order anywhere else was discarded.
    if (!first && node !== FRONT) {
      const missed = `${node} opened a span so late that the check had discarded its order`;
      return { ...state, missed };
    }
    if (!first) return { ...state, firsts: withBoundedEntry(firsts, data.order, span, ORDERS) };
    const why = differs(first, span);
    return why ? violated({ ...why, nodes: [first.node, node], events: [first.id, id] }) : state;
  };
  return defineChecks<typeof logEvents>().defineInvariant<Orders>({
    ...info,
    start: () => ({ firsts: new Map(), missed: null }),
    missed: ({ missed }) => missed,
    on: { log: { "began-trace": opened, "joined-trace": opened } },
  });
}

export const oneTrace = comparing(
  {
    id: "one-trace",
    title: "One order, one trace",
    eli5: "All slips about one pizza have the same number.",
    source: "Sigelman et al. 2010, §2.1",
  },
  (first, { node, trace }) =>
    trace !== first.trace && {
      eli5: `${first.node} and ${node} work on the same pizza, but their slips have different numbers.`,
      expert: `The same order is trace ${formatId(first.trace)} at ${first.node} and trace ${formatId(trace)} at ${node}.`,
    },
);

export const wholeTraces = comparing(
  {
    id: "whole-traces",
    title: "A trace is sampled whole or not at all",
    eli5: "The cooks keep all slips about a pizza, or none.",
    source: "Sigelman et al. 2010, §4.6",
  },
  (first, { node, trace, sampled }) => {
    if (trace !== first.trace || sampled === first.sampled) return false;
    const [keeps, drops] = sampled ? [node, first.node] : [first.node, node];
    return {
      eli5: `${keeps} keeps its slip about a pizza, but ${drops} does not.`,
      expert: `${keeps} keeps its span of trace ${formatId(trace)}, but ${drops} does not: the trace has a gap.`,
    };
  },
);
