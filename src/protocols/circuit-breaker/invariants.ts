/** The guarantees of a circuit breaker, a retry budget, and jitter. */
import {
  defineChecks,
  HOLDS,
  SECOND,
  violated,
  formatSeconds,
  notChecked,
  World,
  type CheckResult,
  type EventId,
  type LogEvents,
  type Micros,
  type NodeId,
  type Request,
  type Settings,
  type TraceEvent,
} from "#sdk";
import { invariantInfo, verdicts } from "./text.ts";
import { BREAKER, CALLER, JITTER, RETRY_BUDGET, type CallerConfig } from "./state.ts";
import { triggerIn } from "./selectors.ts";

const { defineInvariant, defineMonitor } = defineChecks<LogEvents, Request>();

type Rules = Settings["rules"];

/** Returns whether one of these rules was just turned back on. Earlier violations don't count against it. */
function restored(before: Rules, now: Rules, ...names: readonly string[]): boolean {
  return before !== now && names.some((name) => before[name] === false && now[name] !== false);
}

/** How long the service has to recover after the trigger ends. */
export const RECOVERY: Micros = 10 * SECOND;
/** How many requests are checked together, and the fraction of them that must succeed. */
const SAMPLE = 30;
const MIN_GOODPUT_SHARE = 0.5;

interface Goodput {
  readonly rules: Rules;
  /** When the last trigger ended, or null while one is active. */
  readonly calm: Micros | null;
  /** The active trigger, as a clause. */
  readonly obstacle: string | null;
  /** Whether each request that began after the recovery period succeeded, from oldest to newest. */
  readonly ended: readonly boolean[];
  readonly result: CheckResult;
}

/** Returns whether an intervention could trigger an overload without leaving a lasting fault, as a dropped message can. */
function disturbs(event: TraceEvent): boolean {
  return event.type === "intervention" && !["set", "rule", "heal"].includes(event.data.what.type);
}

const obstacleIn = (world: World): string | null =>
  triggerIn(world) ??
  (world.settings.parameters["workload"] === "off" ? "automatic requests are off" : null);

/** Checks that an overload doesn't outlast its trigger. */
export const goodputReturns = defineMonitor<Goodput>({
  ...invariantInfo.goodputReturns,
  start: (world) => ({
    rules: world.settings.rules,
    calm: obstacleIn(world) === null ? 0 : null,
    obstacle: obstacleIn(world),
    ended: [],
    result: HOLDS,
  }),
  step(state, { events }, world) {
    let next = state;
    const { rules } = world.settings;
    if (rules !== state.rules) {
      next = { ...next, rules };
      if (restored(state.rules, rules, BREAKER, JITTER, RETRY_BUDGET))
        next = { ...next, calm: null, ended: [], result: HOLDS };
    }
    const obstacle = obstacleIn(world);
    const calm = obstacle === null;
    if (obstacle !== next.obstacle) next = { ...next, obstacle };
    if (calm !== (next.calm !== null) || (calm && events.some(disturbs)))
      next = { ...next, calm: calm ? world.time : null, ended: [] };
    const since = next.calm;
    if (since === null || next.result.verdict === "violated") return next;
    for (const event of events) {
      if (event.type !== "return" || event.data.began < since + RECOVERY) continue;
      const ended = [...next.ended, event.data.outcome === "ok"].slice(-SAMPLE);
      next = { ...next, ended };
      const answered = ended.filter(Boolean).length;
      if (ended.length < SAMPLE || answered >= MIN_GOODPUT_SHARE * SAMPLE) continue;
      const result: CheckResult = {
        verdict: "violated",
        ...verdicts.stillOverloaded(since, SAMPLE, answered),
        nodes: [event.node!],
        events: [event.data.call, event.id],
      };
      return { ...next, result };
    }
    return next;
  },
  check({ result, obstacle, calm, ended }) {
    if (result !== HOLDS) return result;
    if (obstacle !== null) return notChecked(obstacle);
    if (ended.length >= SAMPLE) return HOLDS;
    return notChecked(
      `it needs ${SAMPLE} requests that began after ${formatSeconds(calm! + RECOVERY)}`,
    );
  },
});

interface Sent {
  readonly requests: number;
  readonly retries: number;
}

interface Amplification {
  readonly rules: Rules;
  readonly sent: ReadonlyMap<NodeId, Sent>;
}

/** Checks that a caller's retries are at most 10% of its requests, plus the reserve. */
export const retriesBounded = defineInvariant<Amplification>({
  ...invariantInfo.retriesBounded,
  start: ({ settings: { rules } }) => ({ rules, sent: new Map() }),
  on: {
    crash: ({ rules, sent }, { node }) => ({
      rules,
      sent: new Map([...sent].filter(([caller]) => caller !== node)),
    }),
    send: {
      Request({ rules, sent }, { attempt }, { id, node }, world) {
        const before = sent.get(node) ?? { requests: 0, retries: 0 };
        const requests = before.requests + (attempt === 1 ? 1 : 0);
        const retries = before.retries + (attempt === 1 ? 0 : 1);
        const { saved, ratio } = world.node(node).spec.config as CallerConfig;
        if (retries <= saved + ratio * requests + 1e-9)
          return { rules, sent: new Map(sent).set(node, { requests, retries }) };
        return violated({
          ...verdicts.overBudget(node, retries, requests, saved),
          nodes: [node],
          events: [id],
        });
      },
    },
  },
  step(state, _, { settings: { rules } }) {
    if (rules === state.rules) return state;
    return { rules, sent: restored(state.rules, rules, RETRY_BUDGET) ? new Map() : state.sent };
  },
});

/** The number of simultaneous retries from one caller that counts as a thundering herd. */
const HERD = 3;

interface Herd {
  /** The time of the last intervention. Retries that it causes at that instant don't count. */
  readonly intervenedAt: Micros;
  readonly last: ReadonlyMap<
    NodeId,
    { readonly time: Micros; readonly events: readonly EventId[] }
  >;
}

/** Checks that attempts that fail together aren't retried together. */
export const retriesSpread = defineInvariant<Herd>({
  ...invariantInfo.retriesSpread,
  start: () => ({ intervenedAt: -1, last: new Map() }),
  on: {
    intervention: (state, { time }) => ({ ...state, intervenedAt: time }),
    send: {
      Request(state, { attempt }, { id, node, time }, world) {
        const { intervenedAt, last } = state;
        if (attempt < 2 || time === intervenedAt || world.node(node).spec.kind !== CALLER)
          return state;
        const before = last.get(node);
        const events = [...(before?.time === time ? before.events : []), id];
        if (events.length < HERD)
          return { intervenedAt, last: new Map(last).set(node, { time, events }) };
        return violated({ ...verdicts.herd(node, events.length, time), nodes: [node], events });
      },
    },
  },
});
