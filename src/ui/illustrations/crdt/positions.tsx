/** Alice’s s arrives as a position instead of a tag. The learner adjusts that position. */
import { useState } from "react";
import {
  At,
  Chip,
  ExampleTag,
  Panel,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Grab } from "../kit/Grab.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Room } from "./parts/Props.tsx";

interface WordProps {
  readonly letters: readonly string[];
  readonly pitch: number;
}

/** Draws numbered tiles. Position 1 is one pitch to the right of the origin. */
function Word({ letters, pitch }: WordProps) {
  const half = 0.4 * pitch;
  return letters.map((letter, i) => (
    <At key={letter} x={(i + 1) * pitch}>
      <Panel
        x={-half}
        y={-half}
        width={2 * half}
        height={2 * half}
        hue={letter === "s" ? "purple" : letter === "h" ? "orange" : undefined}
      />
      <Text text={letter} size={1.3 * half} />
      <Text y={-half - 12} text={`${i + 1}`} size={15} hue="gray" />
    </At>
  ));
}

function Picture({ width, height }: PictureProps<object>) {
  const [position, setPosition] = useState(4);
  const [pitch, left, size] = width > 500 ? [92, 130, 19] : [56, 42, 14];
  const letters = "chat".split("").toSpliced(position - 1, 0, "s");
  const isRight = position === letters.length;
  const [upper, lower] = [0.25 * height, 0.66 * height];
  // A drag keeps the listeners that it started with, so `position` is where the tile was grabbed.
  const slide = (dx: number) =>
    setPosition(Math.max(1, Math.min(letters.length, position + Math.round(dx / pitch))));
  const dial = createDial("Position of the s", [1, 2, 3, 4, 5], [position, setPosition]);
  return (
    <>
      <Room width={width} height={height} floor={0.85 * height} />
      <At x={left} y={upper}>
        <Person id="c1" x={-6} size={pitch} mood="happy" />
        <Word letters={"cats".split("")} pitch={pitch} />
      </At>
      <Chip
        x={left + 4 * pitch}
        y={0.43 * height}
        text={`insert s at ${position === 4 ? "4" : `4 → ${position}`}`}
        hue="purple"
        look="solid"
        size={size}
      />
      <ExampleTag x={10} y={0.45 * height} anchor="start" size={13} />
      <At x={left} y={lower}>
        <Person id="c2" x={-6} size={pitch} mood={isRight ? "happy" : "worried"} />
        <Word letters={letters} pitch={pitch} />
        <Grab
          onMove={(drag) => slide(drag.offset[0])}
          onEnd={(drag) => slide(drag?.offset[0] ?? 0)}
        >
          <rect
            x={(position - 0.5) * pitch}
            y={-pitch / 2}
            width={pitch}
            height={pitch}
            fillOpacity={0}
          />
        </Grab>
      </At>
      <g aria-live="polite">
        <Chip
          x={width / 2}
          y={0.925 * height}
          text={
            isRight ? "Yes! Bob’s h pushed it over by one." : `“Come for the ${letters.join("")}”?`
          }
          hue={isRight ? "good" : "bad"}
          look="solid"
          size={size + 2}
        />
      </g>
      <Cheer when={isRight} />
      <Thumb dial={dial} at={(next) => [left + next * pitch, lower + 0.4 * pitch + 14]} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Alice typed s at position 4 of “cat.” Bob’s copy already says “chat,” where the same position makes “chast.”",
  Picture,
} satisfies Drawing<object>;
