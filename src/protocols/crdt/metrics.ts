/** What replicated objects come to, in numbers: how far replicas are apart, how long news takes, and what it weighs. */
import {
  compareTags,
  defineChecks,
  jsonLength,
  metricValue,
  durationValue,
  type LWWWrite,
  type Micros,
  type World,
} from "#sdk";
import type { Update } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { OP_BASED, SPREAD, STATE_BASED } from "./state.ts";
import {
  changedReplica,
  contextOrDisk,
  REPLICA,
  replicasOf,
  schemaOf,
  valuesHeld,
} from "./selectors.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

// ── Agreement ─────────────────────────────────────────────────────────────────────────────────────────────────

interface Agreement {
  /** How many replicas show the same as most others do. */
  readonly alike: number;
  /** Updates that not everybody has seen, and when they were made. */
  readonly under: readonly (Pick<Update, "origin" | "number"> & { readonly at: Micros })[];
  /** How long the last ones took until everybody had seen them. */
  readonly took: readonly Micros[];
  /** When an update last reached everybody. */
  readonly arrivedAt: Micros | null;
}

/** So many updates count. */
const LATEST = 20;

function largestAgreeingGroup(world: World): number {
  const counts = new Map<string, number>();
  for (const node of replicasOf(world)) {
    const held = JSON.stringify(valuesHeld(node));
    counts.set(held, (counts.get(held) ?? 0) + 1);
  }
  return Math.max(...counts.values());
}

/** How many replicas show the same, and how long an update takes until everybody has it (the median of the last ones). */
export const agreement = defineMetric<Agreement>({
  id: "agreement",
  start: (world) => ({ alike: largestAgreeingGroup(world), under: [], took: [], arrivedAt: null }),
  on: {
    log: {
      updated: (state, { origin, number }, { time: at }) => ({
        ...state,
        under: [...state.under, { origin, number, at }],
      }),
    },
  },
  step(state, step, world) {
    if (changedReplica(step) === null) return state;
    const alike = largestAgreeingGroup(world);
    const seen = replicasOf(world).map((node) => contextOrDisk(node).seen ?? {});
    const under = state.under.filter(({ origin, number }) =>
      seen.some((vector) => (vector[origin] ?? 0) < number),
    );
    if (under.length === state.under.length)
      return alike === state.alike ? state : { ...state, alike };
    const arrived = state.under.filter((update) => !under.includes(update));
    const took = [...state.took, ...arrived.map(({ at }) => world.time - at)].slice(-LATEST);
    return { alike, under, took, arrivedAt: world.time };
  },
  read({ alike, under, took, arrivedAt }, world) {
    const { length } = replicasOf(world);
    const median = took.toSorted((a, b) => a - b)[took.length >> 1];
    // An update that is stuck isn't in the median, so its age takes over. Otherwise, a partition would go unnoticed.
    const waited = world.time - (under[0]?.at ?? world.time);
    const isStuck = median !== undefined && waited > 2 * median;
    return [
      metricValue("alike", `of ${length} replicas alike`, alike, {
        kind: "current",
        tone: alike === length ? "good" : "plain",
      }),
      durationValue("everywhere", "until all have it", isStuck ? waited : (median ?? null), {
        kind: "latency",
        measuredAt: isStuck ? world.time : arrivedAt,
      }),
    ];
  },
});

// ── Lost writes ───────────────────────────────────────────────────────────────────────────────────────────────

interface Assigned {
  readonly update: Update;
  readonly lost: boolean;
}

function saw(later: Update, earlier: Update): boolean {
  return (later.saw[earlier.origin] ?? 0) >= earlier.number;
}

/** Of two assignments that did not know of each other, the one that is dropped. */
function loserOf(a: Update, b: Update): Update | null {
  if (a === b || a.key !== b.key || saw(a, b) || saw(b, a)) return null;
  const stamp = (update: Update) => (update.operation as LWWWrite).stamp;
  return compareTags(stamp(a), stamp(b)) < 0 ? a : b;
}

interface Losses {
  readonly assigned: readonly Assigned[];
  readonly count: number;
}

/** Assignments to registers that were answered “done” and that a concurrent one has displaced. */
export const lostWrites = defineMetric<Losses>({
  id: "lost-writes",
  start: () => ({ assigned: [], count: 0 }),
  on: {
    log: {
      updated(state, update, { node }, world) {
        if (schemaOf(world.node(node))[update.key] !== "lww-register") return state;
        // An assignment that every replica has seen can't be concurrent with this one or any later one.
        const seen = replicasOf(world).map((replica) => contextOrDisk(replica).seen ?? {});
        const open = state.assigned.filter(
          ({ update: other }) =>
            !saw(update, other) ||
            seen.some((vector) => (vector[other.origin] ?? 0) < other.number),
        );
        const losers = new Set(open.map((other) => loserOf(other.update, update)));
        const all = [...open, { update, lost: false }];
        const isLost = (assignment: Assigned) => !assignment.lost && losers.has(assignment.update);
        return {
          assigned: all.map((assigned) =>
            isLost(assigned) ? { ...assigned, lost: true } : assigned,
          ),
          count: state.count + all.filter(isLost).length,
        };
      },
    },
  },
  read: ({ count }) => [
    metricValue("lost-writes", "writes lost", count, { tone: count > 0 ? "bad" : "plain" }),
  ],
});

// ── Weight ────────────────────────────────────────────────────────────────────────────────────────────────────

interface Load {
  readonly updates: number;
  /** Characters of JSON between replicas. */
  readonly sent: number;
}

const NO_LOAD: Load = { updates: 0, sent: 0 };

/** What replicas send to each other for each update, in either way of spreading. */
export const load = defineMetric<Readonly<Record<string, Load>>>({
  id: "load",
  start: () => ({}),
  step(state, { node, events }, { settings }) {
    if (node?.spec.kind !== REPLICA) return state;
    let [updates, sent] = [0, 0];
    for (const event of events) {
      if (event.type === "log" && event.data.name === "updated") updates++;
      if (event.type === "send" && event.data.message.type !== "ClientReply")
        sent += jsonLength(event.data.message);
    }
    if (updates === 0 && sent === 0) return state;
    const way = settings.parameters[SPREAD] ?? STATE_BASED;
    const before = state[way] ?? NO_LOAD;
    return { ...state, [way]: { updates: before.updates + updates, sent: before.sent + sent } };
  },
  read: (state) =>
    [OP_BASED, STATE_BASED].map((way) => {
      const { updates, sent } = state[way] ?? NO_LOAD;
      const perUpdate = updates === 0 ? null : Math.round(sent / updates);
      return metricValue(way, `characters an update, ${way}`, perUpdate);
    }),
});
