/** The latest trips step by step, as the paper writes them, and all trips counted beside the formula. */
import {
  defineChecks,
  metricValue,
  nodeSelectors,
  plural,
  type ObservedEvent,
  type TableCell,
  type World,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { SERVICE } from "./messages.ts";
import type { ServiceConfig } from "./service.ts";

const { defineMetric } = defineChecks<typeof logEvents>();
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
      failed: (rows, data) => amend(rows, data, () => ({ note: "failed" })),
    },
  },
  read: () => [],
  figure: (rows) =>
    rows.length === 0 ? null : { type: "table", title: "Steps (T) and compensations (C)", rows },
});

// ── All trips, counted ────────────────────────────────────────────────────────────────────────────────────────

/** Trips that have ended since the knob `failures` was last turned. */
export interface Tally {
  readonly trips: number;
  readonly failed: number;
  /** Failed trips of which something was cancelled. */
  readonly compensated: number;
  /** Bookings that were cancelled. */
  readonly steps: number;
  /** The trips under way that have cancelled something. */
  readonly cancelling: readonly string[];
}

const NONE = { trips: 0, failed: 0, compensated: 0, steps: 0 };

/** The shares of trips that fail, and that fail after their first step, if each of n steps succeeds with probability p. */
export function outcomeProbabilities(p: number, n: number) {
  return { failed: 1 - p ** n, compensated: p - p ** n };
}

const percent = (share: number): number => Math.round(1_000 * share) / 10;
const cell = (share: number): TableCell => ({ text: `${percent(share).toFixed(1)} %` });

export const tally = defineMetric<Tally>({
  id: "tally",
  start: () => ({ ...NONE, cancelling: [] }),
  on: {
    intervention: (count, { data: { what } }) =>
      what.type === "set" && what.parameter === "failures" ? { ...count, ...NONE } : count,
    log: {
      cancelled: (count, { trip }) => ({
        ...count,
        steps: count.steps + 1,
        cancelling: [...count.cancelling, trip],
      }),
      completed: (count) => ({ ...count, trips: count.trips + 1 }),
      failed: (count, { trip }) => ({
        ...count,
        trips: count.trips + 1,
        failed: count.failed + 1,
        compensated: count.compensated + Number(count.cancelling.includes(trip)),
        cancelling: count.cancelling.filter((id) => id !== trip),
      }),
    },
  },
  read({ trips, failed, compensated }) {
    const share = (part: number) => (trips === 0 ? null : percent(part / trips));
    return [
      metricValue("trips", "trips", trips),
      metricValue("failed", "failed", share(failed), { unit: "%" }),
      metricValue("compensated", "compensated", share(compensated), { unit: "%" }),
    ];
  },
  figure({ trips, failed, compensated }, world) {
    if (trips === 0) return null;
    const p = 1 - Number(world.settings.parameters["failures"]) / 100;
    const n = services.all(world).length;
    const probabilities = outcomeProbabilities(p, n);
    const counted = [failed, compensated].map((part) => cell(part / trips));
    return {
      type: "table",
      title: plural(trips, "{n} trip", "{n} trips"),
      columns: ["failed", "compensated"],
      rows: [
        { label: "counted", cells: counted.map((cell) => ({ ...cell, tone: "leader" })) },
        { label: "computed", cells: [cell(probabilities.failed), cell(probabilities.compensated)] },
      ],
      below: `Computed for ${n} steps at ${percent(p)} % each, and no other fault.`,
    };
  },
});
