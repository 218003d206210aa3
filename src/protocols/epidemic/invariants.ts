/** What rumour mongering with anti-entropy behind it promises, as monitors. */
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

/** So many nodes at most are named as proof. */
const NAMED = 12;

/**
 * After so many nights without trouble nobody is left who has not heard: each night a share s of members that lack the update becomes
 * at most s² (who lacks it must meet another who does), and what is found missing is a rumour again. Starting with a single one of
 * a thousand who knows, six leave somebody out less than once in 10⁸ times.
 */
const ANTI_ENTROPY_PERIODS = 6;

/** Returns how long `up` running members may take. Contacts with the others are wasted, so fewer members take longer. */
function boundOf(world: World, up: number): Micros {
  const { night, round } = configIn(world);
  const slowdown = (world.nodes.length - 1) / (up - 1);
  return Math.ceil((slowdown * (ANTI_ENTROPY_PERIODS + 1) * night * round) / 0.9);
}

/** Describes a fault among the running members. Every message has to arrive before its sender's next turn. */
function faultIn(world: World): string | null {
  const running = world.nodes.filter(({ status }) => status === "up");
  return faultAmong(world, running, { maxDelay: configIn(world).round });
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
  readonly fault: string | null;
  /** Since when nothing has changed but who knows. */
  readonly since: Micros;
  /** The latest event that has to do with it. */
  readonly event: EventId;
  readonly result: CheckResult;
}

const NO_UPDATE = notChecked("there’s no update yet");
const NO_SOURCE = notChecked("no running member has the update");
const SPREADING = notChecked("the update still has time to spread");

/** Every member that is up and can be reached learns the newest update, in the end. */
export const everyoneHears: Monitor<Hearing> = {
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
    const anew = touched || census.newest !== state.census.newest;
    const fault = touched ? faultIn(world) : state.fault;
    const since = anew ? world.time : state.since;
    const event = step.events.at(-1)?.id ?? state.event;
    const wasComplete = !anew && census.known === census.up && state.census.known === census.up;
    const result = wasComplete
      ? state.result
      : checked(census, { fault, since, event }, state.result, world);
    if (census === state.census && !anew && result === state.result) return state;
    return { census, fault, since, event, result };
  },
  check: (state) => state.result,
};

function checked(
  census: Census,
  { fault, since, event }: Pick<Hearing, "fault" | "since" | "event">,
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
  const backed = world.settings.rules[ANTI_ENTROPY] !== false;
  const late = world.time - since > boundOf(world, up);
  const died = !backed && infective === 0 && traveling === 0;
  if (!died && !(late && (backed || fault !== null))) {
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
      ...verdicts.notHeard(missing, backed, world.time, newest.origin, world.time - since),
      ...proof,
    };
  const seen = `The update from ${newest.origin} hasn’t reached every running member.`;
  return notGuaranteed({ eli5: seen, expert: seen, ...proof }, fault);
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
    const excuse = "But a disk was wiped, and this holds only while disks survive.";
    return { census, wiped, result: newest === wiped ? outOfModel(result, excuse) : result };
  },
  check: (state) => state.result,
};
