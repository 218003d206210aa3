/** What an election costs in messages, beside what the formulas say. */
import {
  axis,
  defineChecks,
  errorCount,
  measuredSeries,
  metricValue,
  numeral,
  publishedSeries,
  type Figure,
  type VisualMetric,
  type World,
} from "#sdk";
import type { ElectionMessage } from "./election.ts";
import type { logEvents } from "./text.ts";

interface Count {
  /** Of the latest election: on the ring without the round that tells the result, as the formulas have it. */
  readonly messages: number;
  /** No node or message takes part in it any more. The next call begins another. */
  readonly over: boolean;
  readonly deposed: number;
  readonly restarts: number;
}

const isRing = ({ settings }: World): boolean => settings.parameters["algorithm"] === "ring";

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

const SIZES = [2, 5, 10, 20, 40, 60, 80, 100];
const curve = (f: (n: number) => number) => SIZES.map((n) => [n, Math.round(f(n))] as const);

/** The same count, as a meter that shows this of it. */
const counting = (
  own: Pick<VisualMetric<Count>, "id" | "read" | "plots" | "figure">,
): VisualMetric<Count> =>
  defineChecks<typeof logEvents, ElectionMessage>().defineMetric<Count>({
    ...own,
    start: () => ({ messages: 0, over: false, deposed: 0, restarts: 0 }),
    on: {
      restart: (count) => ({ ...count, restarts: count.restarts + 1 }),
      log: {
        called: (count) => (count.over ? { ...count, messages: 0, over: false } : count),
        deposed: (count) => ({ ...count, deposed: count.deposed + 1 }),
      },
      send: {
        Election: countMessage,
        OK: countMessage,
        Coordinator: (count, _, __, world) => (isRing(world) ? count : countMessage(count)),
      },
    },
    step: (count, _, world) => (!count.over && isOver(world) ? { ...count, over: true } : count),
  });

/** The first row stands out. */
const table = (title: string, rows: Readonly<Record<string, number>>): Figure => ({
  type: "table",
  title,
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

export const cost = counting({
  id: "cost",
  read: ({ messages, deposed }, world) => {
    const n = world.nodes.length;
    return [
      metricValue("messages", "election messages", messages),
      ...(isRing(world)
        ? [
            metricValue("mean", "n·Hₙ, on average", Math.round(ringMean(n))),
            metricValue("worst", "n(n+1)/2, worst order", ringWorst(n)),
          ]
        : [
            metricValue("worst", "if n1 notices a crash", bullyWorst(n)),
            errorCount("deposed", "healthy leaders deposed", deposed),
          ]),
    ];
  },
  plots: ({ messages }, world) => [
    {
      id: "messages",
      title: "Messages of an election",
      x: axis("nodes"),
      y: axis("messages"),
      series: [
        measuredSeries("run", "this election", "points", [[world.nodes.length, messages]]),
        ...(isRing(world)
          ? [
              publishedSeries("mean", "on average", "line", curve(ringMean)),
              publishedSeries("worst", "worst order", "line", curve(ringWorst)),
            ]
          : [publishedSeries("bully", "n1 notices", "line", curve(bullyWorst))]),
      ],
    },
  ],
  figure: ({ messages }, world) => {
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
