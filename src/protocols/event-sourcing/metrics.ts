/** Measures the balances, the results that mislead a client, and the projection's lag and time to catch up. */
import {
  axis,
  defineChecks,
  measuredSeries,
  metricValue,
  publishedSeries,
  SECOND,
  formulaNote,
  groupFault,
  linkFault,
  maxLatency,
  MILLISECOND,
  nodeFault,
  numberOf,
  type Annotation,
  type Micros,
  type NodeId,
  type World,
  type StepView,
} from "#sdk";
import { balanceOf } from "./account.ts";
import { annotations, type logEvents } from "./text.ts";
import { QUEUE, VIEW } from "./messages.ts";
import { balanceAt, lagOf, logOf, projectedIn, projectionMatches } from "./selectors.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

interface Results {
  /** The length of the log when each client's latest request began. */
  readonly began: Readonly<Record<NodeId, number>>;
  readonly remark: Annotation | null;
}

/** Returns whether the account had this balance at any version from `since` on. */
function hadBalance(world: World, balance: unknown, since: number): boolean {
  const log = logOf(world);
  let sum = balanceOf(log.slice(0, since));
  return sum === balance || log.slice(since).some(({ amount }) => (sum += amount) === balance);
}

/** Reports both balances, and marks a read that's stale or wrong and a withdrawal that overdraws the account. */
export const balances = defineMetric<Results>({
  id: "balances",
  start: () => ({ began: {}, remark: null }),
  on: {
    call: (state, { node }, world) => ({
      ...state,
      began: { ...state.began, [node!]: logOf(world).length },
    }),
    return(state, { id, node, data: { op, operation, outcome, value } }, world) {
      if (outcome !== "ok") return state;
      const remark = (text: Pick<Annotation, "word" | "eli5" | "expert">): Results => ({
        ...state,
        remark: { ...text, node: node!, cause: id },
      });
      if (operation.f === "read") {
        if (hadBalance(world, value, state.began[node!] ?? 0)) return state;
        const describe = projectionMatches(world) ? annotations.stale : annotations.wrong;
        return remark(describe(node!, Number(value)));
      }
      const log = logOf(world);
      const event = log.findLast((entry) => entry.client === node && entry.op === op);
      const balance = event && event.amount < 0 ? balanceOf(log.slice(0, event.version)) : 0;
      return balance < 0 ? remark(annotations.overdrawn(node!, balance)) : state;
    },
  },
  read(_, world) {
    const [log, projected] = [logOf(world), projectedIn(world)];
    const balance = balanceOf(log);
    const expected = balanceAt(log, Math.min(projected.version, log.length));
    return [
      metricValue("balance", "balance in the log", balance, {
        kind: "current",
        tone: balance < 0 ? "bad" : "plain",
      }),
      metricValue("projected", "balance in the projection", projected.balance, {
        kind: "current",
        tone: projectionMatches(world) ? "plain" : "bad",
      }),
      metricValue("error", "projection error", Math.abs(projected.balance - expected), {
        kind: "current",
      }),
    ];
  },
  annotate: ({ remark }, before) => (remark === before.remark ? null : remark),
});

export interface Lag {
  /** Samples of the time in seconds and the lag in events, at least `gap` seconds apart. */
  readonly points: readonly (readonly [number, number])[];
  readonly gap: number;
  /** The projection's latest outage: when it crashed, when it restarted, and when it first had nothing left to do. */
  readonly crashed: Micros | null;
  readonly restarted: Micros | null;
  readonly caughtUp: Micros | null;
  /** The projection's speed when it restarted, in events per second. */
  readonly speed: number;
  /** The first assumption of the formula that failed between the crash and catching up, or null. */
  readonly fault: string | null;
}

const MAX_POINTS = 300;

function sampled(lag: Lag, world: World): Lag {
  const [time, now] = [world.time / SECOND, lagOf(world)];
  if (time < lag.points.at(-1)![0] + lag.gap) return lag;
  const points = [...lag.points, [time, now] as const];
  if (points.length <= MAX_POINTS) return { ...lag, points };
  return { ...lag, points: points.filter((_, i) => i % 2 === 0), gap: 2 * lag.gap };
}

/** Steady traffic is exactly one event per second only at this latency. */
const STEADY_LATENCY: Micros = 100 * MILLISECOND;
/** Even a projection that keeps up can be this many events behind, because they're still in transit. */
const IN_TRANSIT = 2;
/** Interventions of these types change the traffic without leaving a fault in effect. */
const MANUAL = new Set(["client", "drop", "delay", "fire"]);

