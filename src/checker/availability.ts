/**
 * Metrics for what clients experience: availability on each side of a partition, and latency under each setting.
 * Latency shows what consistency costs when nothing is broken (the "else" of PACELC, Abadi 2012).
 */
import type { NodeId } from "../sim/behavior.ts";
import type { Metric, MetricValue } from "../sim/monitor.ts";
import type { Network } from "../sim/network.ts";
import { MILLISECOND, SECOND, type Micros } from "../sim/time.ts";
import type { World } from "../sim/world.ts";
import { returnIn, type Return } from "./online/history.ts";

// ── Availability ──────────────────────────────────────────────────────────────────────────────────────────────

/** Availability counts only operations that ended within this much time, and at most `MAX_COUNT` per client. */
const WINDOW: Micros = 6 * SECOND;
const MAX_COUNT = 8;

interface Outcome {
  readonly at: Micros;
  readonly ok: boolean;
}

interface Service {
  readonly outcomes: ReadonlyMap<NodeId, readonly Outcome[]>;
  /**
   * The groups of nodes that can reach each other. They are part of the state so that a network change produces a new
   * state object, which makes the page update.
   */
  readonly sides: Sides;
}

/** Each node's horizontal position, from 0 to 1. Used to list the sides of a partition from left to right. */
type Positions = Readonly<Record<NodeId, { readonly x: number }>>;

/**
 * Creates a metric for the percentage of recent operations that succeeded. It reports one value per side of a
 * partition, or a single value if the network is connected.
 */
export function availability(clientKind: string, layout: Positions): Metric<Service> {
  return {
    id: "availability",
    start: (world) => ({ outcomes: new Map(), sides: sidesOf(world.network, world) }),
    observe(state, step, world) {
      const sides = sidesOf(world.network, world);
      let next = sides === state.sides ? state : { ...state, sides };
      for (const event of step.events) {
        if (event.type !== "return" || event.node === null) continue;
        const before = next.outcomes.get(event.node) ?? [];
        const outcome = { at: event.time, ok: event.data.outcome === "ok" };
        const outcomes = new Map(next.outcomes).set(
          event.node,
          [...before, outcome].slice(-MAX_COUNT),
        );
        next = { ...next, outcomes };
      }
      return next;
    },
    read(state, world) {
      const sides = state.sides
        .filter((side) => side.some((id) => world.node(id).spec.kind === clientKind))
        .toSorted((a, b) => middle(a, layout) - middle(b, layout));
      return sides.map((side, i): MetricValue => {
        const recent = side
          .flatMap((id) => state.outcomes.get(id) ?? [])
          .filter((outcome) => world.time - outcome.at <= WINDOW);
        // A request that has been open for a whole window counts as failed, or a blocked client would go unnoticed.
        const stuck = side
          .flatMap((id) => world.node(id).calls)
          .filter(({ began }) => world.time - began > WINDOW);
        const total = recent.length + stuck.length;
        const share = recent.filter((outcome) => outcome.ok).length / total;
        const value = total === 0 ? null : Math.round(100 * share);
        return {
          id: sides.length === 1 ? "available" : `available-${i + 1}`,
          label: answeredOn(i, sides, clientKind, world),
          value,
          unit: "%",
          kind: "availability",
          tone: value === null ? "plain" : value >= 90 ? "good" : value < 50 ? "bad" : "plain",
          ...(sides.length === 1 ? {} : { nodes: side }),
        };
      });
    },
  };
}

function answeredOn(
  i: number,
  sides: readonly (readonly NodeId[])[],
  clientKind: string,
  world: World,
): string {
  if (sides.length === 1) return "answered";
  if (sides.length === 2) return i === 0 ? "answered, left side" : "answered, right side";
  const clients = sides[i]!.filter((id) => world.node(id).spec.kind === clientKind);
  return `answered, ${clients.join(" ")}`;
}

function middle(side: readonly NodeId[], layout: Positions): number {
  return side.reduce((sum, id) => sum + (layout[id]?.x ?? 0.5), 0) / side.length;
}

type Sides = readonly (readonly NodeId[])[];

/**
 * Caches the groups of connected nodes (the sides of a partition) for each network. Networks are immutable, so entries
 * never go stale.
 */
const known = new WeakMap<Network, Sides>();

/** Returns the groups of nodes that are connected by two-way links, directly or through other nodes. */
function sidesOf(network: Network, world: World): Sides {
  let sides = known.get(network);
  if (sides === undefined) {
    const group = world.nodes.map((_, i) => i);
    const root = (i: number): number => (group[i] === i ? i : root(group[i]!));
    for (const [from, to] of network.directions()) {
      if (from > to || network.link(from, to)?.cut || (network.link(to, from)?.cut ?? true))
        continue;
      group[root(to)] = root(from);
    }
    const members = new Map<number, NodeId[]>();
    world.nodes.forEach((node, i) => {
      const at = root(i);
      members.set(at, [...(members.get(at) ?? []), node.spec.id]);
    });
    known.set(network, (sides = [...members.values()]));
  }
  return sides;
}

// ── Latency ───────────────────────────────────────────────────────────────────────────────────────────────────

/** The number of recent operations that a median latency is computed from. */
const SAMPLE = 5;

interface Latencies {
  /** The durations of the most recent operations in each latency series, keyed by series ID. */
  readonly series: ReadonlyMap<
    string,
    { readonly durations: readonly Micros[]; readonly at: Micros }
  >;
}

export interface LatencySeries {
  readonly id: string;
  readonly label: string;
  /** Returns true if an operation belongs to this series. */
  counts(op: Return): boolean;
}

/**
 * Creates a metric for the median latency of recent operations, in ms. It reports one value per series,
 * which is null if the series has no operations yet. A failed operation counts only if it took longer than the median,
 * so timeouts raise the value and quick rejections can't lower it.
 */
export function latencies(id: string, series: readonly LatencySeries[]): Metric<Latencies> {
  return {
    id,
    start: () => ({ series: new Map() }),
    observe(state, step) {
      let next = state;
      for (const event of step.events) {
        if (event.type !== "return") continue;
        const op = returnIn(event)!;
        for (const entry of series) {
          if (!entry.counts(op)) continue;
          const before = next.series.get(entry.id)?.durations ?? [];
          const took = op.ended - op.began;
          if (op.outcome !== "ok" && took <= (median(before) ?? Infinity) * MILLISECOND) continue;
          const durations = [...before, took].slice(-SAMPLE);
          next = { series: new Map(next.series).set(entry.id, { durations, at: event.time }) };
        }
      }
      return next;
    },
    read: (state) =>
      series.map((entry) => ({
        id: `${id}-${entry.id}`,
        label: entry.label,
        value: median(state.series.get(entry.id)?.durations ?? []),
        unit: "ms",
        kind: "latency",
        measuredAt: state.series.get(entry.id)?.at ?? null,
        tone: "plain",
      })),
  };
}

/** Returns the median in whole milliseconds, or null for an empty list. */
function median(durations: readonly Micros[]): number | null {
  if (durations.length === 0) return null;
  const sorted = durations.toSorted((a, b) => a - b);
  return Math.round(sorted[Math.floor(sorted.length / 2)]! / MILLISECOND);
}
