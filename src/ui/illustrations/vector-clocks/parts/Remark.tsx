/** What a friend at home has to say about a missing item or an item to add. */
import type { Roommate } from "../../../../protocols/vector-clocks/store.ts";
import { Bubble } from "../../kit/index.ts";
import { lacksOf, useIsExercise } from "./Roommates.tsx";
import { placesOf, type Props } from "./store-layout.ts";

/** These are the dishes that each friend wanted the items for. */
const DISHES: Readonly<Record<string, string>> = {
  "q milk": "cereal",
  "q eggs": "cake",
  "r bread": "toast",
  "r jam": "PB&J",
};

/** Returns the dish that a friend can't make, because the shopper lacks an item for it. */
export const dishOf = ({ id }: Roommate, props: Props): string | undefined =>
  lacksOf(props)
    .map((item) => DISHES[`${id} ${item}`])
    .find(Boolean);

/** Draws a bubble under the friend who is on the origin. */
export function Remark({ who, ...props }: Props & { readonly who: Roommate }) {
  const { size, isLarge } = placesOf(props);
  const dish = dishOf(who, props);
  // The exercise is about the eggs that Quinn hasn't written down yet.
  const wantsEggs =
    useIsExercise(who) &&
    who.id === "q" &&
    !who.versions.some(({ items }) => items.includes("eggs"));
  // The road starts under the bubble, which makes way for a list that is leaving.
  const isSending = props.messages.some(
    ({ from, fate, progress }) => from === who.id && fate === "flying" && progress < 0.6,
  );
  if (who.isDown || isSending || (!dish && !wantsEggs)) return null;
  const news = isLarge ? "I want eggs!" : "I want\neggs!";
  return (
    <Bubble
      x={isLarge ? 0 : 2}
      y={size / 2 + 17}
      side="below"
      text={dish ? `My${isLarge ? " " : "\n"}${dish}!` : news}
      size={isLarge ? 15 : 13}
    />
  );
}
