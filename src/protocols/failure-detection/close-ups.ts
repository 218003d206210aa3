/** Close-ups of what false alarms cost, of the odds of one, and of how phi accrual scores a silence. */
import {
  defineChecks,
  figureMetric,
  numeral,
  plural,
  power,
  SECOND,
  type Bar,
  type Card,
  type Cards,
  type Micros,
  type NodeId,
  type Token,
} from "#sdk";
import { lossIn } from "./assumptions.ts";
import { phi } from "./detectors.ts";
import { members, timeoutOf, watchOf } from "./machine.ts";
import { BILL, mistakesOf } from "./view.ts";

const seconds = (span: Micros): string => (span / SECOND).toFixed(1);

/** The most helicopters that a card has room for on a phone. */
const MAX_HELICOPTERS = 16;

const helicopters = (length: number): Token[] =>
  Array.from({ length }, () => ({ emblem: "helicopter" }));

/** The most climbers in one row, and the most helicopters on one's card. */
const CLIMBERS_PER_ROW = 5;
const MAX_PER_CLIMBER = 6;

/** Shows what each of the first ten climbers has paid for false alarms. */
export const club = figureMetric("club", (world) => {
  const cards = world.nodes.slice(0, 2 * CLIMBERS_PER_ROW).map((node): Card => {
    const member = members.getContext(node);
    const count = member ? mistakesOf(member) : 0;
    return {
      title: node.spec.id,
      emblem: ["grinning-face", "flushed-face"][count] ?? "loudly-crying-face",
      tokens: helicopters(Math.min(count, MAX_PER_CLIMBER)),
      tokensPerLine: 2,
      stamp: count > 0 ? `$${BILL * count}k` : "$0",
      severity: count > 0 ? "bad" : "good",
    };
  });
  const rows = [cards.slice(0, CLIMBERS_PER_ROW), cards.slice(CLIMBERS_PER_ROW)];
  return {
    type: "cards",
    title: "Helicopters that no one needed",
    rows: rows.filter((row) => row.length > 0).map((row) => ({ cards: row })),
  };
});

/** Draws both costs of each detector: `wait`, its mean timeout, and its false alarms with a bill. A few alarms are helicopters, and many are a meter. */
export function drawBills(
  detectors: readonly { readonly name: string; readonly wait: Micros; readonly count: number }[],
): Cards {
  const most = Math.max(...detectors.map(({ count }) => count));
  const longest = Math.max(...detectors.map(({ wait }) => wait));
  return {
    type: "cards",
    title: "The wait for help, and the bill for false alarms",
    rows: detectors.map(({ name, wait, count }) => ({
      cards: [
        {
          title: name,
          value: `${seconds(wait)} s`,
          meter: { value: wait, max: longest },
          ...(wait === longest && { severity: "warning", stamp: "slowest" }),
        },
        {
          title: plural(count, "{n} false alarm", "{n} false alarms"),
          ...(most > MAX_HELICOPTERS
            ? { emblem: "helicopter", meter: { value: count, max: most } }
            : { tokens: helicopters(count), tokensPerLine: 8 }),
          ...(count === 0 && { emblem: "slightly-smiling-face" }),
          stamp: `$${numeral(1_000 * BILL * count)}`,
          severity: count > 0 ? "bad" : "good",
        },
      ],
    })),
  };
}

/** The number of lost heartbeats that the default timeout takes. */
const MISSED = 3;

/** Multiplies the chances of losing three heartbeats in a row on the link from n2 to n1. */
export const odds = figureMetric("odds", (world) => {
  const loss = lossIn(world);
  if (loss === 0) return null;
  const losses = Array.from({ length: MISSED }, (_, i): Card => ({
    title: "lost",
    emblem: "broken-heart",
    tokens: [{ text: `${Math.round(100 * loss)}%` }],
    ...(i > 0 && { link: { sign: "×" } }),
  }));
  const alarm: Card = {
    title: "false alarm",
    emblem: "helicopter",
    tokens: [{ text: `1 in ${numeral(Math.round(1 / power(loss, MISSED)))}`, severity: "bad" }],
    link: { sign: "=" },
  };
  return {
    type: "cards",
    title: "Three losses in a row on one link",
    rows: [{ cards: [...losses, alarm] }],
  };
});

const MAX_PEERS = 2;

/** When a peer's latest heartbeat arrived, and its longest gap so far. */
type Heard = Readonly<Record<NodeId, { readonly last: Micros; readonly longest: Micros }>>;

/** Compares the gaps between each peer's heartbeats with the timeout that the first node uses for that peer. */
export const gaps = defineChecks().defineMetric<Heard>({
  id: "gaps",
  current: true,
  start: () => ({}),
  on: {
    deliver(heard, { node, peer, time }, { nodes }) {
      if (node !== "n1" || nodes.length > MAX_PEERS + 1) return heard;
      const { last = time, longest = 0 } = heard[peer] ?? {};
      return { ...heard, [peer]: { last: time, longest: Math.max(longest, time - last) } };
    },
  },
  read: () => [],
  figure(heard, world) {
    const watcher = members.getContext(world.node("n1"));
    if (!watcher || watcher.peers.length > MAX_PEERS) return null;
    return {
      type: "bars",
      title: "Gaps between heartbeats, and n1’s timeout",
      direction: "rows",
      max: 3.2 * SECOND,
      bars: watcher.peers.flatMap((peer, i): Bar[] => {
        const watch = watchOf(watcher, peer);
        const barOf = (name: string, value: Micros): Bar => ({
          label: `${peer}: ${name}`,
          value,
          text: `${seconds(value)} s`,
          epoch: i + 1,
        });
        return [
          barOf("average gap", watch.sample.mean),
          barOf("longest gap", heard[peer]?.longest ?? 0),
          { ...barOf("timeout", timeoutOf(watcher, watch)), state: "open" },
        ];
      }),
    };
  },
});

/** Shows how long each peer has to be silent for the first node's φ to reach 1, 2, and 3. */
export const suspicion = figureMetric("suspicion", (world) => {
  const watcher = members.getContext(world.node("n1"));
  if (!watcher || watcher.peers.length > MAX_PEERS) return null;
  const rows = watcher.watches.map(({ peer, sample }, i) => ({
    label: peer,
    cards: ["neutral-face", "thinking-face", "helicopter"].map((emblem, k): Card => ({
      title: `φ = ${k + 1}`,
      emblem,
      epoch: i + 1,
      tokens: [
        { text: `${seconds(phi(k + 1)(sample))} s`, epoch: i + 1 },
        { text: `1 in ${numeral(power(10, k + 1))}` },
      ],
      tokensPerLine: 1,
      ...(k > 0 && { link: { sign: "to" } }),
    })),
  }));
  return { type: "cards", title: "How rare is a silence this long?", rows };
});
