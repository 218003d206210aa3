/** A puzzle in which the learner builds a vector that has the right relation to each of three events. */
import { useState } from "react";
import type { Clue } from "../../../protocols/vector-clocks/examples.ts";
import type { Vector } from "../../../protocols/vector-clocks/vector.ts";
import {
  At,
  Chip,
  Emblem,
  ExampleTag,
  Panel,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Skyline } from "./parts/Skyline.tsx";
import { formatVector, signOf, Stamp } from "./parts/Vectors.tsx";
import { flawIn } from "./parts/verdict.ts";

const RELATIONS = { "<": "before", ">": "after", "∥": "concurrent" };
/** What each relation asks of the learner's entries. */
const RULES = {
  "<": "Don’t go above\nany of these",
  ">": "Don’t go below\nany of these",
  "∥": "Go above one,\nbelow another",
};
const HEIGHTS = [0, 1, 2, 3, 4];

interface CardProps {
  readonly clue: Clue;
  readonly mine: Vector;
  readonly width: number;
  readonly height: number;
  readonly font: number;
}

function Card({ clue, mine, width, height, font }: CardProps) {
  const flaw = flawIn(mine, clue);
  const isMet = flaw === null;
  return (
    <>
      <Panel
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        hue={isMet ? "good" : undefined}
      />
      <Text y={-0.34 * height} text={clue.goal} size={font} />
      <Emblem name={clue.emblem} x={-0.33 * width} y={-2} size={0.42 * height} />
      <At y={-2}>
        <Stamp vector={clue.vector} cell={1.7 * font} />
      </At>
      {width > 300 && (
        <Text x={0.31 * width} y={-2} text={RULES[clue.sign]} size={16} weight={500} />
      )}
      <Text
        y={0.33 * height}
        text={flaw ?? `✓ You’re ${RELATIONS[clue.sign]}`}
        hue={isMet ? "good" : "bad"}
        size={font}
      />
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<readonly Clue[]>) {
  const [mine, setMine] = useState<Vector>({ p: 1, q: 0, r: 2 });
  const [cell, font] = width > 500 ? [56, 19] : [40, 13];
  const floor = 0.72 * height;
  const isSolved = facts.every(({ vector, sign }) => signOf(mine, vector) === sign);
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.wall} />
      <Scenery y={floor} width={width} height={height - floor} fill={SCENERY.wood} />
      <ExampleTag x={8} y={18} anchor="start" size={13} />
      <At x={0.22 * width} y={floor}>
        <Skyline vector={mine} cell={cell} hasHandles isHappy={isSolved} />
        <Chip
          y={1.87 * cell}
          text={isSolved ? "A perfect alibi!" : "Your event’s vector"}
          hue={isSolved ? "good" : "gray"}
          look="solid"
          size={font}
        />
        {Object.entries(mine).map(([id, value], i) => (
          <Thumb
            key={id}
            dial={createDial(`Entry ${i + 1}`, HEIGHTS, [
              value,
              (count) => setMine((before) => ({ ...before, [id]: count })),
            ])}
            at={(count) => [(i - 1) * cell, (count > 0 ? 13 : 4) - count * cell]}
            isBare
          />
        ))}
      </At>
      {facts.map((clue, i) => (
        <At key={i} x={0.715 * width} y={height * (0.175 + 0.325 * i)}>
          <Card clue={clue} mine={mine} width={0.54 * width} height={0.3 * height} font={font} />
        </At>
      ))}
      <Cheer when={isSolved} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `In this example, your vector has three goals. ${facts.map(({ goal, vector }) => `${goal}: ${formatVector(vector)}.`).join(" ")}`,
  Picture,
} satisfies Drawing<readonly Clue[]>;
