/** A puzzle in which the learner builds a clock after a receive, and a friend whose entry is wrong complains. */
import { useState } from "react";
import type { Vector } from "../../../protocols/vector-clocks/vector.ts";
import {
  At,
  Bubble,
  ExampleTag,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Skyline } from "./parts/Skyline.tsx";
import { formatVector, hueFor } from "./parts/Vectors.tsx";
import { complaintAbout, type Delivery } from "./parts/verdict.ts";

/** No entry is zero, so adding the vectors gives a different answer than taking their maximum. */
const DELIVERY: Delivery = {
  receiver: "q",
  own: { p: 1, q: 3, r: 2 },
  stamp: { p: 4, q: 2, r: 1 },
};
const HEIGHTS = [0, 1, 2, 3, 4, 5];

function Picture({ width, height }: PictureProps<null>) {
  const { receiver, own, stamp } = DELIVERY;
  const [answer, setAnswer] = useState<Vector>({ p: 0, q: 0, r: 0 });
  const [isChecked, setChecked] = useState(false);
  const [cell, font, person] = width > 500 ? [44, 20, 84] : [29, 13, 50];
  const complaint = isChecked ? complaintAbout(answer, DELIVERY) : null;
  const isSolved = isChecked && !complaint;
  const speaker = complaint?.id ?? receiver;
  const floor = 0.675 * height;
  const columns = [
    { label: `${receiver} before`, vector: own },
    { label: "p’s message", vector: stamp },
    { label: `${receiver} after`, vector: answer },
  ];
  const xOf = (column: number) => (width * (2 * column + 1)) / 6;
  const dialOf = (id: string, i: number) =>
    createDial(`Entry ${i + 1}`, HEIGHTS, [
      answer[id]!,
      (count) => {
        setAnswer((before) => ({ ...before, [id]: count }));
        setChecked(false);
      },
    ]);
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.wall} />
      <Scenery y={floor} width={width} height={height - floor} fill={SCENERY.wood} />
      <At x={0.65 * person} y={0.6 * person}>
        <Person
          id={speaker}
          size={person}
          shirt={hueFor(speaker)}
          mood={complaint ? "sad" : isSolved ? "happy" : "neutral"}
        />
        <Bubble
          x={0.5 * person}
          side="right"
          max={0.48 * width}
          text={
            complaint?.text ?? (isSolved ? "Every event, exactly once!" : "What do I know now?")
          }
          hue={complaint ? "bad" : isSolved ? "good" : undefined}
          size={font}
        />
      </At>
      {columns.map(({ label, vector }, i) => (
        <At key={label} x={xOf(i)} y={floor}>
          <Skyline vector={vector} cell={cell} hasHandles={i === 2} isHappy={i === 2 && isSolved} />
          <Text y={1.16 * cell + 12 + 0.8 * font} text={label} size={font} />
          {i > 0 && <Text x={-width / 6} y={-cell} text={i === 1 ? "and" : "→"} size={font} />}
        </At>
      ))}
      <At x={xOf(2)} y={floor}>
        {Object.keys(answer).map((id, i) => (
          <Thumb
            key={id}
            dial={dialOf(id, i)}
            at={(count) => [(i - 1) * cell, (count > 0 ? 13 : 4) - count * cell]}
            isBare
          />
        ))}
      </At>
      <At x={xOf(2)} y={height - 22}>
        <Button label="Check" width={3.2 * cell} height={36} onPress={() => setChecked(true)}>
          <Text text="Check" hue="blue" size={font} />
        </Button>
      </At>
      <ExampleTag x={8} y={height - 18} anchor="start" size={13} />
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
    `In this example, q’s clock is ${formatVector(DELIVERY.own)}, and p’s message carries ${formatVector(DELIVERY.stamp)}. Set the three entries of his clock after the receive.`,
  Picture,
} satisfies Drawing<null>;
