/** Counts an election's messages and compares the count with the published formulas. */
import {
  axis,
  badAbove,
  currentMetric,
  defineChecks,
  errorCount,
  measuredSeries,
  metricValue,
  numeral,
  power,
  publishedSeries,
  anyFault,
  computedValue,
  faultInStep,
  formulaNote,
  groupFault,
  ruleOn,
  type Figure,
  type VisualMetric,
  type World,
  type NodeId,
  type TraceEvent,
} from "#sdk";
import type { ElectionMessage } from "./messages.ts";
import { OK_SILENCES, SWALLOW_SMALLER } from "./state.ts";
import { isRing, leadersIn, maxDelayIn } from "./invariants.ts";
import type { logEvents } from "./text.ts";

interface Count {
  /** The messages of the latest election. Like the formulas, the ring's count omits the announcement lap. */
  readonly messages: number;
  /** Whether the election has finished, so that the next candidate starts a new count. */
  readonly over: boolean;
  readonly deposed: number;
  /** The number of `Election` messages that carried each candidate’s ID. */
  readonly carried: Readonly<Record<NodeId, number>>;
  /** The number of `OK` messages. */
  readonly replies: number;
  /** Why the formulas don't apply to the latest election, or null if they do. */
  readonly fault: string | null;
}

/** The ring's average cost, n·Hₙ, when all nodes start together in random order (Chang & Roberts 1979). */
export function ringMean(n: number): number {
  let sum = 0;
  for (let k = 1; k <= n; k++) sum += 1 / k;
  return n * sum;
}
/** The ring's cost when all nodes start together and the IDs descend. */
export const ringWorst = (n: number): number => (n * (n + 1)) / 2;
/** The ring's cost when all nodes start together and the IDs ascend. */
export const ringBest = (n: number): number => 2 * n - 1;
/**
 * The bully's worst case: the highest node has crashed, the lowest notices, and every other node starts one election.
 */
export const bullyWorst = (n: number): number => power(n - 1, 2) + n - 2;

const isOver = ({ nodes, packets }: World): boolean =>
  nodes.every(
    ({ status, stateName }) =>
      status !== "up" || stateName === "leader" || stateName === "follower",
  ) && [...packets.values()].every(({ message }) => message.type === "Alive");
const countMessage = (count: Count): Count => ({ ...count, messages: count.messages + 1 });

/** The ring's formulas assume that there are no faults. The bully's assumes that only the highest node is down. */
function formulaFault(world: World): string | null {
  const limits = { maxDelay: maxDelayIn(world), maxDuplication: 0 };
  const rule = isRing(world) ? SWALLOW_SMALLER : OK_SILENCES;
  if (!ruleOn(world.settings, rule)) return `the rule ${rule} is off`;
  if (isRing(world)) return anyFault(world, limits);
  const ids = world.nodes.map(({ spec }) => spec.id);
  const highest = ids.pop()!;
  return world.node(highest).status === "crashed"
    ? groupFault(world, ids, limits)
    : `${highest} isn’t down`;
}

/** Starts counting an election that `caller` starts, after the one in which all nodes took part at startup. */
function nextElection(count: Count, caller: NodeId, world: World): Count {
  const expected = isRing(world) ? "all nodes together" : "n1";
  const start = caller === expected ? null : `${caller} started this election, not ${expected}`;
  return {
    ...count,
    messages: 0,
    carried: {},
    replies: 0,
    over: false,
    fault: formulaFault(world) ?? start,
  };
}

/** Making n1 notice a crash is how the user sets up the bully's worst case, so it isn't a fault. */
const isNoticing = (event: TraceEvent): boolean =>
  event.type === "intervention" &&
  event.data.what.type === "fire" &&
  event.data.what.node === "n1" &&
  event.data.what.timer === "leaderTimeout";

const SIZES = [2, 5, 10, 20, 40, 60, 80, 100];
const curve = (f: (n: number) => number) => SIZES.map((n) => [n, Math.round(f(n))] as const);

