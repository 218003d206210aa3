/**
 * The guarantees about transfers. An audit of the total can't replace the other two, because a duplicate payment
 * leaves the total unchanged.
 */
import {
  assuming,
  firstEventId,
  defineChecks,
  disksSurvive,
  HOLDS,
  notChecked,
  violated,
  type CheckResult,
  type EventId,
  type InvariantInfo,
  type Monitor,
  type StepView,
  type World,
} from "#sdk";
import {
  afterStep,
  isOver,
  missedMove,
  timesDone,
  type Effects,
  type TransferEffects,
} from "./effects.ts";
import { invariantInfo, verdicts, type bankLogEvents } from "./text.ts";
import type { Guarantee } from "./messages.ts";
import { totalOf } from "./state.ts";
import { accountsOf, bankIn, bankOf, openingOf } from "./selectors.ts";

interface Money {
  readonly opening: number;
  /** The last write that moved money. */
  readonly moved: EventId;
}

/** Returns the sum of all balances, plus any amount that has been debited and is about to be credited. */
function moneyIn(world: World): number {
  const job = bankOf(world)?.job;
  const between = job && job.debited && !job.credited ? job.request.amount : 0;
  return totalOf(accountsOf(world)) + between;
}

/** No transfer creates or destroys money, even if the bank crashes. */
export const moneyConserved = defineChecks<typeof bankLogEvents>().defineInvariant<Money>({
  ...invariantInfo.moneyConserved,
  assumes: [disksSurvive],
  start: (world) => ({ opening: totalOf(openingOf(world)), moved: 0 }),
  on: { log: { moved: (state, _, { id }) => ({ ...state, moved: id }) } },
  step(state, step, world) {
    const { opening, moved } = state;
    const total = moneyIn(world);
    if (total === opening || step.events.length === 0) return state;
    return violated({
      ...verdicts.wrongTotal(total, opening, world.time),
      nodes: [bankIn(world)],
      events: [moved, firstEventId(step)],
    });
  },
});

interface Counted {
  /** The current mode. Each transfer is checked against the mode in which it started. */
  readonly guarantee: Guarantee;
  readonly effects: Effects;
  readonly result: CheckResult;
  /** Whether a guaranteed property was violated. That verdict stays even if the mode changes. */
  readonly isFinal: boolean;
}

/**
 * Defines a guarantee about the outcome of each transfer.
 *
 * @param wrong - Returns what is wrong with a transfer, or null.
 * @param missed - Describes what a step did that can't be checked because its transfer was discarded, or returns null.
 */
function transferInvariant(
  info: InvariantInfo & Required<Pick<InvariantInfo, "guaranteed">>,
  wrong: (transfer: TransferEffects, world: World) => CheckResult | null,
  missed?: (effects: Effects, step: StepView) => string | null,
): Monitor {
  const { guaranteed } = info;
  const guaranteeIn = ({ settings }: World) => settings.parameters["mode"] as Guarantee;
  const monitor = defineChecks().defineMonitor<Counted>({
    ...info,
    start: (world) => ({
      guarantee: guaranteeIn(world),
      effects: new Map(),
      result: HOLDS,
      isFinal: false,
    }),
    step(state, step, world) {
      let next = state;
      const guarantee = guaranteeIn(world);
      // A violation that the old mode allowed says nothing about the new mode.
      if (guarantee !== state.guarantee)
        next = { ...state, guarantee, result: state.isFinal ? state.result : HOLDS };
      const effects = afterStep(next.effects, step, world);
      if (effects !== next.effects) next = { ...next, effects };
      if (next.result.verdict === "violated" || step.events.length === 0) return next;
      for (const transfers of effects.values())
        for (const transfer of transfers) {
          const result = wrong(transfer, world);
          if (!result) continue;
          const isFinal = guaranteed({
            ...world.settings,
            parameters: { mode: transfer.guarantee },
          });
          if (isFinal) return { ...next, result: { ...result, guaranteed: true }, isFinal };
          if (transfer.guarantee === guarantee) return { ...next, result };
        }
      const reason = missed?.(effects, step);
      return reason ? { ...next, result: notChecked(reason) } : next;
    },
    check: (state) => state.result,
  });
  return assuming(monitor, disksSurvive);
}

function eventsOf({ call, debits, credits, notified }: TransferEffects): readonly EventId[] {
  return [...new Set([call, ...debits, ...credits, notified])]
    .filter((id) => id > 0)
    .toSorted((a, b) => a - b);
}

/** No transfer takes effect more than once, and a refused transfer never takes effect. */
export const atMostOnce = transferInvariant(
  {
    ...invariantInfo.atMostOnce,
    guaranteed: ({ parameters }) => parameters["mode"] !== "at-least-once",
  },
  (transfer) => {
    const { client, op, to, amount, outcome } = transfer;
    const done = timesDone(transfer);
    if (done <= (outcome === "fail" ? 0 : 1)) return null;
    return {
      verdict: "violated",
      ...verdicts.tooOften(done > 1, client, to, amount, op),
      nodes: [client],
      events: eventsOf(transfer),
    };
  },
  missedMove,
);

/** Every acknowledged transfer took effect, and no client gives up on a transfer that never will. */
export const atLeastOnce = transferInvariant(
  {
    ...invariantInfo.atLeastOnce,
    guaranteed: ({ parameters }) => parameters["mode"] !== "at-most-once",
  },
  (transfer, world) => {
    const { client, op, to, amount, outcome, abandoned, credits } = transfer;
    if (credits.length > 0) return null;
    if (outcome !== "ok" && !(abandoned && isOver(transfer, world))) return null;
    return {
      verdict: "violated",
      ...verdicts.neverDone(outcome === "ok", client, to, amount, op),
      nodes: [client],
      events: eventsOf(transfer),
    };
  },
);
