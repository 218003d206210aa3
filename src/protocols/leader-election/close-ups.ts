/** Close-ups of who pays the rent, of what an election costs, and of a ring node comparing two IDs. */
import {
  defineChecks,
  figureMetric,
  nodeSelectors,
  numeral,
  plural,
  valueColor,
  type Card,
  type NodeId,
  type Token,
} from "#sdk";
import { isRing } from "./invariants.ts";
import type { ElectionMessage } from "./messages.ts";
import { counting, leadersIn } from "./metrics.ts";
import { ELECTOR, rankOf, type Elector } from "./state.ts";
import { RENT, type logEvents } from "./text.ts";
import { inkOf } from "./view.ts";

const colorOf = (id: NodeId) => ({ epoch: valueColor(inkOf(id)) });

/** The most crowns that a close-up has room for. */
const MAX_CROWNS = 12;

/** Shows the nodes that act as the leader, each of which pays Maya's rent. */
export const rent = figureMetric("rent", (world) => {
  const ids = leadersIn(world);
  const severity = ids.length === 1 ? "good" : "bad";
  const shown = ids.slice(0, MAX_CROWNS);
  const leaders: Card = {
    title: "In charge",
    ...(ids.length === 0 && { value: "no one", state: "open" }),
    tokens: shown.map((text) => ({ text, emblem: "crown", ...colorOf(text) })),
    tokensPerLine: ids.length > 3 ? 3 : 1,
  };
  const bill: Card = {
    title: "Maya’s rent",
    emblem: ids.length === 1 ? "grinning-face" : "loudly-crying-face",
    value: ids.length === 0 ? "unpaid" : `$${numeral(RENT * ids.length)}`,
    stamp: ["$50 fee if late", "paid once", "paid twice"][ids.length] ?? `paid ${ids.length} times`,
    severity,
    link: { sign: "to" },
  };
  return { type: "cards", title: "If the rent were due now", rows: [{ cards: [leaders, bill] }] };
});

const electors = nodeSelectors<Elector>(ELECTOR);

/** Counts each acting leader's followers, including itself, against a majority of all nodes. */
export const support = figureMetric("support", (world) => {
  const all = electors.all(world);
  const needed = (all.length >> 1) + 1;
  const cards = leadersIn(world).map((title): Card => {
    const tokens = all
      .filter((node) => electors.getContext(node)?.leader === title)
      .map(({ spec }): Token => ({ text: spec.id, ...colorOf(title) }));
    const missing = Array.from({ length: needed - tokens.length }, (): Token => ({
      text: "?",
      state: "open",
    }));
    return {
      title,
      emblem: "ballot-box-with-ballot",
      tokens: [...tokens, ...missing],
      tokensPerLine: 2,
      ...colorOf(title),
      ...(missing.length > 0
        ? { severity: "warning", stamp: "no crown" }
        : { severity: "good", stamp: "leads" }),
    };
  });
  if (cards.length === 0) return null;
  return {
    type: "cards",
    title: `What if a leader needed ${needed} of ${all.length} votes?`,
    rows: [{ cards }],
  };
});

/** The most candidates that have a bar. */
const MAX_BARS = 10;

/** Counts the `Election` messages that carried each of the highest IDs. It leaves out formulas, which a question asks for. */
export const sent = counting({
  id: "sent",
  read: () => [],
  figure({ messages, carried, replies }, world) {
    const ids = world.nodes.map(({ spec }) => spec.id).toSorted((a, b) => rankOf(a) - rankOf(b));
    const elections = Object.values(carried).reduce((sum, count) => sum + count, 0);
    const announcements = messages - elections - replies;
    const others = [
      ...(replies > 0 ? [`${replies} OK`] : []),
      ...(announcements > 0 ? [`${announcements} “leads”`] : []),
    ];
    const inAll = plural(messages, "{n} message", "{n} messages");
    return {
      type: "bars",
      title: isRing(world)
        ? `Hops of ${ids.length > MAX_BARS ? "the ten highest IDs" : "each ID"}`
        : "Election messages from each node",
      direction: "columns",
      max: ids.length,
      bars: ids.slice(-MAX_BARS).map((id) => {
        const value = carried[id] ?? 0;
        const label = ids.length > MAX_BARS ? String(rankOf(id)) : id;
        return { label, value, text: String(value), ...colorOf(id) };
      }),
      below:
        isRing(world) || others.length === 0
          ? `${inAll} ${isRing(world) ? "before the announcement" : "in all"}`
          : `${[elections, ...others].join(" + ")} = ${messages}`,
    };
  },
});

/** Draws an arrow from each node of a ring to the next one. */
export const track = figureMetric("track", (world) => {
  if (!isRing(world)) return null;
  const ids = electors.names(world);
  return {
    type: "arrows",
    arrows: ids.map((from, i) => ({ from, to: ids[(i + 1) % ids.length]!, tone: "plain" })),
  };
});

/** Shows a crown for each time that a leader was deposed. */
export const takeovers = counting({
  id: "takeovers",
  read: () => [],
  figure: ({ deposed }) => {
    const tokens = Array.from({ length: Math.min(deposed, MAX_CROWNS) }, () => ({
      emblem: "crown",
    }));
    const card = { value: String(deposed), tokens, tokensPerLine: 5, severity: "warning" } as const;
    return {
      type: "cards",
      title: "Crowns taken from a healthy leader",
      rows: [{ cards: [card] }],
    };
  },
});

/** An `Election` message on the ring, and what its receiver did with it. */
interface Hop {
  readonly candidate: NodeId;
  readonly to: NodeId;
  readonly fate: "on its way" | "forwarded" | "discarded" | "made it back";
}

const SEVERITIES = { forwarded: "good", discarded: "bad", "made it back": "good" } as const;

/** Compares the ID in the latest `Election` message that arrived with its receiver's ID. */
export const comparison = defineChecks<
  typeof logEvents,
  ElectionMessage
>().defineMetric<Hop | null>({
  id: "compare",
  current: true,
  start: () => null,
  on: {
    send: {
      Election: (hop, { candidate }, { peer }) =>
        hop ?? { candidate, to: peer, fate: "on its way" },
    },
    deliver: {
      Election: (_, { candidate }, { node: to }) => ({
        candidate,
        to,
        fate: candidate === to ? "made it back" : "forwarded",
      }),
    },
    log: { swallowed: (hop) => hop && { ...hop, fate: "discarded" } },
  },
  read: () => [],
  figure(hop, world) {
    if (!hop || !isRing(world)) return null;
    const { candidate, to, fate } = hop;
    const sign = (["<", "=", ">"] as const)[Math.sign(rankOf(candidate) - rankOf(to)) + 1]!;
    const cards: Card[] = [
      {
        title: "Message",
        emblem: fate === "made it back" ? "crown" : "envelope",
        value: candidate,
        ...colorOf(candidate),
        stamp: fate,
        ...(fate !== "on its way" && { severity: SEVERITIES[fate] }),
      },
      {
        title: "Receiver",
        value: to,
        ...colorOf(to),
        link: { sign: fate === "on its way" ? "vs." : sign },
      },
    ];
    return { type: "cards", title: "Whose ID is higher?", rows: [{ cards }] };
  },
});
