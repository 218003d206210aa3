/** Close-ups of what the clients can't see, of the bank's duplicate check, and of its writes to disk. */
import { defineChecks, valueColor, type Card, type Cards, type Token, type World } from "#sdk";
import { isOver, timesDone, type Effects, type TransferEffects } from "./effects.ts";
import { bankOf } from "./selectors.ts";
import { ONE_TRANSACTION, type Job, type Request } from "./state.ts";
import type { bankLogEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof bankLogEvents>();

function truthCard(transfer: TransferEffects, world: World): Card {
  const times = timesDone(transfer);
  const who = { title: transfer.client, epoch: valueColor(transfer.client) };
  if (times > 1)
    return { ...who, emblem: "coin", value: `× ${times}`, severity: "bad", stamp: "overpaid" };
  if (times === 1) return { ...who, emblem: "coin", severity: "good", stamp: "paid" };
  return isOver(transfer, world)
    ? { ...who, emblem: "dashing-away", severity: "bad", stamp: "lost" }
    : { ...who, emblem: "envelope", severity: "warning", stamp: "on its way" };
}

const HEARD = { ok: "“Done”", fail: "“Refused”", unknown: "silence" };

/** Puts what happened to each client's latest payment above what that client has heard. */
export function truthAndSilence(effects: Effects, world: World): Cards {
  const latest = [...effects.values()].map((transfers) => transfers.at(-1)!);
  const heard = latest.map(({ outcome }): Card => ({
    title: outcome ? HEARD[outcome] : "silence",
    ...(outcome === "ok" ? { tone: "client" } : { state: "open" }),
  }));
  return {
    type: "cards",
    title: "Did the payment go through?",
    rows:
      latest.length === 0
        ? [{ cards: [{ value: "?", state: "open" }] }]
        : [
            { label: "Truth", cards: latest.map((transfer) => truthCard(transfer, world)) },
            { label: "Hears", cards: heard },
          ],
  };
}

interface Copies {
  /** The latest requests that the bank has handled for one client. */
  readonly handled: readonly (Request & { readonly isPaid: boolean; readonly isRepeat: boolean })[];
  readonly paid: number;
}

/** The most requests that the close-up has room for. */
const SHOWN = 3;

function withCopy(state: Copies, request: Request, isPaid: boolean): Copies {
  const { handled, paid } =
    state.handled[0]?.client === request.client ? state : { handled: [], paid: 0 };
  const isRepeat = handled.some(
    (other) => other.op === request.op && (other.isPaid || other.isRepeat),
  );
  return {
    handled: [...handled, { ...request, isPaid, isRepeat }].slice(-SHOWN),
    paid: paid + (isPaid ? request.amount : 0),
  };
}

/** Shows the latest requests that reached the bank, whether each one looked new, and what they cost in all. */
export const duplicateCheck = defineMetric<Copies>({
  id: "copies",
  start: () => ({ handled: [], paid: 0 }),
  on: {
    log: {
      moved: (state, request) =>
        request.part === "credit" ? state : withCopy(state, request, true),
      "answered-again": (state, request) => withCopy(state, request, false),
    },
  },
  read: () => [],
  figure({ handled, paid }) {
    const cards = handled.map(({ id, amount, isPaid, isRepeat }): Card => ({
      title: id === null ? "No ID" : `ID #${id}`,
      epoch: valueColor("seen"),
      ...(isPaid
        ? {
            emblem: "coin",
            value: String(amount),
            stamp: isRepeat ? "looks new" : "new",
            ...(isRepeat && { severity: "bad" }),
          }
        : { emblem: "check-mark-button", value: "0", stamp: "seen it", severity: "good" }),
    }));
    while (cards.length < 2) cards.push({ title: "Next", value: "?", state: "open" });
    const client = handled[0]?.client;
    const total: Card = {
      title: "Total",
      value: String(paid),
      link: { sign: "=" },
      ...(client && { epoch: valueColor(client) }),
      ...(handled.some(({ isPaid, isRepeat }) => isPaid && isRepeat) && { severity: "bad" }),
    };
    return { type: "cards", title: "Is this request new?", rows: [{ cards: [...cards, total] }] };
  },
});

type Writing = { readonly job: Job; readonly phase: "writing" | "done" | "crashed" } | null;

/** Shows the three changes of the bank's latest payment, and which of them reached the disk. */
export const diskWrites = defineMetric<Writing>({
  id: "writes",
  start: () => null,
  step(state, _, world) {
    const bank = bankOf(world);
    if (bank?.job) return bank.job === state?.job ? state : { job: bank.job, phase: "writing" };
    return state?.phase === "writing" ? { ...state, phase: bank ? "done" : "crashed" } : state;
  },
  read: () => [],
  figure(state, { settings }) {
    const title = "What reaches the disk?";
    if (state?.job.answer !== "Done")
      return {
        type: "cards",
        title,
        rows: [{ cards: [{ emblem: "floppy-disk", state: "open" }] }],
      };
    const { request, debited, credited } = state.job;
    const isDone = state.phase === "done";
    const changes = [
      {
        text: `${request.client} −${request.amount}`,
        epoch: valueColor(request.client),
        isSaved: debited || isDone,
      },
      {
        text: `${request.to} +${request.amount}`,
        epoch: valueColor(request.to),
        isSaved: credited || isDone,
      },
      ...(request.id === null
        ? []
        : [{ text: `ID #${request.id}`, epoch: valueColor("seen"), isSaved: isDone }]),
    ];
    const writes =
      settings.rules[ONE_TRANSACTION] === false ? changes.map((change) => [change]) : [changes];
    const cards = writes.map((parts, i): Card => {
      const { isSaved } = parts[0]!;
      const isLost = !isSaved && state.phase === "crashed";
      const tokens = parts.map(({ text, epoch }): Token => ({
        text,
        epoch,
        ...(!isSaved && { state: isLost ? "gone" : "open" }),
      }));
      return {
        emblem: isLost ? "collision" : "floppy-disk",
        tokens,
        ...(isSaved
          ? { severity: "good", stamp: "saved" }
          : isLost
            ? { severity: "bad", stamp: "not saved" }
            : { state: "open" }),
        ...(i > 0 && { link: { sign: "to" } }),
      };
    });
    return { type: "cards", title, rows: [{ cards }] };
  },
});
