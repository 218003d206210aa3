/** The learner merges three concurrent edits by putting the letters in order. */
import { useState } from "react";
import {
  At,
  Chip,
  Emblem,
  ExampleTag,
  Panel,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Pressable } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { hueOfReplica } from "./parts/Contents.tsx";
import { Room } from "./parts/Props.tsx";

const LETTERS = [
  { text: "c", by: "n1", count: 1, after: null },
  { text: "a", by: "n1", count: 2, after: "c" },
  { text: "t", by: "n1", count: 3, after: "a" },
  { text: "s", by: "n1", count: 4, after: "t" },
  { text: "e", by: "n2", count: 4, after: "t" },
  { text: "r", by: "n3", count: 4, after: "c" },
] as const;

/** Returns the letters that come after one, highest tag first, each with the letters that come after it. */
const wordAfter = (parent: string | null): string =>
  LETTERS.filter(({ after }) => after === parent)
    .toSorted((a, b) => b.count - a.count || b.by.localeCompare(a.by))
    .map(({ text }) => text + wordAfter(text))
    .join("");

const WORD = wordAfter(null);
/** The hint for a word whose first mistake is at each position. */
const HINTS = [
  "Which letter follows no other letter?",
  "Two letters follow “c.” Which tag is higher?",
  "Which other letter follows “c”?",
  "Which letter follows “a”?",
  "Two letters follow “t.” Who wins a tie?",
];

function Picture({ width, height }: PictureProps<object>) {
  const [placed, setPlaced] = useState<readonly string[]>([]);
  const word = placed.join("");
  const isSolved = word === WORD;
  const isFull = word.length === WORD.length;
  const [pitch, scale, size] = width > 500 ? [104, 1.5, 19] : [60, 1, 14];
  const xOf = (i: number) => width / 2 + (i - (LETTERS.length - 1) / 2) * pitch;
  const [tray, slots] = [0.35 * height, 0.665 * height];
  const frame = { x: -27, y: -42, width: 54, height: 84 };
  const toggle = (text: string) =>
    setPlaced(placed.includes(text) ? placed.slice(0, placed.indexOf(text)) : [...placed, text]);
  return (
    <>
      <Room width={width} height={height} floor={0.82 * height} />
      <ExampleTag x={8} y={0.12 * height} anchor="start" size={13} />
      {["c1", "c2", "c3"].map((id, i) => (
        <Person
          key={id}
          id={id}
          x={xOf(3 + i)}
          y={0.135 * height}
          size={0.16 * height}
          mood={isSolved ? "happy" : isFull ? "worried" : "neutral"}
        />
      ))}
      {LETTERS.map(({ text }, i) => (
        <At key={text} x={xOf(i)} y={slots} scale={scale}>
          <Panel {...frame} isDashed />
        </At>
      ))}
      {isSolved &&
        LETTERS.map(({ text }, i) => (
          <Emblem key={text} name="package" x={xOf(i)} y={tray} size={0.9 * pitch} />
        ))}
      {LETTERS.map(({ text, by, count, after }, i) => {
        const slot = placed.indexOf(text);
        return (
          <At key={text} x={xOf(slot < 0 ? i : slot)} y={slot < 0 ? tray : slots} scale={scale}>
            <Pressable label={`Letter ${text}`} onPress={() => toggle(text)}>
              <Panel {...frame} hue={hueOfReplica(by)} />
              <Text y={-23} text={text} size={28} weight={800} />
              <Chip y={7} text={`${by}:${count}`} hue={hueOfReplica(by)} look="solid" size={13} />
              <Text y={30} text={after === null ? "first" : `after ${after}`} size={13} />
            </Pressable>
          </At>
        );
      })}
      <g aria-live="polite">
        {isFull ? (
          <Chip
            x={width / 2}
            y={0.91 * height}
            text={
              isSolved
                ? `Right! “Come for the ${word}.”`
                : `No, it isn’t “${word}.”\n${HINTS[placed.findIndex((text, i) => text !== WORD[i])]}`
            }
            hue={isSolved ? "good" : "bad"}
            look="solid"
            size={size}
          />
        ) : (
          <Text
            x={width / 2}
            y={0.91 * height}
            text={word ? "Pick a letter again to take it back." : "Which letter comes first?"}
            size={size}
          />
        )}
      </g>
      <Cheer when={isSolved} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example: “cat” has the tags n1:1, n1:2, and n1:3. Alice types s (n1:4) after t, Bob types e (n2:4) after t, and Carol types r (n3:4) after c. Put the six letters in order.",
  Picture,
} satisfies Drawing<object>;
