/** The pictures of titles, groceries, and words. */
import { At, color, EDGE, Emblem, SCENERY, Text, tint } from "../../kit/index.ts";

const EMBLEMS: Readonly<Record<string, string>> = {
  milk: "glass-of-milk",
  tea: "hot-beverage",
  egg: "egg",
  jam: "strawberry",
  Picnic: "sandwich",
  Gala: "trophy",
  baked: "birthday-cake",
  sold: "coin",
  cat: "cat-face",
  cats: "cat-face",
  chat: "speech-balloon",
  chats: "speech-balloon",
  cart: "shopping-cart",
  chart: "bar-chart",
  cheat: "game-die",
};
export const emblemOf = (name: string) => EMBLEMS[name] ?? "party-popper";

/** Returns the emblem of a cake that was baked or sold. In the child's story, cakes are given away. */
export const emblemOfStock = (name: string, isForChild: boolean) =>
  isForChild && name === "sold" ? "wrapped-gift" : emblemOf(name);

/** Draws the picture for a party's title. Disco has no emblem, so it gets a mirror ball. */
export function Theme({
  title,
  y,
  size,
}: {
  readonly title: string;
  readonly y: number;
  readonly size: number;
}) {
  if (title !== "Disco") return <Emblem name={emblemOf(title)} y={y} size={size} />;
  return (
    <At y={y} scale={size / 40}>
      <g style={{ stroke: EDGE, fill: tint("blue", 0.35) }}>
        <circle r={16} />
        <ellipse rx={9} ry={16} style={{ fill: tint("cyan", 0.2) }} />
        <path d="M0 -21 V16 M-14 -8 h28 M-16 0 h32 M-14 8 h28" />
        {["15 -19", "-16 3"].map((top) => (
          <path
            key={top}
            d={`M${top} q1 6 6 7 q-5 1 -6 7 q-1 -6 -6 -7 q5 -1 6 -7`}
            style={{ fill: SCENERY.sun }}
          />
        ))}
      </g>
    </At>
  );
}

/** Returns the emblem of a word, unless the word is nonsense. */
export const emblemOfWord = (word: string): string | undefined => EMBLEMS[word];

/** Draws what a word means, twice if it's a plural. */
export function Meaning({ word, size }: { readonly word: string; readonly size: number }) {
  const emblem = emblemOfWord(word);
  return (emblem !== undefined && word.endsWith("s") ? [-1, 1] : [0]).map((side) => (
    <At key={side} x={0.57 * side * size}>
      <Emblem name={emblem ?? "red-question-mark"} size={size} />
      {emblem === "speech-balloon" && size > 30 && (
        <Text y={-0.05 * size} text="Hi!" size={Math.max(13, 0.3 * size)} fill={color("blue")} />
      )}
    </At>
  ));
}
