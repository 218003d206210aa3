/** The places in a word where an exercise lets a client type a letter. */
import type { Replica } from "../../../../protocols/crdt/party.ts";
import { At, Clickable, color, Text, useEnvironment } from "../../kit/index.ts";

/** The word that the exercise starts with, and the letter that each client has to add to it. */
const WORD = "cat";
const LETTERS: Readonly<Record<string, string>> = { c1: "r", c2: "h" };

interface GapsProps {
  readonly replica: Replica;
  /** The size of the board's contents. */
  readonly width: number;
  readonly height: number;
}

/** Draws a button above each gap that the exercise offers, with a line down to the gap. */
export function Gaps({ replica: { client, copy }, width, height }: GapsProps) {
  const { actionOn } = useEnvironment();
  const letter = LETTERS[client];
  if (copy.value !== WORD || letter === undefined) return null;
  const pitch = width / 5;
  return Array.from({ length: WORD.length + 1 }, (_, gap) => {
    const request = `${client} insert story ${letter}@${gap}`;
    const subject = { type: "request", request } as const;
    return (
      actionOn(subject) && (
        <At key={gap} x={(gap - WORD.length / 2) * pitch} y={0.41 * height}>
          <path d={`M0 14 V${0.34 * height}`} strokeWidth={2} style={{ stroke: color("blue") }} />
          <Clickable subject={subject} x={1 - pitch / 2} y={-14} width={pitch - 2} height={28}>
            <Text text={letter} hue="blue" size={pitch > 30 ? 20 : 14} weight={800} />
          </Clickable>
        </At>
      )
    );
  });
}
