/**
 * Tracks each order for the checks: which generals were loyal while it ran, and what each lieutenant decided.
 *
 * The theorem covers only traitors, so every other fault is blamed on a general, as in §6 of the paper. A general
 * counts as disloyal for an order if it's crashed, paused, or slow, if its clock or timer is off, or if one of its
 * messages is lost or late.
 */
import {
  HOLDS,
  listOf,
  offsetOf,
  TRUE_RATE,
  notChecked,
  type CheckResult,
  type EventId,
  type Micros,
  type NodeId,
  type NodeState,
  type ViolationEvidence,
  type StepView,
  type TraceEvent,
  type World,
} from "#sdk";
import { verdicts } from "./text.ts";
import { usesSignatures, type GeneralsMessage, type Plan } from "./messages.ts";
import { beginOf, endOfRound, numberAt, type Schedule } from "./schedule.ts";
import { commanders, LIEUTENANT, lieutenants } from "./selectors.ts";

/** A general's decision and the event that shows it. */
export interface Decision {
  readonly plan: Plan;
  readonly event: EventId;
}

/** The state of the current order. */
export interface OrderOutcome {
  /** The order's number, or 0 before the first. */
  readonly number: number;
  /** The m of OM(m). */
  readonly depth: number;
  /** The disloyal generals, in the order in which they were detected. */
  readonly disloyal: readonly NodeId[];
  /** The generals that already count as disloyal for the next order. */
  readonly next: readonly NodeId[];
  readonly ordered: Decision | null;
  readonly obeyed: Readonly<Record<NodeId, Decision>>;
  /** Whether all loyal lieutenants have decided or the next order has begun. */
  readonly over: boolean;
}

export const INITIAL_OUTCOME: OrderOutcome = {
  number: 0,
  depth: 0,
  disloyal: [],
  next: [],
  ordered: null,
  obeyed: {},
  over: true,
};

/** The current order after a step. `ended` is the order that the step finished, if any. */
export interface Progress {
  readonly outcome: OrderOutcome;
  readonly ended: OrderOutcome | null;
}

/** Updates the current order after one simulation step. */
export function advanceOutcome(before: OrderOutcome, step: StepView, world: World): Progress {
  const schedule = scheduleOf(world);
  const number = numberAt(schedule, world.time);
  let outcome = before;
  let ended: OrderOutcome | null = null;
  if (number > outcome.number) {
    if (!outcome.over) ended = { ...withDisloyal(outcome, undecided(outcome, world)), over: true };
    outcome = { ...INITIAL_OUTCOME, number, disloyal: outcome.next, over: false };
  }
  if (outcome.number === 0) {
    // If the user fires a timer before the first order, that order can begin too early.
    for (const event of step.events) outcome = withEvent(outcome, event, schedule);
    return { outcome, ended };
  }
  outcome = withDisloyal(outcome, nowDisloyal(world));
  for (const event of step.events) outcome = withEvent(outcome, event, schedule);
  outcome = withDecision(outcome, step);
  if (outcome.over || !allDecided(outcome, world)) return { outcome, ended };
  outcome = { ...withDisloyal(outcome, sendersInFlight(outcome, world)), over: true };
  return { outcome, ended: outcome };
}

function scheduleOf({ nodes }: World): Schedule {
  return nodes[0]!.spec.config as Schedule;
}

// ── Disloyal generals ─────────────────────────────────────────────────────────────────────────────────────────

function withDisloyal(outcome: OrderOutcome, some: readonly NodeId[]): OrderOutcome {
  const fresh = some.filter((id) => !outcome.disloyal.includes(id));
  return fresh.length === 0 ? outcome : { ...outcome, disloyal: [...outcome.disloyal, ...fresh] };
}

const NOBODY: readonly NodeId[] = [];

function nowDisloyal(world: World): readonly NodeId[] {
  if (world.holdTimers) return world.nodes.map(({ spec }) => spec.id);
  if (world.nodes.every((node) => isHealthy(node, world.time))) return NOBODY;
  return world.nodes.filter((node) => !isHealthy(node, world.time)).map(({ spec }) => spec.id);
}

function isHealthy({ status, slow, traitor, clock }: NodeState, time: Micros): boolean {
  return (
    status === "up" &&
    slow === 0 &&
    traitor === null &&
    clock.rate === TRUE_RATE &&
    offsetOf(clock, time) === 0
  );
}

/** Marks a general as disloyal if the event shows a fault. */
function withEvent(outcome: OrderOutcome, event: TraceEvent, schedule: Schedule): OrderOutcome {
  switch (event.type) {
    case "crash":
    case "restart":
    case "pause":
    case "resume":
      return event.node === null ? outcome : withDisloyal(outcome, [event.node]);
    case "intervention": {
      const { what } = event.data;
      if (what.type === "traitor" || what.type === "lie") return withDisloyal(outcome, [what.node]);
      return what.type === "fire"
        ? excludeFromNextOrder(withDisloyal(outcome, [what.node]), what.node)
        : outcome;
    }
    case "timer":
      return event.node === null || isAgreed(schedule, event.time)
        ? outcome
        : excludeFromNextOrder(withDisloyal(outcome, [event.node]), event.node);
    case "drop":
    case "held":
      return event.node === null
        ? outcome
        : withMissedMessage(outcome, event.node, event.peer, event.data.message);
    case "deliver":
      return event.peer === null || isPunctual(schedule, event)
        ? outcome
        : withMissedMessage(outcome, event.peer, event.node, event.data.message);
    default:
      return outcome;
  }
}

