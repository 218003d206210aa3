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
import { BILL } from "./view.ts";

const seconds = (span: Micros): string => (span / SECOND).toFixed(1);

/** The most helicopters that a card has room for on a phone. */
const MAX_HELICOPTERS = 16;

/** Rounds to whole helicopters. Less than half of one is dashed, so that it doesn't look like none. */
function helicopters(amount: number): Token[] {
  if (amount > 0 && amount < 0.5)
    return [{ emblem: "helicopter", text: "too few to draw", state: "open" }];
  return Array.from({ length: Math.round(amount) }, () => ({ emblem: "helicopter" }));
}

/** Draws both costs of each detector: `wait`, its mean timeout, and its false alarms as helicopters with a bill. */
export function drawBills(
  detectors: readonly { readonly name: string; readonly wait: Micros; readonly count: number }[],
): Cards {
  const scale = Math.max(1, ...detectors.map(({ count }) => Math.ceil(count / MAX_HELICOPTERS)));
  const longest = Math.max(...detectors.map(({ wait }) => wait));
  return {
    type: "cards",
    title: `One helicopter per ${scale === 1 ? "false alarm" : `${scale} alarms, rounded`}`,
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
          tokens: helicopters(count / scale),
          tokensPerLine: 8,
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

const SHOWN_GAPS = 5;
const MAX_PEERS = 2;

/** Compares the latest gaps between each peer's heartbeats with the timeout that the first node uses for that peer. */
export const gaps = defineChecks().defineMetric<Readonly<Record<NodeId, readonly Micros[]>>>({
  id: "gaps",
  current: true,
  start: () => ({}),
  on: {
    deliver: (arrivals, { node, peer, time }, { nodes }) =>
      node === "n1" && nodes.length <= MAX_PEERS + 1
        ? { ...arrivals, [peer]: [...(arrivals[peer] ?? []).slice(-SHOWN_GAPS), time] }
        : arrivals,
  },
  read: () => [],
  figure(arrivals, world) {
    const watcher = members.getContext(world.node("n1"));
    if (!watcher || watcher.peers.length > MAX_PEERS) return null;
    const barOf = (label: string, value: Micros) => ({ label, value, text: seconds(value) });
    return {
      type: "bars",
      title: "Seconds between heartbeats, and n1’s timeout",
      direction: "columns",
      max: 3.2 * SECOND,
      bars: watcher.peers.flatMap((peer, i): Bar[] => {
        const times = arrivals[peer] ?? [];
        const timeout = timeoutOf(watcher, watchOf(watcher, peer));
        return [
          ...times.slice(1).map((time, k) => ({ ...barOf(peer, time - times[k]!), epoch: i + 1 })),
          { ...barOf("wait", timeout), epoch: i + 1, state: "open" },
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
