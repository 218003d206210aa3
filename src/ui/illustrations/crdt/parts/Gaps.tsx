/** The letters that an exercise lets a client type into a word. */
import type { Replica } from "../../../../protocols/crdt/party.ts";
import { At, Clickable, color, Text, useEnvironment } from "../../kit/index.ts";

/** The word that the exercise starts with, the letters to add, and how many letters come before them. */
const WORD = "cat";
const LETTERS = ["h", "e"];
const GAP = 1;

interface GapsProps {
  readonly replica: Replica;
  /** The size of the board's contents. */
  readonly width: number;
  readonly height: number;
}

/** Draws a button for each letter that the exercise offers, with a line down to the gap. */
export function Gaps({ replica: { client, copy }, width, height }: GapsProps) {
  const { actionOn } = useEnvironment();
  if (copy.value !== WORD) return null;
  const pitch = width / 5;
  return LETTERS.map((letter, i) => {
    const subject = {
      type: "request",
      request: `${client} insert story ${letter}@${GAP}`,
    } as const;
    const offset = (i - 0.5) * 1.3 * pitch;
    return (
      actionOn(subject) && (
        <At key={letter} x={(GAP - WORD.length / 2) * pitch + offset} y={0.41 * height}>
          <path
            d={`M0 14 L${-offset} ${0.17 * height} V${0.34 * height}`}
            strokeWidth={2}
            style={{ fill: "none", stroke: color("blue") }}
          />
          <Clickable subject={subject} x={-0.6 * pitch} y={-14} width={1.2 * pitch} height={28}>
            <Text text={letter} hue="blue" size={pitch > 30 ? 20 : 14} weight={800} />
          </Clickable>
        </At>
      )
    );
  });
}
