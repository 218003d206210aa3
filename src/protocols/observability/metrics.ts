/** What only an onlooker knows: how much of each order was sampled, and whether the learner has named the right service. */
import {
  defineChecks,
  plural,
  withBoundedEntry,
  ruleOn,
  type Annotation,
  type ObservedEvent,
  type NodeId,
  type Micros,
} from "#sdk";
import { verdictOn, type logEvents, type Opened } from "./text.ts";
import { SERVICES, type Fault } from "./shop.ts";
import { PROPAGATE, rateIn, WHOLE } from "./telemetry.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

/** Of the orders that have reached all services since sampling was last changed. */
interface Sampled extends Readonly<Record<"orders" | "some" | "whole", number>> {
  /** The first span of each service, for the last orders. */
  readonly open: ReadonlyMap<number, Readonly<Record<NodeId, Opened>>>;
  /** When the last order was counted. */
  readonly countedAt: Micros | null;
}
const NONE: Sampled = { open: new Map(), orders: 0, some: 0, whole: 0, countedAt: null };

function opened(counts: Sampled, span: Opened, { node, time }: ObservedEvent<"log">): Sampled {
  const before = counts.open.get(span.order) ?? {};
  if (node in before) return counts;
  const open = withBoundedEntry(counts.open, span.order, { ...before, [node]: span }, 6);
  const spans = [...Object.values(before), span];
  if (spans.length < SERVICES.length) return { ...counts, open };
  return {
    open,
    countedAt: time,
    orders: counts.orders + 1,
    some: counts.some + Number(spans.some(({ sampled }) => sampled)),
    whole:
      counts.whole + Number(spans.every(({ sampled, trace }) => sampled && trace === span.trace)),
  };
}

/** To two digits, and without an exponent however small it is. */
function percent(share: number): string {
  const digits = Number((100 * share).toPrecision(2)).toFixed(10);
  return `${digits.replace(/\.?0+$/, "")} %`;
}

export const sampling = defineMetric<Sampled>({
  id: "sampling",
  start: () => NONE,
  on: {
    log: { "began-trace": opened, "joined-trace": opened },
    intervention: (counts, { data: { what } }) =>
      what.type === "rule" || (what.type === "set" && what.parameter === "sampling")
        ? { ...NONE }
        : counts,
  },
  measuredAt: ({ countedAt }) => countedAt,
  read: () => [],
  figure({ orders, some, whole }, { settings }) {
    const [rate, joined] = [rateIn(settings), ruleOn(settings, PROPAGATE)];
    const coins = joined && ruleOn(settings, WHOLE) ? 1 : SERVICES.length;
    const row = (label: string, count: number, computed: number) => ({
      label,
      cells: [
        { text: `${count} = ${percent(count / (orders || 1))}`, tone: "follower" as const },
        { text: percent(computed) },
      ],
    });
    return {
      type: "table",
      title: `What was sampled of ${plural(orders, "{n} order", "{n} orders")}`,
      columns: ["measured", "computed"],
      rows: [
        row("any span", some, 1 - (1 - rate) ** coins),
        row("all five", whole, joined ? rate ** coins : 0),
      ],
    };
  },
});

/** Answers when a service is named as the culprit. Until then it shows nothing. */
export const verdict = (fault: Fault | null) =>
  defineMetric<Annotation | null>({
    id: "verdict",
    current: true,
    start: () => null,
    on: {
      intervention(last, { id: cause, data: { what } }) {
        if (what.type !== "set" || what.parameter !== "culprit") return last;
        const node = what.value;
        return SERVICES.includes(node) ? { node, cause, ...verdictOn(node, fault) } : null;
      },
    },
    read: () => [],
    annotate: (last) => last,
    figure: (last) => last && { type: "table", title: "Your answer", rows: [], below: last.expert },
  });