/** Marks a general as disloyal for the next order too, because it may begin that order at the wrong time. */
function excludeFromNextOrder(outcome: OrderOutcome, id: NodeId): OrderOutcome {
  return outcome.next.includes(id) ? outcome : { ...outcome, next: [...outcome.next, id] };
}

/** Blames the sender of a lost or late message, unless its receiver isn’t loyal anyway. */
function withMissedMessage(
  outcome: OrderOutcome,
  sender: NodeId,
  receiver: NodeId | null,
  message: unknown,
): OrderOutcome {
  const { number } = message as GeneralsMessage;
  if (number === outcome.number)
    return outcome.disloyal.includes(receiver!) ? outcome : withDisloyal(outcome, [sender]);
  return number > outcome.number ? excludeFromNextOrder(outcome, sender) : outcome;
}

/** Whether an order or one of its rounds begins or ends at this time. */
function isAgreed(schedule: Schedule, time: Micros): boolean {
  const passed = time - beginOf(schedule, numberAt(schedule, time));
  return time === schedule.first || (passed >= 0 && passed % schedule.round === 0);
}

function isPunctual(schedule: Schedule, event: TraceEvent & { readonly type: "deliver" }): boolean {
  const message = event.data.message as GeneralsMessage;
  const round = message.type === "Order" ? 0 : message.path.length - 1;
  const end = endOfRound(schedule, message.number, round);
  return event.time < end && event.time >= end - schedule.round;
}

/** Returns the generals whose messages are still in flight after everyone has decided. */
function sendersInFlight(
  { number, disloyal }: OrderOutcome,
  { packets, nodes }: World,
): readonly NodeId[] {
  return [...packets.values()]
    .filter(({ message }) => (message as GeneralsMessage).number === number)
    .filter(({ to }) => !disloyal.includes(nodes[to]!.spec.id))
    .map(({ from }) => nodes[from]!.spec.id);
}

/** Returns the lieutenants that haven't decided. */
function undecided({ obeyed }: OrderOutcome, world: World): readonly NodeId[] {
  return lieutenants.names(world).filter((id) => !Object.hasOwn(obeyed, id));
}

// ── Decisions ── ──────────────────────────────────────────────────────────────────────────────────────────────

function withDecision(outcome: OrderOutcome, { node, events }: StepView): OrderOutcome {
  const event = events.find(({ type }) => type === "stateName")?.id ?? events[0]?.id ?? 0;
  const commander = commanders.getContext(node);
  if (commander) {
    const { number, orders } = commander;
    return outcome.ordered !== null || number !== outcome.number || orders === null
      ? outcome
      : { ...outcome, ordered: { plan: orders, event } };
  }
  const lieutenant = lieutenants.getContext(node);
  if (lieutenant?.number !== outcome.number) return outcome;
  const { id, depth, obeys } = lieutenant;
  const after =
    depth === outcome.depth || outcome.disloyal.includes(id) ? outcome : { ...outcome, depth };
  return obeys === null || Object.hasOwn(after.obeyed, id)
    ? after
    : { ...after, obeyed: { ...after.obeyed, [id]: { plan: obeys, event } } };
}

function allDecided({ disloyal, obeyed }: OrderOutcome, { nodes }: World): boolean {
  return nodes.every(
    ({ spec }) =>
      spec.kind !== LIEUTENANT || disloyal.includes(spec.id) || Object.hasOwn(obeyed, spec.id),
  );
}

/** The loyal lieutenants and what they obeyed. */
export function loyalDecisions({
  obeyed,
  disloyal,
}: OrderOutcome): readonly (Decision & { readonly id: NodeId })[] {
  return Object.entries(obeyed).flatMap(([id, decision]) =>
    disloyal.includes(id) ? [] : [{ id, ...decision }],
  );
}

// ── Verdicts ──────────────────────────────────────────────────────────────────────────────────────────────────

/** Turns evidence into a verdict. It's a violation only if at most m generals were disloyal. */
export function resultOf(
  { disloyal, depth, number }: OrderOutcome,
  evidence: ViolationEvidence | null,
  world: World,
): CheckResult {
  // Generals that only count as disloyal because of a fault are left out of the comparison, but they may disagree.
  const isIncomplete =
    disloyal.length > depth && disloyal.some((id) => world.node(id).traitor === null);
  const algorithm = usesSignatures(world.settings) ? "SM" : "OM";
  if (evidence === null)
    return isIncomplete
      ? notChecked(`${algorithm}(${depth}) doesn’t tolerate faults in ${listOf(disloyal)}`)
      : HOLDS;
  const { nodes, events, eli5, expert } = evidence;
  if (disloyal.length <= depth) return { verdict: "violated", nodes, events, eli5, expert };
  return {
    verdict: "unknown",
    guaranteed: false,
    nodes,
    events,
    ...verdicts.tooManyTraitors(eli5, listOf(disloyal), depth, expert, number, algorithm),
  };
}
