/** Close-ups for the FLP proof: which decisions are still reachable from a set of votes. */
import { figureMetric, type Card, type NodeId, type World } from "#sdk";
import { roundCard } from "./close-ups.ts";
import { roundsFigure } from "./recent-rounds.ts";
import type { Bit, Group } from "./round.ts";
import { peers } from "./scheduler.ts";
import { formatValue } from "./text.ts";
import { lookOf } from "./view.ts";

const BITS = [1, 0] as const;

/**
 * Returns whether some order of messages leads from these votes to a decision for `value`. That takes a majority for it,
 * or a fallback to it once the scheduler has hidden f of the votes against it.
 */
function canDecide(value: Bit, votes: readonly Bit[], { nodes, settings }: World): boolean {
  const { n, f } = nodes[0]!.spec.config as Group;
  const against = votes.filter((vote) => vote !== value).length;
  const isFallback = settings.parameters["fallback"] !== String(1 - value);
  return 2 * (votes.length - against) > n || (isFallback && 2 * (against - f) <= n);
}

/** Returns the inputs from all Bridge to all Cabin, one change at a time, and a card for each. */
function inputsOf(ids: readonly NodeId[]) {
  const inputs = Array.from({ length: ids.length + 1 }, (_, ones) =>
    ids.map((_id, i): Bit => (i < ones ? 1 : 0)),
  );
  const top = inputs.map((votes, ones): Card => ({
    tokens: votes.map((vote, i) => ({
      ...lookOf(vote),
      text: ids[i]!,
      ...(i === ones - 1 && { state: "current" }),
    })),
    tokensPerLine: 1,
    ...(ones > 0 && { link: { sign: "to" } }),
  }));
  return { inputs, top };
}

const decisionCard = (value: Bit): Card => ({ title: formatValue(value), ...lookOf(value) });

/** Shows the claim that the proof refutes, which is that the inputs determine the decision. The majority is the example. */
export const flip = figureMetric("flip", (world) => {
  const ids = peers.names(world);
  const { top } = inputsOf(ids);
  const middle = ids.length >> 1;
  const bottom = top.map((_, ones): Card => ({
    ...decisionCard(ones > middle ? 1 : 0),
    ...((ones === middle || ones === middle + 1) && { state: "current" }),
    ...(ones === middle + 1 && { link: { sign: "≠" } }),
  }));
  return {
    type: "cards",
    title: "Suppose that only the inputs matter",
    rows: [{ cards: top }, { cards: bottom }],
    below: `Only ${ids[middle]}’s input changed at the flip.`,
  };
});

/** Shows the two inputs on either side of the flip, after the one node in which they differ has crashed. */
export const masked = figureMetric("masked", (world) => {
  const ids = peers.names(world);
  const middle = ids.length >> 1;
  const seen: Card = {
    tokens: inputsOf(ids).top[middle + 1]!.tokens!.with(middle, {
      text: ids[middle]!,
      emblem: "mobile-phone",
      state: "gone",
    }),
    tokensPerLine: 1,
  };
  return {
    type: "cards",
    title: `What if ${ids[middle]}’s phone had died?`,
    rows: [
      { cards: [seen, { ...seen, link: { sign: "=" } }] },
      { cards: [decisionCard(0), { ...decisionCard(1), link: { sign: "≠" } }] },
    ],
    below: "Same texts, different decisions? Impossible.",
    severity: "bad",
  };
});

/** The number of rounds that `endless` has room for. */
const SHOWN = 3;

/** Shows the latest rounds, with the decisions that each one's votes can still lead to. */
export const endless = roundsFigure("endless", (rounds, world) => {
  const { length } = peers.names(world);
  const shown = rounds.filter(({ votes }) => Object.keys(votes).length === length).slice(-SHOWN);
  const next: Card = { value: "…", state: "open", link: { sign: "to" } };
  const top = shown.map((round, i): Card => ({
    ...roundCard(round, world),
    ...(i > 0 && { link: { sign: "to" } }),
  }));
  const bottom = shown.map(({ votes }): Card => {
    const values = BITS.filter((value) => canDecide(value, Object.values(votes), world));
    const card = { title: "Could pick", tokens: values.map(lookOf) };
    return values.length > 1 ? { ...card, severity: "warning", stamp: "bivalent" } : card;
  });
  return {
    type: "cards",
    title: "Each trick buys one more round",
    rows: [{ cards: [...top, next] }, { cards: bottom }],
  };
});

/** Shows the second claim that the proof refutes, which is that one message settles the decision whenever it arrives. */
export const pivot = figureMetric("pivot", (world) => {
  const [first, , last] = peers.names(world);
  const text = { text: `${first}’s`, tone: "candidate" } as const;
  const others = [{ text: "any text" }, { text: `${last}’s` }];
  const top = ["Right away", "Later", "Even later"].map((title, i): Card => ({
    title,
    tokens: [...others.slice(0, i), text].map((token, place) => ({
      ...token,
      text: `${place + 1}. ${token.text}`,
    })),
    tokensPerLine: 1,
  }));
  const bottom: Card[] = [
    decisionCard(1),
    { ...decisionCard(1), state: "current" },
    { ...decisionCard(0), state: "current", link: { sign: "≠" } },
  ];
  return {
    type: "cards",
    title: `When does ${first}’s text arrive?`,
    rows: [{ cards: top }, { cards: bottom }],
    below: `At the flip, ${last}’s text overtakes it.`,
  };
});

/** Shows why the order of two messages to different nodes can't settle the decision: both orders reach the same state. */
export const swap = figureMetric("swap", (world) => {
  const [first, second, last] = peers.names(world);
  const texts = [`${first} to ${second}`, `${last} to ${first}`];
  const rows = BITS.map((value) => {
    const cards: Card[] = [
      {
        title: "Order",
        tokens: (value === 1 ? texts : texts.toReversed()).map((text, i) => ({
          emblem: `keycap-${i + 1}`,
          text,
        })),
        tokensPerLine: 1,
      },
      {
        title: "Who has what",
        fields: [
          { label: second!, text: `${first}’s` },
          { label: first!, text: `${last}’s` },
        ],
        link: { sign: "to" },
      },
      { ...decisionCard(value), title: `${formatValue(value)}?`, link: { sign: "to" } },
    ];
    return { cards };
  });
  return {
    type: "cards",
    title: "Two texts to different hikers",
    rows,
    below: "Impossible: every phone ends up the same.",
    severity: "bad",
  };
});

/** Shows why the order of two messages at one node can't settle the decision: the others might never learn that order. */
export const fork = figureMetric("fork", (world) => {
  const [first, receiver, last] = peers.names(world);
  const rows = BITS.map((value) => {
    const cards: Card[] = [
      {
        title: `${receiver} gets`,
        tokens: (value === 1 ? [first, last] : [last, first]).map((id, i) => ({
          emblem: `keycap-${i + 1}`,
          text: `${id}’s text`,
        })),
        tokensPerLine: 1,
      },
      {
        title: "The others see",
        emblem: "hourglass-not-done",
        tokens: [{ text: `no word from ${receiver}`, state: "open" }],
        link: { sign: "to" },
      },
      { ...decisionCard(value), title: `${formatValue(value)}?`, link: { sign: "to" } },
    ];
    return { cards };
  });
  return {
    type: "cards",
    title: "Two texts to the same hiker",
    rows,
    below: "Impossible: the others see no difference.",
    severity: "bad",
  };
});
