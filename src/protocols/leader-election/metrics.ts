/** What an election costs in messages, beside what the formulas say. */
import {
  axis,
  defineChecks,
  errorCount,
  measuredSeries,
  metricValue,
  numeral,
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
import { OK_SILENCES, SWALLOW_SMALLER, type ElectionMessage } from "./election.ts";
import { isRing, maxDelayIn } from "./invariants.ts";
import type { logEvents } from "./text.ts";

interface Count {
  /** Of the latest election: on the ring without the round that tells the result, as the formulas have it. */
  readonly messages: number;
  /** No node or message takes part in it any more. The next call begins another. */
  readonly over: boolean;
  readonly deposed: number;
  readonly restarts: number;
  /** Why the formulas don't apply to the latest election, or null if they do. */
  readonly fault: string | null;
}

/** n·Hₙ: all call at once, in random order (Chang & Roberts 1979). */
export function ringMean(n: number): number {
  let sum = 0;
  for (let k = 1; k <= n; k++) sum += 1 / k;
  return n * sum;
}
/** All call at once, and each is stronger than the next on the way. */
export const ringWorst = (n: number): number => (n * (n + 1)) / 2;
/** All call at once, and each is weaker than the next. */
export const ringBest = (n: number): number => 2 * n - 1;
/** The strongest node is down, and the weakest notices: each of the others calls once. */
export const bullyWorst = (n: number): number => (n - 1) ** 2 + n - 2;

const isOver = ({ nodes, packets }: World): boolean =>
  nodes.every(
    ({ status, stateName }) =>
      status !== "up" || stateName === "leader" || stateName === "follower",
  ) && [...packets.values()].every(({ message }) => message.type === "Alive");
const countMessage = (count: Count): Count => ({ ...count, messages: count.messages + 1 });

/** The ring's formulas assume that there are no faults. The bully's assumes that only the strongest node is down. */
function formulaFault(world: World): string | null {
  const limits = { maxDelay: maxDelayIn(world), maxDuplication: 0 };
  const rule = isRing(world) ? SWALLOW_SMALLER : OK_SILENCES;
  if (!ruleOn(world.settings, rule)) return `the rule ${rule} is off`;
  if (isRing(world)) return anyFault(world, limits);
  const ids = world.nodes.map(({ spec }) => spec.id);
  const strongest = ids.pop()!;
  return world.node(strongest).status === "crashed"
    ? groupFault(world, ids, limits)
    : `${strongest} isn’t down`;
}

/** Starts counting an election that `caller` starts, after the one in which all nodes took part at startup. */
function nextElection(count: Count, caller: NodeId, world: World): Count {
  const expected = isRing(world) ? "all nodes at once" : "n1";
  const start = caller === expected ? null : `${caller} started this election, not ${expected}`;
  return { ...count, messages: 0, over: false, fault: formulaFault(world) ?? start };
}

/** Making n1 notice a crash is how the user sets up the bully's worst case, so it isn't a fault. */
const isNoticing = (event: TraceEvent): boolean =>
  event.type === "intervention" &&
  event.data.what.type === "fire" &&
  event.data.what.node === "n1" &&
  event.data.what.timer === "leaderTimeout";

const SIZES = [2, 5, 10, 20, 40, 60, 80, 100];
const curve = (f: (n: number) => number) => SIZES.map((n) => [n, Math.round(f(n))] as const);

/** The same count, as a meter that shows this of it. */
const counting = (
  own: Pick<VisualMetric<Count>, "id" | "read" | "plots" | "figure">,
): VisualMetric<Count> =>
  defineChecks<typeof logEvents, ElectionMessage>().defineMetric<Count>({
    ...own,
    start: (world) => ({
      messages: 0,
      over: false,
      deposed: 0,
      restarts: 0,
      fault: isRing(world) ? formulaFault(world) : "all nodes started this election at once",
    }),
    on: {
      restart: (count) => ({ ...count, restarts: count.restarts + 1 }),
      log: {
        called: (count, _, { node }, world) =>
          count.over ? nextElection(count, node, world) : count,
        deposed: (count) => ({ ...count, deposed: count.deposed + 1 }),
      },
      send: {
        Election: countMessage,
        OK: countMessage,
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

/** The first row stands out. */
const table = (title: string, rows: Readonly<Record<string, number>>, note?: string): Figure => ({
  type: "table",
  title,
  ...(note && { note }),
  rows: Object.entries(rows).map(([label, value], i) => ({
    label,
    cells: [{ text: numeral(value), ...(i === 0 && { tone: "leader" }) }],
  })),
});

/** Without the formulas, which would give away the answer to a question. */
export const sent = counting({
  id: "sent",
  read: () => [],
  figure: ({ messages }) => table("Election messages", { "this election": messages }),
});

export const takeovers = counting({
  id: "takeovers",
  read: () => [],
  figure: ({ deposed, restarts }) => table("In this run", { "leaders deposed": deposed, restarts }),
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
        : { computed: bullyWorst(n) }),
    });
  },
});