/** Describes why events don't arrive at one per second, or why the projection can't apply them at full speed. */
function formulaFault(
  { restarted, speed }: Lag,
  { events }: StepView,
  world: World,
): string | null {
  const { network, nodes, settings } = world;
  const { traffic, workload } = settings.parameters;
  if (traffic !== "steady" || workload !== "on") return "the traffic isn’t one event per second";
  if (restarted !== null && speed !== numberOf(settings.parameters["speed"]))
    return "the speed changed while the projection was catching up";
  for (const { type, data } of events) {
    if (type === "restart" && data.wiped) return "a disk was wiped";
    if (type === "intervention" && MANUAL.has(data.what.type))
      return "you changed the traffic manually";
  }
  for (const [from, to] of network.directions()) {
    const { latency } = network.link(from, to)!.conditions;
    const isFixed =
      latency.type === "fixed" || (latency.type === "uniform" && latency.low === latency.high);
    if (!isFixed || maxLatency(latency) !== STEADY_LATENCY) return "the latency isn’t 100 ms";
  }
  const others = nodes.map(({ spec }) => spec.id).filter((id) => id !== VIEW);
  const fault =
    groupFault(world, others) ??
    (restarted === null ? null : (nodeFault(world, VIEW) ?? linkFault(world, QUEUE, VIEW)));
  return fault === null ? null : `the measurement includes a period in which ${fault}`;
}

/**
 * Returns the length of the latest outage and the time to catch up, as measured and as computed, in seconds. If there
 * is no computed time, `fault` says why.
 */
export function outageOf({ crashed, restarted, caughtUp, speed, fault: failed }: Lag) {
  if (crashed === null || restarted === null) return null;
  const outage = (restarted - crashed) / SECOND;
  // Steady traffic is one event a second, so the speed is also the ratio of the two rates.
  const fault =
    failed ??
    (speed > 1 ? null : "the projection is no faster than the traffic and never catches up");
  return {
    outage,
    took: caughtUp === null ? null : (caughtUp - restarted) / SECOND,
    computed: fault === null ? outage / (speed - 1) : null,
    fault,
  };
}

export const lag = defineMetric<Lag>({
  id: "lag",
  start: () => ({
    points: [[0, 0]],
    gap: 0.25,
    crashed: null,
    restarted: null,
    caughtUp: null,
    speed: 0,
    fault: null,
  }),
  on: {
    crash(state, { node, time }, world) {
      if (node !== VIEW) return state;
      const fault =
        lagOf(world) > IN_TRANSIT ? "the projection was already behind when it crashed" : null;
      return { ...state, crashed: time, restarted: null, caughtUp: null, fault };
    },
    restart: (state, { node, time }, world) =>
      node === VIEW ? { ...sampled(state, world), restarted: time } : state,
    log: {
      appended: (state, _, __, world) => sampled(state, world),
      applied(state, _, { time }, world) {
        // A projection that is cut off from the queue is idle too, but it hasn't caught up.
        const isIdle = world.node(VIEW).stateName === "idle";
        const isOver = state.restarted !== null && isIdle && lagOf(world) <= IN_TRANSIT;
        return { ...sampled(state, world), caughtUp: state.caughtUp ?? (isOver ? time : null) };
      },
    },
  },
  step(before, step, world) {
    if (before.crashed === null || before.caughtUp !== null) return before;
    const speed = numberOf(world.settings.parameters["speed"]);
    const state = before.restarted === world.time ? { ...before, speed } : before;
    const fault = state.fault ?? formulaFault(state, step, world);
    return fault === state.fault ? state : { ...state, fault };
  },
  read: (_, world) => [
    metricValue("events", "events", logOf(world).length, { kind: "current" }),
    metricValue("lag", "projection lag", lagOf(world), { kind: "current" }),
  ],
  plots(state) {
    const { outage = 0, computed = null, fault = null } = outageOf(state) ?? {};
    const back = (state.restarted ?? 0) / SECOND;
    const formula = (took: number) =>
      publishedSeries("formula", "formula", "line", [
        [back - outage, 0],
        [back, outage],
        [back + took, 0],
      ]);
    return [
      {
        id: "behind",
        title: "Events waiting",
        x: axis("seconds", { from: 0 }),
        y: axis("events", { from: 0 }),
        series: [
          measuredSeries("run", "backlog", "line", state.points),
          ...(computed === null ? [] : [formula(computed)]),
        ],
        ...(fault !== null && { note: formulaNote(fault) }),
      },
    ];
  },
  figure(state) {
    const times = outageOf(state);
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
      ...(times.fault !== null && { note: formulaNote(times.fault) }),
    };
  },
});
