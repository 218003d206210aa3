/** Pictures of how an update spreads: from whom each member has it, and how many lack it, tell it or are silent. */
import {
  axis,
  measuredSeries,
  publishedSeries,
  SECOND,
  formulaNote,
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

/** The last time that somebody was told, and what was before. */
interface Infection {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly news: News;
  readonly before: Infection | null;
}

/** Who told whom. Of several updates that a member has taken in, the last one counts. */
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

/** So many rounds are foretold. */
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
  /** When the newest update was made; null before the first. */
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

/** How many should tell an update at the end of each round if chance were even and nobody lost interest. */
function expected(made: Micros | null, world: World): Series["points"] {
  if (made === null) return [];
  const { round } = configIn(world);
  const first = Math.floor(made / round) + 1;
  return modelCurve(settingIn(world), ROUNDS).map(
    (share, i) => [((first + i) * round) / SECOND, share * world.nodes.length] as const,
  );
}

/** How many lack the newest update, tell it, and have it but are silent. */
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
        title: "Who has the update",
        x: axis("time", { unit: "s" }),
        y: axis("nodes", { from: 0, to: world.nodes.length }),
        ...(fault !== null && { note: formulaNote(fault) }),
        series: [
          { ...measuredSeries("lacking", "lack it", "steps", over("lacking")), tone: "plain" },
          { ...measuredSeries("telling", "tell it", "steps", over("telling")), tone: "candidate" },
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
                  ...measuredSeries("silent", "silent", "steps", over("silent")),
                  tone: "follower",
                } as const,
              ]),
        ],
      },
    ];
  },
};
