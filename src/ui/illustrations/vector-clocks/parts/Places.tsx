/** The places where the learner can put an arriving list, when they play the shopper. */
import { At, Clickable, Emblem, Text, useEnvironment } from "../../kit/index.ts";
import { placesOf, type Props } from "./store-layout.ts";

export const CHOICES = ["Replace mine", "Keep both", "Ignore it"];

/** Returns whether the learner is deciding what to do with a list. */
export function useIsSorting(): boolean {
  const { actionOn } = useEnvironment();
  return CHOICES.some((label) => actionOn({ type: "choice", label }));
}

/** Draws an area over the shopper's list, and two more where her cart was. The origin is the store's corner. */
export function Places(props: Props) {
  const { isLarge, store, lists } = placesOf(props);
  const [width, size] = isLarge ? [132, 15] : [74, 13];
  const [x, y, height] = [lists - width / 2, 20, store - 24];
  const half = { x: x - width - 5, width, height: height / 2 - 2 };
  const areas = [
    { x, y, width, height, text: "replace", emblem: null },
    { ...half, y, text: "keep both", emblem: "shopping-cart" },
    { ...half, y: y + height / 2 + 2, text: "ignore", emblem: "wastebasket" },
  ];
  return areas.map(({ text, emblem, ...area }, i) => (
    <Clickable key={text} subject={{ type: "choice", label: CHOICES[i]! }} {...area}>
      <At x={area.x + width / 2} y={area.y + area.height - 12}>
        {emblem && <Emblem name={emblem} y={-0.42 * area.height} size={0.55 * area.height} />}
        <Text text={text} size={size} />
      </At>
    </Clickable>
  ));
}
