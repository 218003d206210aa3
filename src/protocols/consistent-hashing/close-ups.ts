/** A close-up of the arithmetic behind hash mod N. */
import { figureMetric, fingerprint, numeral, type Card, type CardRow } from "#sdk";
import type { View } from "./messages.ts";
import { tableOf } from "./placement.ts";
import { changeIn, keysIn } from "./selectors.ts";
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
