/** The log with its fold, and how far the projection is behind: over time, and after an outage beside the formula. */
import {
  axis,
  defineChecks,
  measuredSeries,
  metricValue,
  figureMetric,
  publishedSeries,
  SECOND,
  type Micros,
  type World,
} from "#sdk";
import { balanceOf, formatAmount, formatMoney } from "./account.ts";
import type { logEvents } from "./text.ts";
import { VIEW } from "./messages.ts";
import { lagOf, logOf } from "./selectors.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

const SHOWN = 6;

export const fold = figureMetric("fold", (world) => {
  const log = logOf(world);
  const last = log.slice(-SHOWN);
  return {
    type: "table",
    title: "The log, and the balance after each event",
    columns: last.map(({ version }) => `v${version}`),
    rows: [
      {
        label: "event",
        cells: last.map(({ amount }) => ({ text: formatAmount(amount), tone: "leader" })),
      },
      {
        label: "balance",
        cells: last.map(({ version }) => ({
          text: formatMoney(balanceOf(log.slice(0, version))),
          state: "open",
        })),
      },
    ],
  };
});

export interface Lag {
  /** Seconds and events behind, at least `gap` seconds apart. */
  readonly points: readonly (readonly [number, number])[];
  readonly gap: number;
  readonly now: number;
  /** The projection's latest outage: when it crashed, when it restarted, and when it first had nothing left to do. */
  readonly crashed: Micros | null;
  readonly restarted: Micros | null;
  readonly caughtUp: Micros | null;
}

const MAX_POINTS = 300;

function sampled(lag: Lag, world: World): Lag {
  const [time, now] = [world.time / SECOND, lagOf(world)];
  if (time < lag.points.at(-1)![0] + lag.gap) return { ...lag, now };
  const points = [...lag.points, [time, now] as const];
  if (points.length <= MAX_POINTS) return { ...lag, now, points };
  return { ...lag, now, points: points.filter((_, i) => i % 2 === 0), gap: 2 * lag.gap };
}

/** In seconds: the outage, and the time to catch up as measured and as computed. Null: not known, or it never ends. */
export function outageOf(
  { crashed, restarted, caughtUp }: Lag,
  { settings: { parameters } }: World,
) {
  if (crashed === null || restarted === null) return null;
  const outage = (restarted - crashed) / SECOND;
  // Steady traffic is one event a second, so the knob is also the ratio of the two speeds.
  const speed = Number(parameters["speed"]);
  return {
    outage,
    took: caughtUp === null ? null : (caughtUp - restarted) / SECOND,
    computed: parameters["traffic"] === "steady" && speed > 1 ? outage / (speed - 1) : null,
  };
}

export const lag = defineMetric<Lag>({
  id: "lag",
  start: () => ({
    points: [[0, 0]],
    gap: 0.25,
    now: 0,
    crashed: null,
    restarted: null,
    caughtUp: null,
  }),
  on: {
    crash: (state, { node, time }) =>
      node === VIEW ? { ...state, crashed: time, restarted: null, caughtUp: null } : state,
    restart: (state, { node, time }, world) =>
      node === VIEW ? { ...sampled(state, world), restarted: time } : state,
    log: {
      appended: (state, _, __, world) => sampled(state, world),
      applied(state, _, { time }, world) {
        const isOver = state.restarted !== null && world.node(VIEW).stateName === "idle";
        return { ...sampled(state, world), caughtUp: state.caughtUp ?? (isOver ? time : null) };
      },
    },
  },
  read: ({ now }, world) => [
    metricValue("events", "events", logOf(world).length),
    metricValue("lag", "projection behind by", now),
  ],
  plots(state, world) {
    const { outage = 0, computed = null } = outageOf(state, world) ?? {};
    const back = (state.restarted ?? 0) / SECOND;
    const formula = (took: number) =>
      publishedSeries("formula", "computed", "line", [
        [back - outage, 0],
        [back, outage],
        [back + took, 0],
      ]);
    return [
      {
        id: "behind",
        title: "How far the projection is behind",
        x: axis("seconds", { from: 0 }),
        y: axis("events", { from: 0 }),
        series: [
          measuredSeries("run", "measured", "line", state.points),
          ...(computed === null ? [] : [formula(computed)]),
        ],
      },
    ];
  },
  figure(state, world) {
    const times = outageOf(state, world);
    if (!times) return null;
    const row = (label: string, seconds: number | null) => ({
      label,
      cells: [{ text: seconds === null ? "–" : `${Math.round(seconds)} s` }],
    });
    return {
      type: "table",
      title: "The projection’s last outage",
      rows: [
        row("down for", times.outage),
        row("caught up after", times.took),
        row("computed", times.computed),
      ],
    };
  },
});
