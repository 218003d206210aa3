/** Collects the facts for the pictures away from the shop: the bedroom, the case board, and the darkroom. */
import {
  contextOf,
  defineChecks,
  nodeSelectors,
  SECOND,
  type Illustration,
  type NodeId,
  type World,
} from "#sdk";
import { finishedTraces } from "./close-ups.ts";
import { total, type Collector } from "./collector.ts";
import { panel } from "./dashboard.ts";
import {
  services,
  tagOf,
  tallyOf,
  toMs,
  tracksOf,
  type Outcome,
  type Shop,
  type Tag,
  type Tally,
  type Track,
} from "./evidence.ts";
import type { Service } from "./service.ts";
import { FRONT, SERVICES } from "./shop.ts";
import { isBad, rateIn, SLO, type LogLine, type Span } from "./telemetry.ts";
import { logTexts } from "./text.ts";

/** How long each recent order took, in milliseconds. */
export interface Durations {
  readonly orders: readonly { ms: number; outcome: Outcome }[];
  readonly mean: number;
  readonly limit: number;
}

export interface Bedroom extends Tally {
  /** The fraction of good orders in the 10 seconds before each of Web's reports. */
  readonly history: readonly { second: number; good: number }[];
  readonly durations: Durations | null;
  readonly services: readonly NodeId[];
  readonly rolledBack: NodeId | null;
  /** When the latest rollback happened, in seconds. */
  readonly rolledBackAt: number | null;
}

/** One order's trace, with the log lines that carry its ID. */
export interface Order extends Tag {
  /** When it started, in seconds since the first order did. */
  readonly second: number;
  readonly outcome: Outcome;
  readonly tracks: readonly Track[];
  readonly lines: readonly {
    /** The writer's timestamp, in seconds since the first order started. */
    second: number;
    level: LogLine["level"];
    service: NodeId;
    text: string;
    isCause: boolean;
  }[];
}

export interface CaseBoard {
  readonly services: Shop["services"];
  readonly orders: readonly Order[];
  readonly lineCount: number;
  /** Whether the board starts with the whole trail pinned up. */
  readonly isRevealed: boolean;
}

export interface Darkroom {
  readonly rate: number;
  /** How many spans each service has started, and how many of them the collector has. */
  readonly services: readonly (Shop["services"][number] & { made: number; kept: number })[];
  /** The latest traces, each with the services that have a span in it. */
  readonly traces: readonly { id: number; spans: readonly NodeId[] }[];
}

const [MAX_ORDERS, MAX_PHOTOS] = [24, 9];

const isRoot = ({ service }: Span) => service === FRONT;
const outcomeOf = (span: Span): Outcome => (span.failed ? "failed" : isBad(span) ? "slow" : "good");

/** Returns the recent orders' durations. It needs every order's trace. */
function durationsOf(ops: Collector): Durations {
  const calls = total(ops, FRONT, "calls");
  const spans = calls === 0 ? [] : ops.traces.flat().filter(isRoot);
  return {
    orders: spans
      .slice(-Math.min(calls, MAX_ORDERS))
      .map((span) => ({ ms: toMs(span.duration), outcome: outcomeOf(span) })),
    mean: toMs(total(ops, FRONT, "time") / (calls || 1)),
    limit: toMs(SLO.within),
  };
}

function historyOf(ops: Collector): Bedroom["history"] {
  const samples = ops.counters[FRONT] ?? [];
  return samples.map(({ at }, i) => {
    const { orders, bad } = tallyOf({
      ...ops,
      time: at,
      counters: { [FRONT]: samples.slice(0, i + 1) },
    });
    return { second: at / SECOND, good: 1 - bad / orders };
  });
}

const collectors = nodeSelectors<Collector>("collector");

const bedroom = (id: string, title: string, hasDurations: boolean) =>
  defineChecks().defineMetric<Pick<Bedroom, "rolledBackAt">>({
    id,
    current: true,
    start: () => ({ rolledBackAt: null }),
    on: {
      intervention: (state, { time, data: { what } }) =>
        what.type === "set" && what.parameter === "culprit"
          ? { rolledBackAt: SERVICES.includes(what.value) ? time / SECOND : null }
          : state,
    },
    // A figure is redrawn only when its metric's state changes, and any step can change the screen.
    step: (state) => ({ ...state }),
    read: () => [],
    figure({ rolledBackAt }, world): Illustration<Bedroom> | null {
      const ops = collectors.getContext(collectors.one(world));
      if (!ops) return null;
      return {
        type: "illustration",
        name: "observability/bedroom",
        title,
        facts: {
          ...tallyOf(ops),
          history: historyOf(ops),
          durations: hasDurations ? durationsOf(ops) : null,
          services: SERVICES,
          rolledBack: SERVICES.find((one) => one === world.settings.parameters["culprit"]) ?? null,
          rolledBackAt,
        },
      };
    },
  });

function ordersOf({ traces, lines }: Collector): Order[] {
  const first = Math.min(
    ...traces
      .flat()
      .filter(isRoot)
      .map(({ start }) => start),
  );
  return traces.flatMap((trace) =>
    trace.filter(isRoot).map((root) => ({
      ...tagOf(root.trace),
      second: (root.start - first) / SECOND,
      outcome: outcomeOf(root),
      tracks: tracksOf(trace),
      lines: lines
        .filter((line) => line.trace === root.trace)
        .toSorted((a, b) => a.at - b.at)
        .map(({ at, level, node, text }) => ({
          second: (at - first) / SECOND,
          level,
          service: node,
          text,
          isCause: text === logTexts.bug,
        })),
    })),
  );
}

const caseBoard = (id: string, isRevealed: boolean) =>
  panel(id, (ops): Illustration<CaseBoard> => ({
    type: "illustration",
    name: "observability/case",
    title: "Three clues, one case",
    facts: { services, orders: ordersOf(ops), lineCount: ops.lines.length, isRevealed },
  }));

const darkroomOf = (ops: Collector, world: World): Darkroom => ({
  rate: rateIn(world.settings),
  services: services.map((one) => ({
    ...one,
    made: contextOf<Service>(world.node(one.id))?.received ?? 0,
    kept: ops.traces.flat().filter(({ service }) => service === one.id).length,
  })),
  traces: finishedTraces(ops, world, MAX_PHOTOS).map((trace) => ({
    id: trace[0]!.trace,
    spans: trace.map(({ service }) => service),
  })),
});

export const rooms = [
  bedroom("sli", "On call at 3 a.m.", false),
  bedroom("order-times", "Orders, from fastest to slowest", true),
  caseBoard("open-case", false),
  caseBoard("closed-case", true),
  panel("photos", (ops, world): Illustration<Darkroom> => ({
    type: "illustration",
    name: "observability/darkroom",
    title: "The latest traces, as photos",
    facts: darkroomOf(ops, world),
  })),
];
