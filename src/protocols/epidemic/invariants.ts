/** What rumour mongering with anti-entropy behind it promises, as monitors. */
import {
  HOLDS,
  maxLatency,
  TRUE_RATE,
  type CheckResult,
  type EventId,
  type Link,
  type Micros,
  type Monitor,
  type Network,
  type World,
} from "#sdk";
import { startCensus, takeCensus, type Census } from "./census.ts";
import { invariantInfo, verdicts } from "./text.ts";
import { isSame, type News } from "./messages.ts";
import { ANTI_ENTROPY } from "./state.ts";
import { configIn, newsOf, newsOnDisk } from "./selectors.ts";

/** So many nodes at most are named as proof. */
const NAMED = 12;

/**
 * After so many nights without trouble nobody is left who has not heard: each night a share s of members that lack the update becomes
 * at most s² (who lacks it must meet another who does), and what is found missing is a rumour again. Starting with a single one of
 * a thousand who knows, six leave somebody out less than once in 10⁸ times.
 */
const ANTI_ENTROPY_PERIODS = 6;

export function boundOf(world: World): Micros {
  const { night, round } = configIn(world);
  return Math.ceil(((ANTI_ENTROPY_PERIODS + 1) * night * round) / 0.9);
}

const reliabilityCache = new WeakMap<Network, boolean>();

/** Whether every message arrives before its sender's next turn. Looks at the links that hands have touched, and at one for all others. */
function isReliable(network: Network, round: Micros): boolean {
  const known = reliabilityCache.get(network);
  if (known !== undefined) return known;
  const isFine = (link: Link | null): boolean => {
    if (link === null) return true;
    const { cut, held, conditions } = link;
    return !cut && !held && conditions.loss === 0 && maxLatency(conditions.latency) <= round;
  };
  let result = network.partition === null && isFine(network.link(0, 1));
  for (const [from, to] of network.touched()) result &&= isFine(network.link(from, to));
  reliabilityCache.set(network, result);
  return result;
}

/** Whether nothing is wrong among those who are up. */
function isCalm(world: World): boolean {
  return (
    !world.holdTimers &&
    isReliable(world.network, configIn(world).round) &&
    world.nodes.every(
      ({ status, slow, traitor, clock: { rate } }) =>
        status !== "up" ||
        (slow === 0 && traitor === null && rate > 0.9 * TRUE_RATE && rate < 1.1 * TRUE_RATE),
    )
  );
}

function namesWhere(world: World, test: (state: unknown) => boolean): string[] {
  const names: string[] = [];
  for (const { spec, status, state } of world.nodes)
    if (names.length < NAMED && status === "up" && test(state)) names.push(spec.id);
  return names;
}

// ── Everyone hears ────────────────────────────────────────────────────────────────────────────────────────────

interface Hearing {
  readonly census: Census;
  readonly calm: boolean;
  /** Since when nothing has changed but who knows. */
  readonly since: Micros;
  /** The latest event that has to do with it. */
  readonly event: EventId;
  readonly result: CheckResult;
}

/** Every member that is up and can be reached learns the newest update, in the end. */
export const everyoneHears: Monitor<Hearing> = {
  ...invariantInfo.everyoneHears,
  start: (world) => ({
    census: startCensus(world),
    calm: true,
    since: 0,
    event: 0,
    result: HOLDS,
  }),
  observe(state, step, world) {
    const census = takeCensus(state.census, step, world);
    const touched = step.events.some(({ type }) => type === "intervention" || type === "error");
    if (census === state.census && !touched && census.known === census.up) return state;
    const anew = touched || census.newest !== state.census.newest;
    const calm = touched ? isCalm(world) : state.calm;
    const since = anew ? world.time : state.since;
    const event = step.events.at(-1)?.id ?? state.event;
    const result = checked(census, { calm, since, event }, state.result, world);
    if (census === state.census && !anew && result === state.result) return state;
    return { census, calm, since, event, result };
  },
  check: (state) => state.result,
};

function checked(
  { newest, up, known, infective, traveling }: Census,
  { calm, since, event }: Pick<Hearing, "calm" | "since" | "event">,
  before: CheckResult,
  world: World,
): CheckResult {
  // Where nobody who is up knows it, nobody can tell it.
  if (newest === null || known === 0 || known === up || !calm) return HOLDS;
  const backed = world.settings.rules[ANTI_ENTROPY] !== false;
  const late = world.time - since > boundOf(world);
  if (backed ? !late : infective > 0 || traveling > 0) return HOLDS;
  if (before.verdict === "violated") return before;
  const missing = up - known;
  return {
    verdict: "violated",
    ...verdicts.notHeard(missing, backed, world.time, newest.origin, world.time - since),
    nodes: namesWhere(world, (state) => !isSame(newsOf(state), newest)),
    events: event > 0 ? [event] : [],
  };
}

// ── Nothing is forgotten ──────────────────────────────────────────────────────────────────────────────────────

interface Keeping {
  readonly census: Census;
  /** An update whose disk a hand has wiped: nobody promises that. */
  readonly wiped: News | null;
  readonly result: CheckResult;
}

/** An update that a site has taken in is somewhere: in a memory, on a disk, or on its way. */
export const nothingForgotten: Monitor<Keeping> = {
  ...invariantInfo.nothingForgotten,
  start: (world) => ({ census: startCensus(world), wiped: null, result: HOLDS }),
  observe(state, step, world) {
    const census = takeCensus(state.census, step, world);
    const restart = step.events.find(({ type }) => type === "restart");
    const wiping = restart?.type === "restart" && restart.data.wiped;
    if (census === state.census && !wiping) return state;
    const wiped = wiping ? census.newest : state.wiped;
    const { newest } = census;
    const isLost =
      newest !== null &&
      newest !== wiped &&
      census.holders === 0 &&
      census.traveling === 0 &&
      !world.nodes.some((node) => isSame(newsOnDisk(node), newest));
    if (!isLost) return { census, wiped, result: HOLDS };
    if (state.result.verdict === "violated") return { ...state, census };
    const event = step.events.find(({ type }) => type === "crash" || type === "drop");
    return {
      census,
      wiped,
      result: {
        verdict: "violated",
        ...verdicts.forgotten(newest.origin),
        nodes: [newest.origin],
        events: event ? [event.id] : [],
      },
    };
  },
  check: (state) => state.result,
};
