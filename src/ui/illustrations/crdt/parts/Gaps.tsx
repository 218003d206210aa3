/** The letters that an exercise lets a client type into a word. */
import type { Replica } from "../../../../protocols/crdt/party.ts";
import { At, Clickable, color, Panel, Text, useEnvironment } from "../../kit/index.ts";

/** The word that the exercise starts with, the letters to add, and how many letters come before them. */
const WORD = "cat";
const LETTERS = ["h", "e"];
const GAP = 1;

const KEY = { x: -22, y: -19, width: 44, height: 38 };

interface GapsProps {
  readonly replica: Replica;
  /** The size of the board's contents. */
  readonly width: number;
  readonly height: number;
}

/** Draws a key under the board for each letter that the exercise offers, and a cursor in the gap. */
export function Gaps({ replica: { client, copy }, width, height }: GapsProps) {
  const { actionOn } = useEnvironment();
  if (copy.value !== WORD) return null;
  const keys = LETTERS.map((letter) => ({
    letter,
    subject: { type: "request", request: `${client} insert story ${letter}@${GAP}` } as const,
  }));
  if (!keys.some(({ subject }) => actionOn(subject))) return null;
  return (
    <>
      <path
        d={`M${((GAP - WORD.length / 2) * width) / 5} ${0.54 * height} V${0.78 * height}`}
        strokeWidth={3}
        style={{ stroke: color("blue") }}
      />
      {keys.map(({ letter, subject }, i) => (
        <At key={letter} x={(i - 0.5) * (KEY.width + 8)} y={height + 32}>
          <Clickable subject={subject} {...KEY}>
            <Panel {...KEY} />
            <Text text={letter} hue="blue" size={20} weight={800} />
          </Clickable>
        </At>
      ))}
    </>
  );
}
