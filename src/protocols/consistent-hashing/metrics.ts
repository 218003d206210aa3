/** Measures how many keys a change moves and how evenly keys are spread, next to the published formulas. */
import {
  axis,
  boundedCapacity,
  defineChecks,
  expectedSpread,
  fingerprint,
  measuredSeries,
  metricValue,
  publishedSeries,
  measuredSpread,
  virtualNodes,
  anyFault,
  computedValue,
  formulaNote,
  wipeFault,
  type NodeId,
  type Plot,
  type Series,
  type World,
} from "#sdk";
import { changedMember, guaranteesMonotonicity } from "./invariants.ts";
import type { Change, HashingMessage, NewView, Transfer } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { NODE } from "./state.ts";
import {
  expectedMoves,
  movedBetween,
  PLACEMENT_NAMES,
  PLACEMENTS,
  type Placement,
} from "./placement.ts";
import { changeIn, keysIn, nodesIn, storeOf, unsettledIn } from "./selectors.ts";

const { defineMetric } = defineChecks<typeof logEvents, HashingMessage>();

const percent = (part: number, whole: number): number => (100 * part) / whole;

/** Rounds to one decimal place for a plot. */
const rounded = (value: number): number => Math.round(10 * value) / 10;

// Moved keys

/** The keys that one change has moved so far. */
interface Moved {
  readonly change: Change;
  readonly keys: ReadonlySet<string>;
}

interface Moves {
  readonly last: Moved | null;
  /** The number of moves in all changes so far. */
  readonly total: number;
  /** The last join or leave under each placement. */
  readonly turns: Partial<Readonly<Record<Placement, Moved>>>;
}

/** Returns the number of members, including the one that joins or leaves, or null if none does. */
function largerOf(change: Change): number | null {
  const delta = changedMember(change);
  if (delta === null || (delta.joined ?? delta.left) === null) return null;
  return Math.max(change.before!.members.length, change.now.members.length);
}

/** Returns the percentage of keys that a change is expected to move, or null if there is no formula. */
function expectedOf(change: Change, placement: Placement): number | null {
  const larger = largerOf(change);
  const share = larger === null ? null : expectedMoves(placement, larger);
  return share === null ? null : 100 * share;
}

/** Names the assumption of {@link expectedMoves} that a change doesn’t meet under this placement, or returns null. */
function changeFault(change: Change, placement: Placement): string | null {
  if (placement !== "jump" || largerOf(change) === null) return null;
  const isLast = guaranteesMonotonicity({ ...change, now: { ...change.now, placement } });
  return isLast ? null : "jump hash renumbers the servers unless the last one leaves";
}

/** Describes a fault that may keep the last change from moving all the keys that it has to move. */
function transferFault(world: World): string | null {
  const wiped = wipeFault(
    world,
    nodesIn(world).map(({ spec }) => spec.id),
  );
  return wiped ?? (unsettledIn(world).length > 0 ? anyFault(world) : null);
}

/** The percentage of keys that the last change moved, next to the expected percentage. */
export const keysMoved = defineMetric<Moves>({
  id: "moved",
  start: () => ({ last: null, total: 0, turns: {} }),
  on: { send: { NewView: follow, Transfer: follow } },
  read({ last, total }, world) {
    const expected = last === null ? null : expectedOf(last.change, last.change.now.placement);
    const fault = last && transferFault(world);
    const moved = last === null || fault !== null ? null : percent(last.keys.size, keysIn(world));
    const assumption = fault ?? (last && changeFault(last.change, last.change.now.placement));
    const tone = moved === null ? "plain" : moved > 50 ? "bad" : "good";
    return [
      metricValue("moved", "keys moved", moved, {
        unit: "%",
        tone,
        ...(fault !== null && { note: `Some keys might not have moved, because ${fault}.` }),
      }),
      computedValue("expected", "expected to move", expected, assumption, { unit: "%" }),
      metricValue("moves", "moves in all", last && total, { tone }),
    ];
  },
  plots({ last, turns }, world) {
    const keys = keysIn(world);
    const names = PLACEMENTS.map((placement) => PLACEMENT_NAMES[placement]);
    const change = last !== null && largerOf(last.change) !== null ? last.change : null;
    const byPlacement = (share: (placement: Placement) => number | null): Series["points"] =>
      PLACEMENTS.flatMap((placement, i) => {
        const value = share(placement);
        return value === null ? [] : [[i, rounded(value)] as const];
      });
    const inThisRun = byPlacement((placement) => {
      const turn = turns[placement];
      const isIncomplete = turn === last && transferFault(world) !== null;
      return turn && !isIncomplete ? percent(turn.keys.size, keys) : null;
    });
    const fault = change && changeFault(change, "jump");
    const computed = ({ before, now }: Change) =>
      byPlacement((placement) => {
        const moved = movedBetween({ ...before!, placement }, { ...now, placement }, keys);
        return percent(moved.length, keys);
      });
    return [
      {
        id: "moved",
        title: "Keys that move when a server joins or leaves",
        ...(fault !== null && { note: formulaNote(fault) }),
        x: axis("placement", { from: -0.5, to: names.length - 0.5, names }),
        y: axis("keys moved", { unit: "%", from: 0, to: 100 }),
        series: [
          measuredSeries("run", "measured in this run", "bars", inThisRun),
          ...(change === null
            ? []
            : [
                publishedSeries(
                  "computed",
                  "computed for the last change",
                  "bars",
                  computed(change),
                ),
                publishedSeries(
                  "expected",
                  "expected on average",
                  "points",
                  byPlacement((placement) =>
                    changeFault(change, placement) ? null : expectedOf(change, placement),
                  ),
                ),
              ]),
        ],
      },
    ];
  },
});

