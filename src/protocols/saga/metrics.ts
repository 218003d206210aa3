/** Shows the steps of the latest trips in the paper's notation, and compares the failure counts with the formula. */
import {
  defineChecks,
  metricValue,
  nodeSelectors,
  plural,
  anyFault,
  formulaNote,
  MILLISECOND,
  numberOf,
  power,
  type ObservedEvent,
  type TableCell,
  type World,
  type Micros,
  type NodeId,
  type StepView,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { isOver } from "./invariants.ts";
import { ORCHESTRATOR, SERVICE } from "./messages.ts";
import type { Orchestrator } from "./orchestrator.ts";
import type { ServiceConfig } from "./service.ts";

const { defineMetric } = defineChecks<typeof logEvents>();
const orchestrators = nodeSelectors<Orchestrator>(ORCHESTRATOR);
const services = nodeSelectors(SERVICE);

interface TripData {
  readonly trip: string;
}

// ── The latest trips ──────────────────────────────────────────────────────────────────────────────────────────

interface Row {
  readonly label: string;
  readonly cells: readonly TableCell[];
  readonly note?: string;
}
type Rows = readonly Row[];

const SHOWN = 4;

const amend = (rows: Rows, { trip }: TripData, change: (row: Row) => Partial<Row>): Rows =>
  rows.map((row) => (row.label === trip ? { ...row, ...change(row) } : row));

const stepOf = ({ node }: ObservedEvent<"log">, world: World): number =>
  (world.node(node).spec.config as ServiceConfig).step;

const adds =
  (letter: "T" | "C", style: Omit<TableCell, "text">) =>
  (rows: Rows, data: TripData, event: ObservedEvent<"log">, world: World): Rows =>
    amend(rows, data, ({ cells }) => ({
      cells: [...cells, { text: `${letter}${stepOf(event, world)}`, ...style }],
    }));

/** A compensation that finds nothing booked is shown dashed, unless it only repeats one that is shown already. */
function addsEmpty(rows: Rows, data: TripData, event: ObservedEvent<"log">, world: World): Rows {
  const text = `C${stepOf(event, world)}`;
  const row = rows.find(({ label }) => label === data.trip);
  if (row?.cells.some((cell) => cell.text === text)) return rows;
  return adds("C", { state: "open" })(rows, data, event, world);
}

/** Ends a failed trip's row. A step that is still booked turns red. */
function failedRow({ cells }: Row): Partial<Row> {
  const isLeft = ({ text, tone }: TableCell) =>
    tone === "follower" && !cells.some((other) => other.text === text.replace("T", "C"));
  if (cells.some(isLeft))
    return {
      cells: cells.map((one) => (isLeft(one) ? { ...one, tone: "traitor" } : one)),
      note: "still booked",
    };
  return { note: cells.some(({ tone }) => tone === "candidate") ? "all undone" : "failed" };
}

export const sequence = defineMetric<Rows>({
  id: "sequence",
  start: () => [],
  on: {
    log: {
      begun: (rows, { trip }) => [...rows.slice(1 - SHOWN), { label: trip, cells: [] }],
      booked: adds("T", { tone: "follower" }),
      refused: adds("T", { state: "gone" }),
      cancelled: adds("C", { tone: "candidate" }),
      "nothing-to-cancel": addsEmpty,
      completed: (rows, data) => amend(rows, data, () => ({ note: "completed" })),
      failed: (rows, data) => amend(rows, data, failedRow),
    },
  },
  read: () => [],
  figure: (rows) =>
    rows.length === 0 ? null : { type: "table", title: "Steps (T) and compensations (C)", rows },
});

// ── Bookings left behind ──────────────────────────────────────────────────────────────────────────────────────

interface Stranded {
  /** The trip of each booking whose saga is still in progress. */
  readonly open: readonly string[];
  readonly count: number;
}

/** Counts the bookings that remain from trips that failed or were forgotten. */
export const stranded = defineMetric<Stranded>({
  id: "stranded",
  start: () => ({ open: [], count: 0 }),
  on: {
    log: {
      booked: ({ open, count }, { trip }) => ({ open: [...open, trip], count }),
      cancelled: ({ open, count }, { trip }) =>
        open.includes(trip)
          ? { open: open.toSpliced(open.indexOf(trip), 1), count }
          : { open, count: Math.max(0, count - 1) },
      completed: ({ open, count }, { trip }) => ({
        open: open.filter((one) => one !== trip),
        count,
      }),
    },
  },
  step(state, _, world) {
    const open = state.open.filter((trip) => !isOver(trip, world));
    const left = state.open.length - open.length;
    return left === 0 ? state : { open, count: state.count + left };
  },
  read: ({ count }) => [
    metricValue("stranded", "bookings left behind", count, {
      kind: "current",
      tone: count > 0 ? "bad" : "plain",
    }),
  ],
});

// ── All trips, counted ────────────────────────────────────────────────────────────────────────────────────────

/** The trips since the failure rate was last set. A trip counts when its saga ends or its client times out. */
export interface Tally {
  readonly trips: number;
  /** Trips whose saga failed, or whose client timed out first. */
  readonly failed: number;
  /** Sagas that have ended, and those of them that canceled a booking. */
  readonly ended: number;
  readonly compensated: number;
  /** The number of canceled bookings. */
  readonly steps: number;
  /** The trips in progress that have canceled a booking. */
  readonly canceling: readonly string[];
  /** The number of each client's latest request that was counted. */
  readonly counted: Readonly<Record<NodeId, number>>;
  /** When a trip was last counted, and when a saga last ended. */
  readonly countedAt: Micros | null;
  readonly endedAt: Micros | null;
  /** The first assumption of the formula that failed during the count, or null. */
  readonly fault: string | null;
}

const NONE = {
  trips: 0,
  failed: 0,
  ended: 0,
  compensated: 0,
  steps: 0,
  countedAt: null,
  endedAt: null,
  fault: null,
};

function withTrip(count: Tally, client: NodeId, op: number, failed: boolean, time: Micros): Tally {
  if (op <= (count.counted[client] ?? 0)) return count;
  return {
    ...count,
    trips: count.trips + 1,
    failed: count.failed + Number(failed),
    counted: { ...count.counted, [client]: op },
    countedAt: time,
  };
}

function afterSaga(
  count: Tally,
  { trip }: TripData,
  { node, time }: ObservedEvent<"log">,
  world: World,
): Tally {
  const { client, op, phase } = orchestrators.getContext(world.node(node))!.saga!;
  return {
    ...withTrip(count, client, op, phase === "failed", time),
    ended: count.ended + 1,
    compensated: count.compensated + Number(count.canceling.includes(trip)),
    canceling: count.canceling.filter((id) => id !== trip),
    endedAt: time,
  };
}

/** The formula assumes that a step fails only by chance. With slower links, timeouts begin to fail trips too. */
function formulaFault({ events }: StepView, world: World): string | null {
  const { parameters, rules } = world.settings;
  if (parameters["sold-out"] !== "nobody")
    return `the ${parameters["sold-out"]} service is sold out`;
  if (parameters["seats"] !== "plenty") return "the flight can fill up";
  const off = Object.keys(rules).find((rule) => !rules[rule]);
  if (off !== undefined) return `the rule “${off}” is off`;
  const fault = anyFault(world, { maxDelay: 180 * MILLISECOND });
  return fault ?? (events.some(({ type }) => type === "drop") ? "a message is lost" : null);
}

/**
 * Returns the fractions of trips that fail and that need compensation, if each of n steps succeeds with probability
 * p.
 */
export function outcomeProbabilities(p: number, n: number) {
  return { failed: 1 - power(p, n), compensated: p - power(p, n) };
}

const percent = (fraction: number): number => Math.round(1_000 * fraction) / 10;
const cell = (fraction: number): TableCell => ({ text: `${percent(fraction).toFixed(1)}%` });

export const tally = defineMetric<Tally>({
  id: "tally",
  start: () => ({ ...NONE, canceling: [], counted: {} }),
  on: {
    intervention: (count, { data: { what } }) =>
      what.type === "set" && what.parameter === "failures" ? { ...count, ...NONE } : count,
    return: (count, { node, time, data }) =>
      data.outcome === "unknown" ? withTrip(count, node, data.op, true, time) : count,
    log: {
      cancelled: (count, { trip }) => ({
        ...count,
        steps: count.steps + 1,
        canceling: [...count.canceling, trip],
      }),
      completed: afterSaga,
      failed: afterSaga,
    },
  },
  step(count, step, world) {
    const fault = count.fault ?? formulaFault(step, world);
    return fault === count.fault ? count : { ...count, fault };
  },
  measuredAt: ({ countedAt }) => countedAt,
  read({ trips, failed, ended, compensated, endedAt }) {
    const fraction = (part: number, all: number) => (all === 0 ? null : percent(part / all));
    return [
      metricValue("trips", "trips", trips),
      metricValue("failed", "failed", fraction(failed, trips), { unit: "%" }),
      metricValue("compensated", "compensated", fraction(compensated, ended), {
        unit: "%",
        measuredAt: endedAt,
      }),
    ];
  },
  figure({ trips, failed, ended, compensated, fault }, world) {
    if (trips === 0) return null;
    const p = 1 - numberOf(world.settings.parameters["failures"]) / 100;
    const n = services.all(world).length;
    const probabilities = outcomeProbabilities(p, n);
    const cells = [failed / trips, compensated / ended].map((fraction): TableCell | null =>
      Number.isNaN(fraction) ? null : { ...cell(fraction), tone: "leader" },
    );
    const table = {
      type: "table",
      title: plural(trips, "{n} trip", "{n} trips"),
      columns: ["failed", "compensated"],
      rows: [{ label: "counted", cells }],
    } as const;
    if (fault !== null)
      return { ...table, note: formulaNote(`the count includes a period in which ${fault}`) };
    return {
      ...table,
      rows: [
        ...table.rows,
        { label: "computed", cells: [cell(probabilities.failed), cell(probabilities.compensated)] },
      ],
      below: `Computed for ${n} steps at ${percent(p)}% each, with no other faults.`,
    };
  },
});
