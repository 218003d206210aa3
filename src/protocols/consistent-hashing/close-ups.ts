/** Close-ups of the arithmetic behind hash mod N, and of how evenly the keys are spread. */
import {
  clockwiseFrom,
  figureMetric,
  fingerprint,
  numeral,
  virtualNodes,
  type Card,
  type CardRow,
} from "#sdk";
import { toPercent } from "./figure.ts";
import type { View } from "./messages.ts";
import { tableOf } from "./placement.ts";
import { changeIn, keysIn, nodesIn, storeOf } from "./selectors.ts";
import { colorOf } from "./view.ts";

/** The key of the story's pizza recipe. */
const PIZZA = "k16";

/** Works out which server has the pizza recipe, and whether the latest change of members moves it. */
export const remainder = figureMetric("remainder", (world) => {
  const change = changeIn(world);
  if (change?.now.placement !== "mod" || keysIn(world) < 16) return null;
  const { before, now } = change;
  const hash = fingerprint(PIZZA) >>> 0;
  const ownerIn = (view: View) => tableOf(view, keysIn(world))[PIZZA]!;
  const moves = !!before && ownerIn(before) !== ownerIn(now);
  const division = (view: View): CardRow => ({
    cards: [
      { value: `÷ ${view.members.length}`, title: numeral(hash), tone: "plain" },
      {
        title: `remainder ${hash % view.members.length}`,
        value: ownerIn(view),
        epoch: colorOf(ownerIn(view)),
        link: { sign: "to" },
        ...(view === now ? { emblem: "pizza" } : { state: "idle" }),
        ...(view === now && moves && { severity: "bad", stamp: "moves" }),
      },
    ],
  });
  const hashing: Card[] = [
    { emblem: "pizza", value: PIZZA },
    { value: numeral(hash), link: { sign: "to", text: "hash" } },
  ];
  const rows = before?.placement === "mod" ? [division(before)] : [{ cards: hashing }];
  return { type: "cards", title: "Where’s the pizza?", rows: [...rows, division(now)] };
});

/** Shows which servers would hold the pizza recipe with three replicas, and which of them could serve it now. */
export const replicas = figureMetric("replicas", (world) => {
  const view = changeIn(world)?.now;
  if (view?.placement !== "ring") return null;
  const ring = virtualNodes(view.members, view.virtual, fingerprint);
  const cards = [...clockwiseFrom(ring, fingerprint(PIZZA) >>> 0)]
    .slice(0, 3)
    .map((id, i): Card => ({
      title: id,
      epoch: colorOf(id),
      emblem: "pizza",
      ...(world.node(id).status === "crashed"
        ? { state: "idle", stamp: "down" }
        : { severity: "good", stamp: "ready" }),
      ...(i > 0 && { link: { sign: "to" } }),
    }));
  return { type: "cards", title: "If there were three copies", rows: [{ cards }] };
});

/** The most virtual nodes that a card has room for. */
const MAX_LISTED = 3;

/** Lists the names that each server hashes, and the position from 0 to 99 that each one gets. */
export const positions = figureMetric("positions", (world) => {
  const view = changeIn(world)?.now;
  if (view?.placement !== "ring" || view.virtual > MAX_LISTED) return null;
  const cards = view.members.map((id): Card => ({
    fields: Array.from({ length: view.virtual }, (_, i) => ({
      label: `${id} #${i}`,
      text: String(toPercent(fingerprint(`${id}#${i}`))),
      epoch: colorOf(id),
    })),
  }));
  const half = Math.ceil(cards.length / 2);
  const rows = [{ cards: cards.slice(0, half) }, { cards: cards.slice(half) }];
  return { type: "cards", title: "Where each name lands", rows };
});

/** A server is overloaded if it has more than this many times its fair share of the keys. */
const OVERLOAD = 1.25;

/** Compares the keys that each server stores with a fair share. */
export const shares = figureMetric("shares", (world) => {
  const members = changeIn(world)?.now.members;
  if (!members) return null;
  const fair = keysIn(world) / members.length;
  const bars = nodesIn(world).flatMap((node) => {
    const { id } = node.spec;
    const value = Object.keys(storeOf(node)).length;
    if (value === 0 && !members.includes(id)) return [];
    return { label: id, value, epoch: colorOf(id) };
  });
  const busiest = bars
    .filter(({ value }) => value > Math.ceil(OVERLOAD * fair))
    .toSorted((a, b) => b.value - a.value)[0];
  return {
    type: "bars",
    title: "Keys per server",
    direction: "columns",
    max: 0.7 * keysIn(world),
    // A count on top of a bar would be struck through by the line.
    bars: bars.map((bar) => ({ ...bar, label: `${bar.label}: ${bar.value}` })),
    line: { at: fair, text: "fair" },
    below: busiest ? `${busiest.label} is overloaded.` : "No one is overloaded.",
    severity: busiest ? "bad" : "good",
  };
});
