/** Close-ups of the fold, of the version check, of the outbox, and of the projection's sum next to the log's. */
import {
  defineChecks,
  figureMetric,
  valueColor,
  type Card,
  type CardRow,
  type Token,
  type World,
} from "#sdk";
import { balanceOf, formatAmount, formatMoney, inkOf, type AccountEvent } from "./account.ts";
import { QUEUE, STORE, VIEW, type Message } from "./messages.ts";
import type { Projected } from "./projection.ts";
import { logOf, projectedIn, projectionMatches, queuedIn } from "./selectors.ts";
import type { Stored } from "./store.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, Message>();

/** The most cards in the fold, and the most events in a row of tokens. */
const [MAX_CARDS, MAX_TOKENS] = [4, 6];

const colorOf = (event: Pick<AccountEvent, "amount">) => ({ epoch: valueColor(inkOf(event)) });

const balanceCard = (balance: number): Card => ({
  title: "Balance",
  value: formatMoney(balance),
  tokens: [{ emblem: "money-bag" }],
  link: { sign: "=" },
  severity: balance < 0 ? "bad" : "good",
});

/** Adds up the log. It starts from the snapshot if that is recent, and otherwise one card sums up the oldest events. */
export const fold = figureMetric("fold", (world) => {
  const log = logOf(world);
  const saved = (world.node(STORE).disk as Partial<Stored>).snapshot?.version ?? 0;
  const isRecent = saved > 0 && saved < log.length && log.length - saved < MAX_CARDS;
  const skipped = isRecent ? saved : log.length > MAX_CARDS ? log.length - MAX_CARDS + 1 : 0;
  const value = formatMoney(balanceOf(log.slice(0, skipped)));
  const start: Card = isRecent
    ? { title: `Snapshot at v${saved}`, emblem: "camera", value }
    : { title: "Earlier", value };
  const eventCard = (event: AccountEvent): Card => ({
    title: `v${event.version}`,
    value: formatAmount(event.amount),
    tokens: [{ text: `= ${formatMoney(balanceOf(log.slice(0, event.version)))}` }],
    ...colorOf(event),
  });
  const sum = balanceCard(balanceOf(log));
  return {
    type: "cards",
    title: "Adding up the events",
    rows: [{ cards: [...(skipped > 0 ? [start] : []), ...log.slice(skipped).map(eventCard), sum] }],
  };
});

/** Returns whether an event is in the queue or the outbox, or a message that leads there is in flight. */
function isComing(version: number, world: World): boolean {
  const { outbox = [] } = world.node(STORE).disk as Partial<Stored>;
  return (
    [queuedIn(world), outbox].some((events) =>
      events.findLast((event) => event.version === version),
    ) || world.arriving().some(({ type }) => type === "Appended" || type === "Publish")
  );
}

/** Puts the events that the projection has read below the log's. One that it lacks is dashed, and a repeat is struck out. */
export const twoSums = figureMetric("sums", (world) => {
  const log = logOf(world);
  const { offset = 0 } = world.node(VIEW).disk as Partial<Projected>;
  const read = queuedIn(world).slice(Math.max(0, offset - 2 * MAX_TOKENS), offset);
  const last = Math.max(log.length, read.at(-1)?.version ?? 0);
  const versions = Array.from(
    { length: Math.min(last, MAX_TOKENS) },
    (_, i) => Math.max(0, last - MAX_TOKENS) + i + 1,
  );
  const row = (
    title: string,
    events: readonly AccountEvent[],
    sum: number,
    look: Card,
  ): CardRow => {
    const tokens = versions.flatMap((version): Token[] => {
      const copies = events.filter((event) => event.version === version);
      if (copies.length === 0) return [{ text: " ? ", state: "open" }];
      return copies.map(({ amount }, i) => ({
        text: formatAmount(amount),
        ...colorOf({ amount }),
        ...(i > 0 && { state: "gone" }),
      }));
    });
    return {
      cards: [
        { title, tokens },
        { value: formatMoney(sum), link: { sign: "=" }, ...look },
      ],
    };
  };
  const { balance, version } = projectedIn(world);
  const verdict: Card = !projectionMatches(world)
    ? { severity: "bad", stamp: "wrong" }
    : version < log.length
      ? { severity: "warning", stamp: isComing(version + 1, world) ? "behind" : "stuck" }
      : { severity: "good" };
  return {
    type: "cards",
    title: "Do they agree?",
    rows: [
      row(STORE, log.slice(-MAX_TOKENS), balanceOf(log), {}),
      row(VIEW, read, balance, verdict),
    ],
  };
});

