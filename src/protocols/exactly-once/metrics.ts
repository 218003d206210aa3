/** Counts the transfers that succeeded, happened twice, or never happened. */
import { defineChecks, errorCount, metricValue, type Annotation, type EventId } from "#sdk";
import { annotations } from "./text.ts";
import { afterStep, isOver, timesDone, type Effects, type TransferEffects } from "./effects.ts";
import { totalOf } from "./state.ts";
import { accountsOf, openingOf } from "./selectors.ts";

interface Tally {
  readonly effects: Effects;
  /** The number of acknowledged transfers. `twice` and `never` hold the IDs of `call` events. */
  readonly done: number;
  readonly twice: ReadonlySet<EventId>;
  readonly never: ReadonlySet<EventId>;
  /** The duplicates that have been pointed out at their client, which happens once it has its response. */
  readonly annotated: ReadonlySet<EventId>;
  /** The sum of all balances at the start. `total` is the current sum. */
  readonly opening: number;
  readonly total: number;
  /** The latest remark for the canvas. */
  readonly annotation: Annotation | null;
}

function annotateDuplicate(transfer: TransferEffects): Annotation {
  const { client, op, to, amount } = transfer;
  return {
    node: client,
    ...annotations.paidTwice(client, to, amount, op, timesDone(transfer)),
    cause: transfer.debits.at(-1) ?? transfer.call,
  };
}

function annotateMissing(transfer: TransferEffects): Annotation {
  const { client, op, to, amount } = transfer;
  return { node: client, ...annotations.notPaid(client, to, amount, op), cause: transfer.notified };
}

/** Counts the outcomes of transfers and the total amount of money. */
export const transferTally = defineChecks().defineMetric<Tally>({
  id: "transfers",
  start: (world) => ({
    effects: new Map(),
    done: 0,
    twice: new Set(),
    never: new Set(),
    annotated: new Set(),
    opening: totalOf(openingOf(world)),
    total: totalOf(accountsOf(world)),
    annotation: null,
  }),
  on: {
    return: (tally, { data }) =>
      data.outcome === "ok" ? { ...tally, done: tally.done + 1 } : tally,
  },
  step(state, step, world) {
    if (step.events.length === 0) return state;
    const effects = afterStep(state.effects, step, world);
    let next = effects === state.effects ? state : { ...state, effects, annotation: null };
    const total = totalOf(accountsOf(world));
    if (total !== next.total) next = { ...next, total };
    for (const transfers of effects.values())
      for (const transfer of transfers) {
        const { call } = transfer;
        if (timesDone(transfer) > 1 && !next.twice.has(call))
          next = { ...next, twice: new Set(next.twice).add(call) };
        if (next.twice.has(call) && transfer.outcome !== null && !next.annotated.has(call))
          next = {
            ...next,
            annotated: new Set(next.annotated).add(call),
            annotation: annotateDuplicate(transfer),
          };
        if (
          transfer.abandoned &&
          timesDone(transfer) === 0 &&
          !next.never.has(call) &&
          isOver(transfer, world)
        )
          next = {
            ...next,
            never: new Set(next.never).add(call),
            annotation: annotateMissing(transfer),
          };
      }
    return next;
  },
  read: ({ done, twice, never, opening, total }) => [
    metricValue("done", "acknowledged", done),
    errorCount("twice", "paid twice", twice.size),
    errorCount("never", "never paid", never.size),
    metricValue("total", "total coins", total, {
      kind: "current",
      tone: total === opening ? "plain" : "bad",
    }),
  ],
  annotate: ({ annotation }, before) => (annotation === before.annotation ? null : annotation),
});
