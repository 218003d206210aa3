/** What a friend at home has to say about a crash or a missing item. */
import type { Roommate } from "../../../../protocols/vector-clocks/store.ts";
import { Bubble, useEnvironment } from "../../kit/index.ts";
import { lacksOf } from "./Roommates.tsx";
import { placesOf, type Props } from "./store-layout.ts";

/** These are the dishes that each friend wanted the items for. */
const DISHES: Readonly<Record<string, string>> = {
  "q milk": "cereal",
  "q eggs": "cake",
  "r bread": "toast",
};

/** Draws a bubble under the friend who is on the origin. */
export function Remark({ who, ...props }: Props & { readonly who: Roommate }) {
  const { isForChild } = useEnvironment();
  const { size, isLarge } = placesOf(props);
  const dish = lacksOf(props)
    .map((item) => DISHES[`${who.id} ${item}`])
    .find(Boolean);
  // The road starts under the bubble, which makes way for a list that is leaving.
  const isSending = props.messages.some(
    ({ from, fate, progress }) => from === who.id && fate === "flying" && progress < 0.6,
  );
  if (who.isDown || isSending || (!dish && !who.hasRestarted)) return null;
  const excuse = isForChild ? "I took\na nap" : "I just\ncrashed";
  return (
    <Bubble
      x={isLarge ? 0 : 2}
      y={size / 2 + (who.hasRestarted ? 42 : 17)}
      side="below"
      text={dish ? `My${isLarge ? " " : "\n"}${dish}!` : excuse}
      size={isLarge ? 15 : 13}
    />
  );
}
