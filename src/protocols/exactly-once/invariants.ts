/**
 * What must hold of transfers. The first is what a bank's auditors look at, the others are what its clients care for, and the first says
 * nothing of them: money that is moved twice is still all there.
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

// ── Money ─────────────────────────────────────────────────────────────────────────────────────────────────────

interface Money {
  readonly opening: number;
  /** The last write that moved money. */
  readonly moved: EventId;
}

/** Coins in all accounts, and those of a transfer whose debit is written and whose credit is going to be. */
function moneyIn(world: World): number {
  const job = bankOf(world)?.job;
  const between = job && job.debited && !job.credited ? job.request.amount : 0;
  return totalOf(accountsOf(world)) + between;
}

/** A transfer creates no money and destroys none, crash or not. */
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

// ── How often ─────────────────────────────────────────────────────────────────────────────────────────────────

interface Counted {
  /** The guarantee in force. A transfer is held to the one under which it was asked for. */
  readonly guarantee: Guarantee;
  readonly effects: Effects;
  readonly result: CheckResult;
  /** What is broken had been promised. It stays broken, whatever is promised later. */
  readonly broken: boolean;
}

/**
 * Defines a guarantee about what becomes of each transfer.
 *
 * @param wrong - Returns what is wrong with a transfer, or null.
 * @param missed - Describes what a step did that can't be checked because its transfer was discarded, or returns null.
 */
function ofTransfers(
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
      broken: false,
    }),
    step(state, step, world) {
      let next = state;
      const guarantee = guaranteeIn(world);
      // What was done without a promise says nothing of the present one.
      if (guarantee !== state.guarantee)
        next = { ...state, guarantee, result: state.broken ? state.result : HOLDS };
      const effects = afterStep(next.effects, step, world);
      if (effects !== next.effects) next = { ...next, effects };
      if (next.result.verdict === "violated" || step.events.length === 0) return next;
      for (const transfers of effects.values())
        for (const transfer of transfers) {
          const result = wrong(transfer, world);
          if (!result) continue;
          const broken = guaranteed({
            ...world.settings,
            parameters: { mode: transfer.guarantee },
          });
          if (broken) return { ...next, result: { ...result, guaranteed: true }, broken };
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

/** No transfer takes effect more than once, and one that was refused takes none. */
export const atMostOnce = ofTransfers(
  {
    ...invariantInfo.atMostOnce,
    guaranteed: ({ parameters }) => parameters["mode"] !== "at-least-once",
  },
  (transfer) => {
    const { client, op, to, amount, guarantee, outcome } = transfer;
    const done = timesDone(transfer);
    if (done <= (outcome === "fail" ? 0 : 1)) return null;
    return {
      verdict: "violated",
      ...verdicts.tooOften(done > 1, client, to, amount, op, guarantee),
      nodes: [client],
      events: eventsOf(transfer),
    };
  },
  missedMove,
);

/** A transfer that its client believes done is done, and none is given up that will never be. */
export const atLeastOnce = ofTransfers(
  {
    ...invariantInfo.atLeastOnce,
    guaranteed: ({ parameters }) => parameters["mode"] !== "at-most-once",
  },
  (transfer, world) => {
    const { client, op, to, amount, guarantee, outcome, abandoned, credits } = transfer;
    if (credits.length > 0) return null;
    if (outcome !== "ok" && !(abandoned && isOver(transfer, world))) return null;
    return {
      verdict: "violated",
      ...verdicts.neverDone(outcome === "ok", client, to, amount, op, guarantee),
      nodes: [client],
      events: eventsOf(transfer),
    };
  },
);
