/** Close-ups of what the clients can't see, of their choice to retry, and of the bank's duplicate check, writes, memory, and books. */
import {
  defineChecks,
  figureMetric,
  valueColor,
  type Card,
  type Cards,
  type NodeId,
  type Token,
  type World,
} from "#sdk";
import { isOver, timesDone, type Effects, type TransferEffects } from "./effects.ts";
import type { BankMessage } from "./messages.ts";
import { accountsOf, bankOf, openingOf } from "./selectors.ts";
import { ONE_TRANSACTION, type Job, type Request } from "./state.ts";
import type { bankLogEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof bankLogEvents, BankMessage>();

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
  const heard = latest.map(({ outcome, isDoneLate }): Card => ({
    title: isDoneLate ? "“Done,” too late" : HEARD[outcome ?? "unknown"],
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

/** The copies of a client's latest request that it sent, that arrived before its first retry, and that arrived in all. */
type Attempts = Readonly<
  Record<NodeId, { op: number; sent: number; first: number; arrived: number }>
>;

/** Compares how often each client's request arrived before any retry, and with its retries. */
export const dilemma = defineMetric<Attempts>({
  id: "dilemma",
  current: true,
  start: () => ({}),
  on: {
    send: {
      Transfer(all, { op }, { node }) {
        const old = all[node]?.op === op ? all[node] : { op, sent: 0, first: 0, arrived: 0 };
        return { ...all, [node]: { ...old, sent: old.sent + 1 } };
      },
    },
    deliver: {
      Transfer(all, { op }, { peer }) {
        const old = all[peer];
        if (old?.op !== op) return all;
        const first = old.first + Number(old.sent === 1);
        return { ...all, [peer]: { ...old, first, arrived: old.arrived + 1 } };
      },
    },
  },
  read: () => [],
  figure(all) {
    const row = (label: string, count: "first" | "arrived") => ({
      label,
      cards: Object.entries(all).map(([title, { [count]: times }]): Card => ({
        title,
        epoch: valueColor(title),
        value: `× ${times}`,
        ...(times === 1
          ? { emblem: "slightly-smiling-face", severity: "good" }
          : {
              emblem: "crying-face",
              severity: "bad",
              stamp: times === 0 ? "never paid" : "overpaid",
            }),
      })),
    });
    const rows = [row("Send once", "first"), row("Retry", "arrived")];
    return { type: "cards", title: "How many times does the request arrive?", rows };
  },
});

/** Sorts what the bank knows into its memory, which a crash erases, and its disk. */
export const shelves = figureMetric("shelves", (world) => {
  const answered = Object.entries(bankOf(world)?.answered ?? {});
  const ids = (isDurable: boolean) =>
    answered
      .filter(([, { durable }]) => durable === isDurable)
      .map(([client, { id }]): Token => ({ text: `${client} #${id}`, epoch: valueColor("seen") }));
  const balances = Object.entries(accountsOf(world)).map(([client, coins]): Token => ({
    text: `${client} ${coins}`,
    epoch: valueColor(client),
  }));
  const cards: Card[] = [
    {
      title: "Memory",
      tone: "candidate",
      emblem: "brain",
      tokens: ids(false).length > 0 ? ids(false) : [{ text: "empty", state: "open" }],
    },
    {
      title: "Disk",
      tone: "follower",
      emblem: "floppy-disk",
      tokens: [...balances, ...ids(true)],
      tokensPerLine: 2,
    },
  ];
  return { type: "cards", title: "What survives a restart?", rows: [{ cards }] };
});

/** Adds up how each balance has changed, to show any coins that left one account and never reached another. */
export const audit = figureMetric("audit", (world) => {
  const opening = openingOf(world);
  const changes = Object.entries(accountsOf(world)).map(
    ([client, coins]) => [client, coins - opening[client]!] as const,
  );
  const missing = changes.reduce((sum, [, change]) => sum - change, 0);
  const cards: Card[] = [
    ...changes.map(([title, change]): Card => ({
      title,
      epoch: valueColor(title),
      value: change > 0 ? `+${change}` : String(change).replace("-", "−"),
      ...(change === 0 && { state: "idle" }),
    })),
    {
      title: "Missing",
      emblem: missing > 0 ? "money-with-wings" : "coin",
      value: String(missing),
      link: { sign: "to" },
      severity: missing > 0 ? "bad" : "good",
    },
  ];
  return { type: "cards", title: "Do the books balance?", rows: [{ cards }] };
});
