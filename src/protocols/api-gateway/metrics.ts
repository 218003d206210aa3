/** Compares the bot's forwarded requests with the limiter's bound, and lists what each key has left. */
import {
  axis,
  contextOf,
  defineChecks,
  measuredSeries,
  metricValue,
  MINUTE,
  figureMetric,
  publishedSeries,
  SECOND,
  formulaNote,
  numberOf,
  ruleOn,
  TRUE_RATE,
  type Micros,
  type QueueContext,
  type Table,
  type TableRow,
  type World,
  type Intervention,
} from "#sdk";
import { API_KEYS, STABLE } from "./api.ts";
import type { logEvents } from "./text.ts";
import { gateways, RATE_LIMIT, type Gateway } from "./gateway.ts";
import { limiterOf } from "./limiters.ts";
import { clocksOf } from "./invariants.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

const row = (label: string, ...values: readonly (number | string)[]): TableRow => ({
  label,
  cells: values.map((value) => ({ text: String(value) })),
});

/** The bot’s requests that any gateway has forwarded, in true time. */
interface Passed {
  /** The times of the requests in the last 60 s. */
  readonly times: readonly Micros[];
  /** The peak count in any 1 s, and in any 60 s. */
  readonly second: number;
  readonly minute: number;
  readonly curve: readonly (readonly [seconds: number, inLastMinute: number])[];
  /** The fault that allowed a gateway to exceed its bound during this measurement, as a clause. */
  readonly fault: string | null;
  /** The limiter and limit that are being measured. */
  readonly limit: string;
}

const NOTHING_PASSED = { times: [], second: 0, minute: 0, curve: [], fault: null };

const limitOf = ({ settings: { parameters } }: World): string =>
  `${parameters["limiter"]} ${parameters["limit"]}`;

const MAX_POINTS = 500;
/** Rejected requests extend the curve at most this often, in seconds, which keeps a flood cheap. */
const RESOLUTION = 0.03;

function count(before: Passed, now: Micros, added: readonly Micros[]): Passed {
  const [last = 0] = before.curve.at(-1) ?? [];
  if (added.length === 0 && now / SECOND - last < RESOLUTION) return before;
  const times = [...before.times.filter((time) => now - time <= MINUTE), ...added];
  // A flat segment needs only its two endpoints.
  const flat = [-1, -2].every((i) => before.curve.at(i)?.[1] === times.length);
  return {
    ...before,
    times,
    second: Math.max(before.second, times.filter((time) => now - time <= SECOND).length),
    minute: Math.max(before.minute, times.length),
    curve: [
      ...before.curve.slice(-MAX_POINTS, flat ? -1 : undefined),
      [now / SECOND, times.length],
    ],
  };
}

const boundOf = (span: Micros, world: World): number =>
  gateways.all(world).length * limiterOf(world.settings).bound(span);

/** The bounds are in true time, so they assume that the clock that a limiter reads is right. */
function clockFault(world: World): string | null {
  const wrong = gateways.all(world).find(({ clock }) => clock.rate !== TRUE_RATE);
  return wrong ? `${wrong.spec.id}’s clock has run at the wrong rate` : null;
}

/** A new limit starts a new measurement, because the old peaks say nothing about it. */
function afterIntervention(all: Passed, what: Intervention, world: World): Passed {
  const isNewLimit =
    (what.type === "set" &&
      ["limit", "limiter"].includes(what.parameter) &&
      limitOf(world) !== all.limit) ||
    (what.type === "rule" && what.rule === RATE_LIMIT);
  if (isNewLimit) return { ...NOTHING_PASSED, limit: limitOf(world), fault: clockFault(world) };
  const movesWindow =
    what.type === "clock" &&
    gateways.is(world.node(what.node)) &&
    world.settings.parameters["limiter"] === "window" &&
    all.minute > 0;
  const fault = movesWindow
    ? `${what.node}’s clock was set, which can open a new window`
    : clockFault(world);
  return all.fault === null && fault !== null ? { ...all, fault } : all;
}

export const worst = defineMetric<Passed>({
  id: "worst",
  start: (world) => ({ ...NOTHING_PASSED, limit: limitOf(world) }),
  measuredAt: ({ curve }) => (curve.length === 0 ? null : curve.at(-1)![0] * SECOND),
  on: {
    intervention: (all, { data: { what } }, world) => afterIntervention(all, what, world),
    restart: (all, { node }, world) =>
      gateways.is(world.node(node)) && all.minute > 0
        ? { ...all, fault: `${node} restarted and lost its counters` }
        : all,
    log: {
      forwarded: (all, { client }, { time }) => (client === "bot" ? count(all, time, [time]) : all),
      throttled: (all, { client }, { time }) => (client === "bot" ? count(all, time, []) : all),
    },
  },
  read: ({ minute }) => [metricValue("minute", "bot’s peak in 60 s", minute)],
  figure({ second, minute, fault }, world) {
    const table = { type: "table", title: "The bot’s peak allowed requests" } as const;
    const obstacle = ruleOn(world.settings, RATE_LIMIT) ? fault : "the rate limit is off";
    if (obstacle !== null) {
      const rows = [row("in 1 s", second), row("in 60 s", minute)];
      return { ...table, columns: ["measured"], rows, note: formulaNote(obstacle) };
    }
    return {
      ...table,
      columns: ["measured", "computed"],
      rows: [
        row("in 1 s", second, boundOf(SECOND, world)),
        row("in 60 s", minute, boundOf(MINUTE, world)),
      ],
    };
  },
  plots({ curve, minute }, { settings }) {
    const limit = curve.map(([x]) => [x, numberOf(settings.parameters["limit"])] as const);
    return [
      {
        id: "passed",
        title: "Allowed in the last 60 s",
        x: axis("time", { unit: "s" }),
        y: axis("requests", {
          from: 0,
          to: 1.2 * Math.max(minute, numberOf(settings.parameters["limit"])),
        }),
        series: [
          measuredSeries("bot", "bot", "steps", curve),
          ...(ruleOn(settings, RATE_LIMIT)
            ? [publishedSeries("limit", "limit", "line", limit)]
            : []),
        ],
      },
    ];
  },
});

/** Up to this limit, each token is drawn. */
const DRAWN = 3;

export const allowance = figureMetric("allowance", (world) => {
  const gateway = gateways.getContext(gateways.one(world));
  return gateway && allowanceTable(gateway, world);
});

const allowanceTable = (gateway: Gateway, world: World): Table => ({
  type: "table",
  title: gateway.parameters["limiter"] === "bucket" ? "Tokens at g1" : "Requests left at g1",
  rows: Object.entries(API_KEYS).map(([owner, apiKey]) => {
    const clocks = clocksOf(gateways.one(world), world);
    const left = Math.floor(limiterOf(gateway).left(gateway.counters[apiKey] ?? [], clocks));
    const length = numberOf(gateway.parameters["limit"]);
    if (length > DRAWN) return row(owner, left);
    const cells: TableRow["cells"] = Array.from({ length }, (_, i) =>
      i < left ? { text: "●", tone: "leader" } : { text: "○", state: "open" },
    );
    return { label: owner, cells, note: `${left} left` };
  }),
});

/** Counts the requests that are waiting for the service that the bot floods. */
export const backlog = defineMetric<null>({
  id: "backlog",
  current: true,
  start: () => null,
  on: {},
  read(_, world) {
    const waiting = contextOf<QueueContext>(world.node(STABLE))?.queue.length ?? null;
    return [metricValue("backlog", "requests waiting at Films", waiting, { kind: "current" })];
  },
});
