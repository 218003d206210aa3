/** Figures of an update's spread: who got it from whom, and how many members are in each state. */
import {
  axis,
  ln,
  measuredSeries,
  publishedSeries,
  SECOND,
  formulaNote,
  type Bar,
  type Micros,
  type NodeId,
  type Series,
  type VisualMetric,
  type World,
} from "#sdk";
import { fitAfter, settingIn, startFit, type Fit } from "./assumptions.ts";
import { startCensus, takeCensus, type Census } from "./census.ts";
import type { News } from "./messages.ts";
import { modelCurve } from "./published.ts";
import { limitIn, toneOf } from "./state.ts";
import { configIn, newsOf } from "./selectors.ts";

/** One delivery of an update, linked to the delivery before it. */
interface Infection {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly news: News;
  readonly before: Infection | null;
}

/** Draws an arrow to each member from the peer that gave it its latest update. */
export const infections: VisualMetric<Infection | null> = {
  id: "told",
  start: () => null,
  observe(before, { events, node }) {
    for (const { type, data } of events)
      if (type === "log" && (data.name === "heard" || data.name === "caught-up")) {
        const from = (data.data as { readonly from: NodeId }).from;
        return { from, to: node!.spec.id, news: newsOf(node!.state)!, before };
      }
    return before;
  },
  read: () => [],
  figure(last, world) {
    const { first } = configIn(world);
    const arrows = new Map<NodeId, { from: NodeId; to: NodeId; tone: "candidate" | "leader" }>();
    for (let infection = last; infection; infection = infection.before) {
      const { from, to, news } = infection;
      if (!arrows.has(to)) arrows.set(to, { from, to, tone: toneOf(news, first) });
    }
    return { type: "arrows", arrows: [...arrows.values()] };
  },
};

/** The number of rounds in the expected curve. */
const ROUNDS = 30;

interface Count {
  readonly at: Micros;
  readonly lacking: number;
  readonly telling: number;
  readonly silent: number;
  readonly before: Count | null;
}

interface Groups {
  readonly census: Census;
  /** When the newest update was made, or null before the first. */
  readonly made: Micros | null;
  readonly last: Count;
  readonly fit: Fit;
}

function countOf({ up, known, infective }: Census, world: World, before: Count | null): Count {
  return {
    at: world.time,
    lacking: up - known,
    telling: infective,
    silent: known - infective,
    before,
  };
}

/** Returns the expected number of infective members after each round, assuming that none of them stops. */
function expected(made: Micros | null, world: World): Series["points"] {
  if (made === null) return [];
  const { round } = configIn(world);
  const first = Math.floor(made / round) + 1;
  return modelCurve(settingIn(world), ROUNDS).map(
    (share, i) => [((first + i) * round) / SECOND, share * world.nodes.length] as const,
  );
}

/** The number of rounds that fit in the bar chart on a phone. */
const SHOWN_ROUNDS = 19;

/** Returns how many running members had the newest update after each round, from round 0 to the latest change. */
function informedByRound({ made, last }: Groups, world: World): number[] {
  if (made === null) return [];
  const { round } = configIn(world);
  const roundOf = ({ at }: Count): number => Math.floor(at / round) - Math.floor(made / round);
  const informed: number[] = [];
  for (let count: Count | null = last; count && count.at >= made; count = count.before)
    informed[roundOf(count)] ??= count.telling + count.silent;
  // A round without a change keeps the count of the round before it.
  for (let i = 1; i < informed.length; i++) informed[i] ??= informed[i - 1]!;
  while (informed.length > 1 && informed.at(-1) === informed.at(-2)) informed.pop();
  return informed;
}

/**
 * Plots how many members lack the newest update, are spreading it, and have stopped. Its figure is a bar chart of the latest
 * rounds.
 */
export const groups: VisualMetric<Groups> = {
  id: "groups-over-time",
  start(world) {
    const census = startCensus(world);
    return { census, made: null, last: countOf(census, world, null), fit: startFit(world) };
  },
  observe(state, step, world) {
    const census = takeCensus(state.census, step, world);
    const begins = census.newest !== state.census.newest;
    const finished = state.census.newest === null || state.census.known === world.nodes.length;
    const fit = begins ? startFit(world) : fitAfter(state.fit, step.events, world, finished);
    if (census === state.census) return fit === state.fit ? state : { ...state, fit };
    const made = begins ? world.time : state.made;
    return { census, made, last: countOf(census, world, state.last), fit };
  },
  read: () => [],
  figure(state, world) {
    const informed = informedByRound(state, world);
    const all = world.nodes.length;
    // Empty places for the rounds that push usually takes keep the bars from moving.
    const usual = 1 + Math.ceil(ln(all) / Math.LN2 + ln(all));
    const rounds = [...Array(Math.max(informed.length, usual)).keys()].slice(-SHOWN_ROUNDS);
    return {
      type: "bars",
      title: "Who has the update, round by round",
      direction: "columns",
      max: all,
      bars: rounds.map((i): Bar => {
        const value = informed[i];
        if (value === undefined) return { label: String(i), value: 0, state: "idle" };
        // Among many bars, only the latest has room for a long number.
        const hasRoom = value < 100 || i === informed.length - 1;
        const text = hasRoom ? { text: String(value) } : {};
        return { label: String(i), value, ...text, tone: "candidate" };
      }),
    };
  },
  plots({ made, last, fit }, world) {
    const isSimple = limitIn(world.settings) === null;
    const fault = isSimple && made !== null ? fit.fault : null;
    const counts: Count[] = [];
    for (let count: Count | null = last; count; count = count.before) counts.push(count);
    counts.reverse();
    const over = (what: "lacking" | "telling" | "silent") =>
      counts.map((count) => [count.at / SECOND, count[what]] as const);
    return [
      {
        id: "groups",
        title: "The life of a rumor",
        x: axis("time", { unit: "s" }),
        y: axis("nodes", { from: 0, to: world.nodes.length }),
        ...(fault !== null && { note: formulaNote(fault) }),
        series: [
          { ...measuredSeries("lacking", "susceptible", "steps", over("lacking")), tone: "plain" },
          {
            ...measuredSeries("telling", "infective", "steps", over("telling")),
            tone: "candidate",
          },
          ...(isSimple
            ? [
                publishedSeries(
                  "expected",
                  "expected",
                  "line",
                  fault === null ? expected(made, world) : [],
                ),
              ]
            : [
                {
                  ...measuredSeries("silent", "removed", "steps", over("silent")),
                  tone: "follower",
                } as const,
              ]),
        ],
      },
    ];
  },
};
