/** The guarantees of rumor mongering backed by anti-entropy. */
import {
  HOLDS,
  notChecked,
  notGuaranteed,
  outOfModel,
  type CheckResult,
  type EventId,
  type Micros,
  type Monitor,
  type World,
} from "#sdk";
import { faultAmong } from "./assumptions.ts";
import { startCensus, stoppedWithout, takeCensus, type Census } from "./census.ts";
import { invariantInfo, verdicts } from "./text.ts";
import { isSame, type News } from "./messages.ts";
import { ANTI_ENTROPY } from "./state.ts";
import { configIn, newsOf, newsOnDisk } from "./selectors.ts";

/** The most nodes that a violation lists as evidence. */
const MAX_NAMED = 12;

/**
 * The number of fault-free anti-entropy periods within which every member should have the update. Each period
 * reduces the susceptible fraction s to at most s², and restarts the rumor. Starting from one member in 1,000, six
 * periods miss a member less than once in 10⁸ runs.
 */
const ANTI_ENTROPY_PERIODS = 6;

/** Returns how long `up` running members may take. Contacts with the others are wasted, so fewer members take longer. */
function boundOf(world: World, up: number): Micros {
  const { antiEntropyPeriod, round } = configIn(world);
  const slowdown = (world.nodes.length - 1) / (up - 1);
  return Math.ceil((slowdown * (ANTI_ENTROPY_PERIODS + 1) * antiEntropyPeriod * round) / 0.9);
}

/** Describes a fault among the running members. Every message has to arrive before its sender's next turn. */
function faultIn(world: World): string | null {
  const running = world.nodes.filter(({ status }) => status === "up");
  return faultAmong(world, running, { maxDelay: configIn(world).round });
}

function namesWhere(world: World, test: (state: unknown) => boolean): string[] {
  const names: string[] = [];
  for (const { spec, status, state } of world.nodes)
    if (names.length < MAX_NAMED && status === "up" && test(state)) names.push(spec.id);
  return names;
}

// ── Everyone hears ────────────────────────────────────────────────────────────────────────────────────────────

interface Delivery {
  readonly census: Census;
  readonly fault: string | null;
  /** The time of the last intervention, error, or new update. */
  readonly since: Micros;
  /** The latest relevant event. */
  readonly event: EventId;
  readonly result: CheckResult;
}

const NO_UPDATE = notChecked("there’s no update yet");
const NO_SOURCE = notChecked("no running node has the update");
const SPREADING = notChecked("the update still has time to spread");

/** Checks that every running, reachable member eventually gets the newest update. */
export const everyoneHears: Monitor<Delivery> = {
  ...invariantInfo.everyoneHears,
  start: (world) => ({
    census: startCensus(world),
    fault: null,
    since: 0,
    event: 0,
    result: NO_UPDATE,
  }),
  observe(state, step, world) {
    const census = takeCensus(state.census, step, world);
    const touched = step.events.some(({ type }) => type === "intervention" || type === "error");
    if (census === state.census && !touched && census.known === census.up) return state;
    const restarts = touched || census.newest !== state.census.newest;
    const fault = touched ? faultIn(world) : state.fault;
    const since = restarts ? world.time : state.since;
    const event = step.events.at(-1)?.id ?? state.event;
    const wasComplete = !restarts && census.known === census.up && state.census.known === census.up;
    const result = wasComplete
      ? state.result
      : checkDelivery(census, { fault, since, event }, state.result, world);
    if (census === state.census && !restarts && result === state.result) return state;
    return { census, fault, since, event, result };
  },
  check: (state) => state.result,
};

function checkDelivery(
  census: Census,
  { fault, since, event }: Pick<Delivery, "fault" | "since" | "event">,
  before: CheckResult,
  world: World,
): CheckResult {
  const { newest, up, known, infective, traveling } = census;
  if (newest === null) return NO_UPDATE;
  if (known === 0) return NO_SOURCE;
  if (known === up) {
    const [absent] = stoppedWithout(census, world);
    return absent ? notChecked(`${absent.spec.id} lacks the update and isn’t running`) : HOLDS;
  }
  const antiEntropy = world.settings.rules[ANTI_ENTROPY] !== false;
  const late = world.time - since > boundOf(world, up);
  const died = !antiEntropy && infective === 0 && traveling === 0;
  if (!died && !(late && (antiEntropy || fault !== null))) {
    if (fault === null) return SPREADING;
    return before.reason === fault ? before : notChecked(fault);
  }
  if (before.verdict === "violated" && (before.guaranteed === false) === (fault !== null))
    return before;
  const proof = {
    nodes: namesWhere(world, (state) => !isSame(newsOf(state), newest)),
    events: event > 0 ? [event] : [],
  };
  const missing = up - known;
  if (fault === null)
    return {
      verdict: "violated",
      ...verdicts.notHeard(missing, antiEntropy, world.time, newest.origin, world.time - since),
      ...proof,
    };
  const seen = `The update from ${newest.origin} hasn’t reached every running node.`;
  return notGuaranteed({ eli5: seen, expert: seen, ...proof }, fault);
}

// ── Nothing is forgotten ──────────────────────────────────────────────────────────────────────────────────────

interface Durability {
  readonly census: Census;
  /** The newest update at the time that a disk was wiped. Its loss is outside the fault model. */
  readonly wiped: News | null;
  readonly result: CheckResult;
}

/** Checks that the newest update is always in a member's memory, on a disk, or in flight. */
export const nothingForgotten: Monitor<Durability> = {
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
      census.holders === 0 &&
      census.traveling === 0 &&
      !world.nodes.some((node) => isSame(newsOnDisk(node), newest));
    if (!isLost) return { census, wiped, result: HOLDS };
    if (state.result !== HOLDS) return { ...state, census };
    const event = step.events.find(({ type }) => type === "crash" || type === "drop");
    const result: CheckResult = {
      verdict: "violated",
      ...verdicts.forgotten(newest.origin),
      nodes: [newest.origin],
      events: event ? [event.id] : [],
    };
    const reason = "But a disk was wiped, and this holds only while disks survive.";
    return { census, wiped, result: newest === wiped ? outOfModel(result, reason) : result };
  },
  check: (state) => state.result,
};
