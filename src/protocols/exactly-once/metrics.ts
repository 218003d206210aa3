/** What the guarantees come to, in numbers. */
import { defineChecks, errorCount, metricValue, type Annotation, type EventId } from "#sdk";
import { annotations } from "./text.ts";
import { afterStep, isOver, timesDone, type Effects, type TransferEffects } from "./effects.ts";
import { totalOf } from "./state.ts";
import { accountsOf, openingOf } from "./selectors.ts";

interface Tally {
  readonly effects: Effects;
  /** `call` events of transfers: of all that were answered “done”, of those that took effect twice, of those given up and never done. */
  readonly done: number;
  readonly twice: ReadonlySet<EventId>;
  readonly never: ReadonlySet<EventId>;
  /** Coins at the start, and now. */
  readonly opening: number;
  readonly total: number;
  /** What was last noticed. */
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

/** So many transfers of each client are drawn. */
const SHOWN = 2;

function doneBy(transfer: TransferEffects): string {
  const times = timesDone(transfer);
  return ["not paid", "paid once", "paid twice"][times] ?? `paid ${times} times`;
}

function describeOutcome({ outcome }: TransferEffects): string {
  if (outcome === null) return "no answer";
  return outcome === "ok" ? "“done”" : outcome === "fail" ? "“refused”" : "gave up";
}

/** Transfers done, done twice, never done; and the coins in all accounts. */
export const transferTally = defineChecks().defineMetric<Tally>({
  id: "transfers",
  start: (world) => ({
    effects: new Map(),
    done: 0,
    twice: new Set(),
    never: new Set(),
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
          next = {
            ...next,
            twice: new Set(next.twice).add(call),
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
    metricValue("done", "told “done”", done),
    errorCount("twice", "done twice", twice.size),
    errorCount("never", "never done", never.size),
    metricValue("total", "coins in all", total, {
      kind: "current",
      tone: total === opening ? "plain" : "bad",
    }),
  ],
  figure: ({ effects }) => ({
    type: "table",
    title: "What the bank did, and what the client knows",
    columns: ["bank", "client"],
    rows: [...effects].flatMap(([client, transfers]) =>
      transfers.slice(-SHOWN).map((transfer) => ({
        label: transfers.length === 1 ? client : `${client} ${transfer.op}`,
        cells: [{ text: doneBy(transfer) }, { text: describeOutcome(transfer) }],
      })),
    ),
  }),
  annotate: ({ annotation }, before) => (annotation === before.annotation ? null : annotation),
});
