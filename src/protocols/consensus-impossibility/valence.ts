/** Close-ups for the FLP proof: which decisions are still reachable from a set of votes. */
import { figureMetric, type Card, type World } from "#sdk";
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

/** Shows the inputs from all Bridge to all Cabin, one change at a time, with the decisions that each can lead to. */
export const starts = figureMetric("starts", (world) => {
  const ids = peers.names(world);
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
  const bottom = inputs.map((votes): Card => {
    const values = BITS.filter((value) => canDecide(value, votes, world));
    const tokens = values.map(lookOf);
    return values.length > 1
      ? { title: "Either", tokens, state: "current", severity: "warning", stamp: "bivalent" }
      : { title: formatValue(values[0]!), tokens, epoch: tokens[0]!.epoch };
  });
  return {
    type: "cards",
    title: "Change one input at a time. How can it end?",
    rows: [{ cards: top }, { cards: bottom }],
  };
});

/** Shows the latest rounds as a path between the two decisions that each of them could have led to. */
export const tightrope = roundsFigure("tightrope", (rounds, world) => {
  const exits = (value: Bit) =>
    rounds.map(({ votes }): Card | null =>
      canDecide(value, Object.values(votes), world)
        ? { emblem: lookOf(value).emblem, state: "open", stamp: formatValue(value) }
        : null,
    );
  const path = rounds.map((round, i): Card => ({
    ...roundCard(round, world),
    ...(i > 0 && { link: { sign: "to", text: "delay" } }),
    ...(i === rounds.length - 1 && { state: "current" }),
  }));
  return {
    type: "cards",
    title: "The scheduler steers between both decisions",
    rows: [
      { label: "could\nend at", cards: exits(1) },
      { cards: path },
      { label: "could\nend at", cards: exits(0) },
    ],
  };
});
