/** Measures agreement between replicas, replication delay, lost writes, and message size. */
import {
  compareTags,
  defineChecks,
  jsonLength,
  metricValue,
  durationValue,
  valueColor,
  type ClientReply,
  type LWWWrite,
  type Micros,
  type NodeId,
  type World,
  type WrongAnswer,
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

const { defineMetric } = defineChecks<typeof logEvents, ClientReply>();

// ── Agreement ─────────────────────────────────────────────────────────────────────────────────────────────────

interface Agreement {
  /** The size of the largest group of replicas with equal values. */
  readonly alike: number;
  /** The updates that some replica hasn't applied, and when they were made. */
  readonly under: readonly (Pick<Update, "origin" | "number"> & { readonly at: Micros })[];
  /** How long recent updates took to reach every replica. */
  readonly took: readonly Micros[];
  /** When an update last finished reaching every replica. */
  readonly arrivedAt: Micros | null;
}

/** The number of recent updates to measure. */
const LATEST = 20;

function largestAgreeingGroup(world: World): number {
  const counts = new Map<string, number>();
  for (const node of replicasOf(world)) {
    const held = JSON.stringify(valuesHeld(node));
    counts.set(held, (counts.get(held) ?? 0) + 1);
  }
  return Math.max(...counts.values());
}

/** Measures how many replicas agree, and the median time for an update to reach all of them. */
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
      metricValue("alike", `of ${length} replicas agree`, alike, {
        kind: "current",
        tone: alike === length ? "good" : "plain",
      }),
      durationValue("everywhere", "to reach every replica", isStuck ? waited : (median ?? null), {
        kind: "latency",
        measuredAt: isStuck ? world.time : arrivedAt,
      }),
      durationValue("oldest-update", "age of the oldest unreplicated update", waited, {
        kind: "current",
      }),
    ];
  },
});

// ── Lost writes ───────────────────────────────────────────────────────────────────────────────────────────────

interface Assigned {
  readonly update: Update;
  readonly lost: boolean;
  /** The request that was acknowledged. It's missing until the replica replies, later in the same step. */
  readonly request?: { readonly client: NodeId; readonly op: number };
}

function saw(later: Update, earlier: Update): boolean {
  return (later.saw[earlier.origin] ?? 0) >= earlier.number;
}

/** Returns the loser of two concurrent assignments, or null if they aren't concurrent. */
function loserOf(a: Update, b: Update): Update | null {
  if (a === b || a.key !== b.key || saw(a, b) || saw(b, a)) return null;
  const stamp = (update: Update) => (update.operation as LWWWrite).stamp;
  return compareTags(stamp(a), stamp(b)) < 0 ? a : b;
}

interface Losses {
  readonly assigned: readonly Assigned[];
  readonly count: number;
  /** The latest lost assignments that their own replicas have overwritten, and the reads that then missed them. */
  readonly wrongAnswers: readonly WrongAnswer[];
}

const WRONG_ANSWERS_KEPT = 40;

function withWrongAnswer(state: Losses, answer: WrongAnswer): Losses {
  return { ...state, wrongAnswers: [...state.wrongAnswers, answer].slice(-WRONG_ANSWERS_KEPT) };
}

function isReported({ wrongAnswers }: Losses, { request }: Assigned): boolean {
  return wrongAnswers.some(({ client, op }) => client === request?.client && op === request.op);
}

/** Returns whether the replica that accepted an assignment has applied a concurrent one that beats it. */
function isOverwritten({ assigned }: Losses, { update }: Assigned, world: World): boolean {
  const seen = contextOrDisk(world.node(update.origin)).seen ?? {};
  return assigned.some(
    ({ update: other }) =>
      loserOf(update, other) === update && (seen[other.origin] ?? 0) >= other.number,
  );
}

/** Counts and lists the acknowledged assignments that lost to a concurrent one. */
export const lostWrites = defineMetric<Losses>({
  id: "lost-writes",
  start: () => ({ assigned: [], count: 0, wrongAnswers: [] }),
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
          ...state,
          assigned: all.map((assigned) =>
            isLost(assigned) ? { ...assigned, lost: true } : assigned,
          ),
          count: state.count + all.filter(isLost).length,
        };
      },
    },
    send: {
      ClientReply(state, { op }, { peer }) {
        const last = state.assigned.at(-1);
        if (!last || last.request) return state;
        const request = { client: peer, op };
        return { ...state, assigned: state.assigned.with(-1, { ...last, request }) };
      },
    },
    return(state, { node, data: { op, operation } }) {
      const own = state.assigned.find(
        ({ request }) => request?.client === node && request.op === op - 1,
      );
      if (operation.f !== "read" || !own || own.update.key !== operation.key) return state;
      const note = `${(own.update.operation as LWWWrite).value} is lost`;
      return isReported(state, own) ? withWrongAnswer(state, { client: node, op, note }) : state;
    },
  },
  step: (state, _, world) =>
    state.assigned.reduce(
      (next, one) =>
        one.lost && one.request && !isReported(next, one) && isOverwritten(next, one, world)
          ? withWrongAnswer(next, { ...one.request, note: "lost" })
          : next,
      state,
    ),
  read: ({ count, wrongAnswers }) => [
    metricValue("lost-writes", "writes lost", count, {
      tone: count > 0 ? "bad" : "plain",
      wrongAnswers,
    }),
  ],
  figure: ({ assigned }) => ({
    type: "table",
    title: "Latest acknowledged writes",
    rows: assigned.slice(-3).map(({ update, lost }) => {
      const { value, stamp } = update.operation as LWWWrite;
      return {
        label: `(${stamp.counter}, ${stamp.by})`,
        cells: [
          {
            text: value,
            ...(lost
              ? ({ tone: "traitor", state: "gone" } as const)
              : { epoch: valueColor(value) }),
          },
        ],
        ...(lost && { note: "lost" }),
      };
    }),
  }),
});

// ── Weight ────────────────────────────────────────────────────────────────────────────────────────────────────

interface Load {
  readonly updates: number;
  /** The characters of JSON sent between replicas. */
  readonly sent: number;
}

const NO_LOAD: Load = { updates: 0, sent: 0 };

/** Measures the traffic per update for each kind of replication. */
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
      return metricValue(way, `characters per update, ${way}`, perUpdate);
    }),
});
