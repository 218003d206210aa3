/** Close-ups of the fold, of the version check, and of the projection's sum next to the log's. */
import {
  defineChecks,
  figureMetric,
  valueColor,
  type Card,
  type CardRow,
  type Token,
  type World,
} from "#sdk";
import { balanceOf, formatAmount, formatMoney, type AccountEvent } from "./account.ts";
import { STORE, VIEW, type Message } from "./messages.ts";
import type { Projected } from "./projection.ts";
import { logOf, projectedIn, projectionMatches, queuedIn } from "./selectors.ts";
import type { Stored } from "./store.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

/** The most cards in the fold, and the most events in a row of tokens. */
const [MAX_CARDS, MAX_TOKENS] = [4, 6];

const colorOf = (version: number) => ({ epoch: valueColor(String(version)) });
const eventCard = ({ version, amount }: AccountEvent): Card => ({
  title: `v${version}`,
  value: formatAmount(amount),
  ...colorOf(version),
});

/** Adds up the log. It starts from the snapshot if that is recent, and otherwise one card sums up the oldest events. */
export const fold = figureMetric("fold", (world) => {
  const log = logOf(world);
  const saved = (world.node(STORE).disk as Partial<Stored>).snapshot?.version ?? 0;
  const isRecent = saved > 0 && saved < log.length && log.length - saved < MAX_CARDS;
  const skipped = isRecent ? saved : log.length > MAX_CARDS ? log.length - MAX_CARDS + 1 : 0;
  const value = formatMoney(balanceOf(log.slice(0, skipped)));
  const start: Card = isRecent
    ? { title: `Snapshot at v${saved}`, emblem: "camera", value, ...colorOf(saved) }
    : { title: "Earlier", value };
  const balance = balanceOf(log);
  const sum: Card = {
    title: "Balance",
    value: formatMoney(balance),
    tokens: [{ emblem: "money-bag" }],
    link: { sign: "=" },
    severity: balance < 0 ? "bad" : "good",
  };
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
        ...colorOf(version),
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
  readonly expected: number;
  readonly found: number;
  readonly isAppended: boolean;
}

/** Shows the store's last two comparisons of an expected version with the log's. */
export const versionCheck = defineMetric<readonly Check[]>({
  id: "check",
  current: true,
  start: () => [],
  on: {
    log: {
      appended: (checks, { expected, version }) => [
        ...checks.slice(-1),
        { expected, found: version - 1, isAppended: true },
      ],
      conflict: (checks, { expected, version }) => [
        ...checks.slice(-1),
        { expected, found: version, isAppended: false },
      ],
    },
  },
  read: () => [],
  figure(checks, world) {
    const coming = (world.arriving() as readonly Message[]).filter(
      (sent) => sent.type === "Append",
    );
    const rows = ["1st", "2nd"].map((label, i): CardRow => {
      const check = checks[i];
      const next = coming[i - checks.length]?.event;
      if (!check)
        return {
          label,
          cards: [
            next
              ? { title: `expects v${next.version - 1}`, ...colorOf(next.version - 1) }
              : { title: "expects ?", state: "open" },
            { title: "log is at ?", state: "open", link: { sign: "vs." } },
            { title: "?", state: "open", link: { sign: "to" } },
          ],
        };
      const { expected, found, isAppended } = check;
      const cards: Card[] = [
        { title: `expects v${expected}`, ...colorOf(expected) },
        {
          title: `log is at v${found}`,
          ...colorOf(found),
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