interface Check {
  readonly client: string;
  readonly expected: number;
  readonly found: number;
  readonly isAppended: boolean;
}

/** Shows the store's last two comparisons of an expected version with the log's. */
export const versionCheck = defineMetric<{
  readonly client: string;
  readonly checks: readonly Check[];
}>({
  id: "check",
  current: true,
  start: () => ({ client: "", checks: [] }),
  on: {
    deliver: { Append: (state, { event }) => ({ ...state, client: event.client }) },
    log: {
      appended: ({ client, checks }, { expected, version }) => ({
        client,
        checks: [...checks.slice(-1), { client, expected, found: version - 1, isAppended: true }],
      }),
      conflict: ({ client, checks }, { expected, version }) => ({
        client,
        checks: [...checks.slice(-1), { client, expected, found: version, isAppended: false }],
      }),
    },
  },
  read: () => [],
  figure({ checks }, world) {
    const coming = (world.arriving() as readonly Message[]).filter(
      (sent) => sent.type === "Append",
    );
    const rows = [0, 1].map((i): CardRow => {
      const check = checks[i];
      const next = coming[i - checks.length]?.event;
      const label = (check ?? next)?.client ?? "?";
      if (!check)
        return {
          label,
          cards: [
            next
              ? { title: `expects v${next.version - 1}`, tone: "follower" }
              : { title: "expects ?", state: "open" },
            { title: "log is at ?", state: "open", link: { sign: "vs." } },
            { title: "?", state: "open", link: { sign: "to" } },
          ],
        };
      const { expected, found, isAppended } = check;
      const cards: Card[] = [
        { title: `expects v${expected}`, tone: "follower" },
        {
          title: `log is at v${found}`,
          tone: "leader",
          link: { sign: expected === found ? "=" : "≠" },
        },
        {
          emblem: isAppended ? "check-mark-button" : "no-entry",
          severity: expected === found ? "good" : "bad",
          stamp: isAppended ? "saved" : "conflict",
          link: { sign: "to" },
        },
      ];
      return { label, cards };
    });
    return { type: "cards", title: "Has the log changed?", rows };
  },
});

/** Shows the latest two withdrawals that got an answer, with any that was refused struck out. */
export const spending = defineMetric<
  readonly { client: string; amount: number; isPaid: boolean }[]
>({
  id: "spending",
  current: true,
  start: () => [],
  on: {
    return: (all, { node, data: { operation, outcome } }) =>
      operation.f === "withdraw" && ["ok", "fail"].includes(outcome)
        ? [
            ...all.slice(-1),
            { client: node!, amount: -Number(operation.key), isPaid: outcome === "ok" },
          ]
        : all,
  },
  read: () => [],
  figure(all, world) {
    const log = logOf(world);
    const cards = [0, 1].map((i): Card => {
      const it = all[i];
      if (!it) return { title: "?", value: "?", state: "open" };
      return {
        title: it.client,
        value: formatAmount(it.amount),
        ...colorOf(it),
        ...(it.isPaid ? { stamp: "paid", severity: "good" } : { stamp: "refused", state: "gone" }),
      };
    });
    const opening = log.filter(({ client }) => client === "bank");
    const before: Card = { title: "Before", value: formatMoney(balanceOf(opening)) };
    const row = { cards: [before, ...cards, balanceCard(balanceOf(log))] };
    return { type: "cards", title: "Who got the money?", rows: [row] };
  },
});

/** Follows the newest event from the transaction that saves it to the queue. */
export const outboxPath = figureMetric("outbox", (world) => {
  const event = logOf(world).at(-1)!;
  const { outbox = [] } = world.node(STORE).disk as Partial<Stored>;
  const isWaiting = outbox.some(({ version }) => version === event.version);
  const token: Token = { text: `v${event.version}`, ...colorOf(event) };
  const empty: Token = { text: "empty", state: "open" };
  const copies = queuedIn(world).filter(({ version }) => version === event.version);
  const cards: Card[] = [
    {
      title: "One transaction",
      tone: "leader",
      fields: [
        { label: "log", ...token },
        { label: "outbox", ...(isWaiting ? token : empty) },
      ],
    },
    {
      title: "Relay",
      tone: "follower",
      emblem: "delivery-truck",
      link: { sign: "to" },
      ...(isWaiting ? { stamp: "no ack yet" } : { state: "idle" }),
    },
    {
      title: QUEUE,
      tone: "candidate",
      tokens: copies.length > 0 ? copies.map(() => token) : [{ ...token, state: "open" }],
      link: { sign: "to" },
    },
  ];
  return { type: "cards", title: "Saved together, sent later", rows: [{ cards }] };
});
