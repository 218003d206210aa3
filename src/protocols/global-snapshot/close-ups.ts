/** Close-ups of a snapshot's total, of its channels, and of its balances next to the ones that the banks really had. */
import { defineChecks, figureMetric, nodeSelectors, valueColor, type Card, type World } from "#sdk";
import { latestNumber, recordedTotal } from "./metrics.ts";
import { BANK, CAPITAL, inChannels, isOpen, type Bank } from "./state.ts";
import type { logEvents } from "./text.ts";

const banks = nodeSelectors<Bank>(BANK);

const MAX_BANKS = 3;
const COINS_PER_DOT = 10;

/** Adds up the latest snapshot, and compares the total with the money that exists. */
export const audit = figureMetric("audit", (world) => {
  const names = banks.names(world);
  if (names.length > MAX_BANKS) return null;
  const number = latestNumber(world);
  const { parts, sum, isComplete } = recordedTotal(world, number);
  const pileOf = (title: string, coins: number, color: string): Card => ({
    title,
    value: String(coins),
    epoch: valueColor(color),
    tokens: Array.from({ length: Math.round(coins / COINS_PER_DOT) }, () => ({
      epoch: valueColor(color),
    })),
    tokensPerLine: names.length < MAX_BANKS ? 4 : 3,
  });
  const caught = parts.reduce((total, part) => total + (part ? inChannels(part) : 0), 0);
  const piles = [
    ...parts.map((part, i): Card =>
      part
        ? pileOf(names[i]!, part.balance, "recorded")
        : { title: names[i]!, value: "?", state: "open" },
    ),
    ...(caught > 0 ? [pileOf("in transit", caught, "in transit")] : []),
  ].map((card, i): Card => (i === 0 ? card : { ...card, link: { sign: "+" } }));
  const title = number === 0 ? "No snapshot yet" : `Adding up snapshot ${number}`;
  const total = { title: "Total", link: { sign: "=" } } as const;
  if (!isComplete) {
    const cards: Card[] = [...piles, { ...total, value: "?", state: "open" }];
    return { type: "cards", title, rows: [{ cards }], below: "" };
  }
  const extra = sum - CAPITAL * names.length;
  const severity = extra === 0 ? "good" : "bad";
  const error = extra < 0 ? `${-extra} coins are missing!` : `That’s ${extra} coins too many!`;
  return {
    type: "cards",
    title,
    rows: [{ cards: [...piles, { ...total, value: String(sum), severity }] }],
    below: extra === 0 ? "All of the coins are there." : error,
    severity,
  };
});

/** Shows each bank's recorded balance, and which of its incoming channels it's still recording. */
export const channels = figureMetric("channels", (world) => {
  const names = banks.names(world);
  if (names.length > MAX_BANKS) return null;
  const number = latestNumber(world);
  const { parts, sum, isComplete } = recordedTotal(world, number);
  const cards = names.map((title, i): Card => {
    const part = parts[i];
    const fields = names
      .filter((peer) => peer !== title)
      .map((peer) => {
        const label = `from ${peer}`;
        if (!part) return { label, text: "–" };
        const coins = part.coins[peer] ?? 0;
        return part.awaited.includes(peer)
          ? { label, text: String(coins), severity: "warning" as const }
          : { label, text: `${coins} ✓`, severity: "good" as const };
      });
    if (!part)
      return { title, emblem: "camera", value: "?", fields, state: "open", stamp: "not yet" };
    const card = { title, emblem: "camera", value: String(part.balance), fields };
    return isOpen(part)
      ? { ...card, severity: "warning", stamp: "recording" }
      : { ...card, severity: "good", stamp: "done" };
  });
  const progress = isComplete ? `${sum} coins in all` : `${sum} coins so far`;
  const title = number === 0 ? "No snapshot yet" : `Snapshot ${number}: ${progress}`;
  return { type: "cards", title, rows: [{ cards }] };
});

type Balances = readonly number[];

const balancesIn = (world: World): Balances =>
  banks.all(world).map((node) => banks.contextOrDisk(node).balance ?? CAPITAL);
const isSame = (a: Balances, b: Balances) => a.every((balance, i) => balance === b[i]);

/** The combinations of balances that occurred while a snapshot was being taken. */
interface Seen {
  readonly snapshot: number;
  readonly states: readonly Balances[];
}

const MAX_STATES = 3;

function afterPayment(seen: Seen, _: unknown, __: unknown, world: World): Seen {
  if (seen.states.length > MAX_STATES) return seen;
  if (seen.snapshot === 0 || recordedTotal(world, seen.snapshot).isComplete) return seen;
  const now = balancesIn(world);
  if (seen.states.some((state) => isSame(state, now))) return seen;
  return { ...seen, states: [...seen.states, now] };
}

/** Compares the recorded balances with every combination that occurred. It's blank if there were too many to show. */
export const history = defineChecks<typeof logEvents>().defineMetric<Seen>({
  id: "history",
  current: true,
  start: () => ({ snapshot: 0, states: [] }),
  on: {
    log: {
      recorded: (seen, { snapshot }, _, world) =>
        snapshot > seen.snapshot ? { snapshot, states: [balancesIn(world)] } : seen,
      paid: afterPayment,
      credited: afterPayment,
    },
  },
  read: () => [],
  figure({ snapshot, states }, world) {
    const { parts, isComplete } = recordedTotal(world, snapshot);
    if (!isComplete || states.length > MAX_STATES) return null;
    const recorded = parts.map((part) => part!.balance);
    const cardOf = (title: string, emblem: string, state: Balances): Card => ({
      title,
      emblem,
      tokens: state.map((balance, i) => ({
        text: `${String.fromCodePoint(65 + i)} ${balance}`,
        epoch: balance < CAPITAL ? 2 : 1,
      })),
      tokensPerLine: 1,
    });
    const occurred = states.some((state) => isSame(state, recorded));
    const cards: Card[] = [
      ...states.map((state, i): Card => ({
        ...cardOf(i === 0 ? "At first" : "Then", "bank", state),
        ...(i > 0 && { link: { sign: "to" } }),
      })),
      {
        ...cardOf("Snapshot", "camera", recorded),
        link: { sign: occurred ? "vs." : "≠" },
        severity: occurred ? "good" : "warning",
      },
    ];
    return { type: "cards", title: "Did these balances ever occur?", rows: [{ cards }] };
  },
});