/** Counts the keys that the newest change moves. */
function follow(state: Moves, message: NewView | Transfer): Moves {
  const { change } = message;
  const { epoch, placement } = change.now;
  const newest = state.last?.change.now.epoch ?? 1;
  if (epoch < newest || epoch === 1) return state;
  const before = epoch === newest ? state.last : null;
  const keys = new Set(before?.keys);
  if (message.type === "Transfer") for (const { key } of message.keys) keys.add(key);
  if (keys.size === before?.keys.size) return state;
  const last = { change, keys };
  const total = state.total + keys.size - (before?.keys.size ?? 0);
  return largerOf(change) === null || keys.size === 0
    ? { ...state, last, total }
    : { last, total, turns: { ...state.turns, [placement]: last } };
}

// Load balance

interface Loads {
  readonly counts: Readonly<Record<NodeId, number>>;
  /** The newest change, which determines the expected load. */
  readonly change: Change | null;
}

/** The numbers of virtual nodes to plot. */
const VIRTUAL = [1, 2, 5, 10, 20, 35, 50, 75, 100, 150, 200];

const countOf = (node: Parameters<typeof storeOf>[0]) => Object.keys(storeOf(node)).length;

/** The maximum load relative to the mean, the keys on each node, and how virtual nodes reduce the imbalance. */
export const loadSpread = defineMetric<Loads>({
  id: "loads",
  current: true,
  start: () => ({ counts: {}, change: null }),
  step(state, { node }, world) {
    if (node === null) return state;
    const { kind, id } = node.spec;
    if (kind === NODE) {
      const count = countOf(node);
      return state.counts[id] === count
        ? state
        : { ...state, counts: { ...state.counts, [id]: count } };
    }
    const change = changeIn(world);
    return change === state.change || change === undefined ? state : { ...state, change };
  },
  read({ counts, change }, world) {
    if (change === null) return [];
    // Lost keys lower the mean, so that wiping a node doesn’t make the load look more even.
    const stored = Object.values(counts).reduce((sum, count) => sum + count, 0);
    const mean = Math.min(stored, keysIn(world)) / change.now.members.length;
    const most = Math.max(...change.now.members.map((id) => counts[id] ?? 0));
    return [
      metricValue("fullest", "max load ÷ mean", mean === 0 ? null : rounded(most / mean), {
        kind: "current",
        tone: most > 2 * mean ? "bad" : "plain",
      }),
      metricValue("most", "most keys on one server", most, { kind: "current" }),
    ];
  },
  plots: ({ change }, world) =>
    change === null ? [] : [loadsNow(change, world), unevenness(change.now.members)],
});

function loadsNow({ now: { members, placement, bound } }: Change, world: World): Plot {
  const keys = keysIn(world);
  const nodes = nodesIn(world);
  const level = (id: string, label: string, value: number): Series =>
    publishedSeries(id, label, "line", [
      [-0.5, rounded(value)],
      [nodes.length - 0.5, rounded(value)],
    ]);
  return {
    id: "loads",
    title: "Keys per server",
    x: axis("server", {
      from: -0.5,
      to: nodes.length - 0.5,
      names: nodes.map(({ spec }) => spec.id),
    }),
    y: axis("keys", { from: 0 }),
    series: [
      measuredSeries(
        "now",
        "now",
        "bars",
        nodes.map((node, i) => [i, countOf(node)] as const),
      ),
      level("mean", "K/N", keys / members.length),
      ...(placement === "bounded"
        ? [level("bound", "⌈c·K/N⌉", boundedCapacity(bound, keys, members.length))]
        : []),
    ],
  };
}

function unevenness(members: readonly NodeId[]): Plot {
  const byVirtual = (share: (virtual: number) => number): Series["points"] =>
    VIRTUAL.map((virtual) => [virtual, rounded(100 * share(virtual))]);
  return {
    id: "spread",
    title: "Ring imbalance by number of virtual nodes",
    x: axis("virtual nodes per server", { from: 1, to: VIRTUAL.at(-1)! }),
    y: axis("standard deviation ÷ mean", { unit: "%", from: 0 }),
    series: [
      publishedSeries(
        "computed",
        "computed for these servers",
        "points",
        byVirtual((virtual) => measuredSpread(virtualNodes(members, virtual, fingerprint))),
      ),
      publishedSeries(
        "expected",
        "expected, about 1/√V",
        "line",
        byVirtual((virtual) => expectedSpread(members.length, virtual)),
      ),
    ],
  };
}
