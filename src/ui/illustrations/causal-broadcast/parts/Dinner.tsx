/** What a member expects for dinner, going by their own chat. */
import type { Phone } from "../../../../protocols/causal-broadcast/phones.ts";
import { Emblem, Text } from "../../kit/index.ts";

const DINNERS = {
  undecided: [null, "No plan yet", "gray"],
  pizza: ["pizza", "Pizza it is!", "ink"],
  noodles: ["steaming-bowl", "Noodles it is!", "ink"],
  "in-order": ["pizza", "Right order!", "good"],
  "mix-up": ["thinking-face", "Wrong order!", "bad"],
} as const;

/** Draws a dish and its label, upward from the origin. */
export function Dinner({
  dinner,
  isAlone,
  isLarge,
}: {
  readonly dinner: NonNullable<Phone["dinner"]>;
  readonly isAlone: boolean;
  readonly isLarge: boolean;
}) {
  const [emblem, text, hue] = DINNERS[dinner];
  const [size, font] = isLarge ? [58, 16] : [42, 13];
  return (
    <>
      {emblem && <Emblem name={emblem} y={-2 * font - size / 2} size={size} />}
      <Text
        y={-font - 3}
        text={isAlone ? "Eats alone!" : text}
        hue={isAlone ? "bad" : hue}
        size={font}
      />
    </>
  );
}