/** Creates a metric that keeps a `Count` and displays it in the given way. */
export const counting = (
  own: Pick<VisualMetric<Count>, "id" | "read" | "plots" | "figure">,
): VisualMetric<Count> =>
  defineChecks<typeof logEvents, ElectionMessage>().defineMetric<Count>({
    ...own,
    start: (world) => ({
      messages: 0,
      over: false,
      deposed: 0,
      carried: {},
      replies: 0,
      fault: isRing(world) ? formulaFault(world) : "all nodes started this election together",
    }),
    on: {
      log: {
        called: (count, _, { node }, world) =>
          count.over ? nextElection(count, node, world) : count,
        deposed: (count) => ({ ...count, deposed: count.deposed + 1 }),
      },
      send: {
        Election: (count, { candidate }) => ({
          ...countMessage(count),
          carried: { ...count.carried, [candidate]: (count.carried[candidate] ?? 0) + 1 },
        }),
        OK: (count) => ({ ...countMessage(count), replies: count.replies + 1 }),
        Coordinator: (count, _, __, world) => (isRing(world) ? count : countMessage(count)),
      },
    },
    step(count, { events }, world) {
      if (count.over) return count;
      const fault =
        count.fault ?? (events.some(isNoticing) ? null : faultInStep(events, world, formulaFault));
      const over = isOver(world);
      return over || fault !== count.fault ? { ...count, over, fault } : count;
    },
  });

/** Creates a table of numbers with its first row highlighted. */
const table = (title: string, rows: Readonly<Record<string, number>>, note?: string): Figure => ({
  type: "table",
  title,
  ...(note && { note }),
  rows: Object.entries(rows).map(([label, value], i) => ({
    label,
    cells: [{ text: numeral(value), ...(i === 0 && { tone: "leader" }) }],
  })),
});

const publishedCurves = (world: World) =>
  isRing(world)
    ? [
        publishedSeries("mean", "on average", "line", curve(ringMean)),
        publishedSeries("worst", "worst order", "line", curve(ringWorst)),
      ]
    : [publishedSeries("bully", "n1 notices", "line", curve(bullyWorst))];

export const cost = counting({
  id: "cost",
  read: ({ messages, deposed, fault }, world) => {
    const n = world.nodes.length;
    return [
      metricValue("messages", "election messages", messages),
      ...(isRing(world)
        ? [
            computedValue("mean", "n·Hₙ, on average", Math.round(ringMean(n)), fault),
            computedValue("worst", "n(n+1)/2, worst order", ringWorst(n), fault),
          ]
        : [
            computedValue("worst", "if n1 notices a crash", bullyWorst(n), fault),
            errorCount("deposed", "healthy leaders deposed", deposed),
          ]),
    ];
  },
  plots: ({ messages, fault }, world) => [
    {
      id: "messages",
      title: "Messages of an election",
      x: axis("nodes"),
      y: axis("messages"),
      ...(fault !== null && { note: formulaNote(fault) }),
      series: [
        measuredSeries("run", "this election", "points", [[world.nodes.length, messages]]),
        ...(fault === null ? publishedCurves(world) : []),
      ],
    },
  ],
  figure: ({ messages, fault }, world) => {
    if (fault !== null)
      return table("Election messages", { "this election": messages }, formulaNote(fault));
    const n = world.nodes.length;
    return table("Election messages", {
      "this election": messages,
      ...(isRing(world)
        ? {
            "best order": ringBest(n),
            "on average": Math.round(ringMean(n)),
            "worst order": ringWorst(n),
          }
        : { "by the formula": bullyWorst(n) }),
    });
  },
});

/** Counts the nodes that act as the leader, and the running nodes while none does. */
export const leaders = currentMetric("leaders", (world) => [
  metricValue("leaders", "leaders", leadersIn(world).length, badAbove(1)),
  metricValue(
    "leaderless",
    "nodes waiting for an election",
    leadersIn(world).length > 0 ? 0 : world.nodes.filter(({ status }) => status === "up").length,
  ),
]);
