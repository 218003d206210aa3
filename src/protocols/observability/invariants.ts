/** Checks what tracing guarantees about the spans of one order. Nothing guarantees that they reach the collector. */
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
import { invariantInfo, verdicts, type logEvents, type Opened } from "./text.ts";
import { FRONT } from "./shop.ts";

type Seen = Opened & { readonly node: NodeId; readonly id: EventId };

interface Orders {
  /** The first span of each recent order. */
  readonly firsts: ReadonlyMap<number, Seen>;
  readonly missed: string | null;
}

/** The number of recent orders that each check remembers. */
const ORDERS = 64;

/** Creates an invariant that compares each span with the first span of the same order. */
function compareSpans(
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

export const oneTrace = compareSpans(
  invariantInfo.oneTrace,
  (first, span) => span.trace !== first.trace && verdicts.split(first, span),
);

export const wholeTraces = compareSpans(invariantInfo.wholeTraces, (first, span) => {
  if (span.trace !== first.trace || span.sampled === first.sampled) return false;
  const [keeps, drops] = span.sampled ? [span, first] : [first, span];
  return verdicts.gap(keeps.node, drops.node, span.trace);
});
