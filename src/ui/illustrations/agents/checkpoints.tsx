/** A game of spacing checkpoints. A save and a dish take a second each, and the crash comes on the last dish. */
import { useState } from "react";
import {
  At,
  Bubble,
  color,
  EDGE,
  Emblem,
  ExampleTag,
  Explained,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Robot } from "./parts/Agent.tsx";

const INTERVALS = [1, 2, 4, 5, 10, 20];
const [PER_ROW, BUDGET] = [10, 10];

function remarkOn(saves: number, redone: number): string {
  if (saves + redone <= BUDGET) return `Only ${redone} dishes to redo!`;
  return saves > redone ? "I spend all day saving!" : `I have to redo ${redone} dishes!`;
}

function Picture({ facts: dishes, width, height }: PictureProps<readonly string[]>) {
  const [interval, chooseInterval] = useState(20);
  const [font, pitch, second] = [
    width > 500 ? 20 : 13,
    (width - 40) / PER_ROW,
    (width - 32) / (dishes.length + 1),
  ];
  const saves = dishes.length / interval - 1;
  const isWon = saves + interval <= BUDGET;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <ExampleTag x={width - 6} y={24} anchor="end" size={13} />
      <At x={0.12 * width} y={0.14 * height} scale={height / 370}>
        <Robot hue="orange" face={isWon ? "proud" : "glum"} />
      </At>
      <Bubble
        x={0.21 * width}
        y={0.13 * height}
        side="right"
        text={remarkOn(saves, interval)}
        hue={isWon ? "good" : undefined}
        size={font}
      />
      {dishes.map((name, i) => (
        <At
          key={i}
          x={14 + pitch * ((i % PER_ROW) + 0.5)}
          y={height * (0.35 + 0.16 * Math.floor(i / PER_ROW))}
        >
          <circle
            r={0.43 * pitch}
            style={{ fill: i < dishes.length - interval ? SURFACE : tint("bad", 0.45) }}
          />
          <Emblem name={name} size={0.58 * pitch} />
          {(i + 1) % interval === 0 && i < dishes.length - 1 && (
            <Explained as="Checkpoint: Bolt saves its progress here">
              <Emblem name="floppy-disk" x={0.42 * pitch} y={0.33 * pitch} size={0.48 * pitch} />
            </Explained>
          )}
          {i === dishes.length - 1 && (
            <Explained as="Crash: the red dishes weren’t saved yet">
              <Emblem name="collision" x={0.4 * pitch} y={0.25 * pitch} size={0.7 * pitch} />
            </Explained>
          )}
        </At>
      ))}
      <At x={16} y={0.7 * height}>
        <Text
          y={-font}
          anchor="start"
          text={`${saves} s saving + ${interval} s redoing = ${saves + interval} s extra`}
          hue={isWon ? "good" : undefined}
          size={font}
        />
        {Array.from({ length: saves + interval }, (_, i) => (
          <rect
            key={i}
            x={i * second}
            width={second - 3}
            height={24}
            rx={4}
            style={{ fill: i < saves ? color("indigo") : tint("bad", 0.7) }}
          />
        ))}
        <path d={`M${BUDGET * second - 1.5} -4 v36`} strokeWidth={3} style={{ stroke: EDGE }} />
        <Text x={BUDGET * second} y={44} text={`limit: ${BUDGET} s`} size={font} weight={500} />
      </At>
      <Text
        x={16}
        y={height - 26}
        anchor="start"
        text={`Save every ${interval === 1 ? "dish" : `${interval} dishes`}`}
        size={font}
      />
      <Thumb
        at={(value) => [width * (0.47 + 0.09 * INTERVALS.indexOf(value)), height - 26]}
        dial={createDial("Dishes between checkpoints", INTERVALS, [interval, chooseInterval])}
      />
      <Cheer when={isWon} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example with 20 dishes. Saving every 4 or 5 dishes costs 8 extra seconds. Saving more or less often costs more.",
  Picture,
} satisfies Drawing<readonly string[]>;
