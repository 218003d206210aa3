/** A puzzle about a semantic lock: the learner answers Bob, and sees the result for both endings of Alice's trip. */
import { useState } from "react";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  At,
  Bubble,
  Chip,
  ExampleTag,
  Explained,
  Mark,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Booking } from "./parts/Bookings.tsx";
import { Land } from "./parts/Scenery.tsx";
import { ANSWERS, endingOf, type Answer } from "./parts/seat-endings.ts";

interface FutureProps {
  readonly answer: Answer | null;
  readonly aliceGoes: boolean;
  readonly width: number;
  readonly height: number;
}

/** Draws one way that Alice's trip can end. Until Bob has an answer, the seat is still pending. */
function Future({ answer, aliceGoes, width, height }: FutureProps) {
  const [scale, size, person] = width > 250 ? [1.3, 18, 92] : [0.66, 13, 52];
  const ground = height - 2.6 * size;
  const ending = answer && endingOf(answer, aliceGoes);
  const hue = ending ? (ending.isFair ? "good" : "bad") : undefined;
  const plane = 0.34 * width;
  return (
    <>
      <Land width={width} height={height} ground={ground} />
      <Text
        x={width / 2}
        y={1.4 * size}
        text={aliceGoes ? "If c1’s trip succeeds" : "If c1’s trip fails"}
        size={size}
        weight={800}
      />
      <At x={plane} y={ground}>
        <Booking index={0} guests={[ending ? ending.guest : "c1"]} scale={scale} />
        {!ending && (
          <Explained as="Semantic lock: marks a booking whose saga isn’t finished">
            <Chip y={-68 * scale - size} text="pending" hue="warning" size={size} />
          </Explained>
        )}
      </At>
      <At x={width - 0.6 * person} y={ground - person / 2}>
        {ending?.guest !== "c2" && (
          <Person id="c2" size={person} mood={hue === "bad" ? "sad" : "neutral"} />
        )}
      </At>
      <Bubble
        x={ending?.guest === "c2" ? plane + 20 * scale : width - 0.6 * person}
        y={ground - person - 8}
        shift={ending?.guest === "c2" ? 0 : -0.5 * person}
        text={ending?.remark ?? "One seat,\nplease!"}
        hue={hue}
        size={size}
      />
      {ending && (
        <>
          <Chip
            x={width / 2}
            y={3.2 * size}
            text={aliceGoes ? "pending → booked" : "pending → free"}
            hue="warning"
            size={size}
          />
          <Mark
            kind={ending.isFair ? "check" : "cross"}
            x={width / 2}
            y={5.2 * size}
            size={1.6 * size}
          />
          <Chip x={width / 2} y={ground + 1.3 * size} text={ending.result} hue={hue} size={size} />
        </>
      )}
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [answer, setAnswer] = useState<Answer | null>(null);
  const size = width > 500 ? 19 : 14;
  const top = height - 5.6 * size - 14;
  const isSolved = answer !== null && [false, true].every((goes) => endingOf(answer, goes).isFair);
  return (
    <>
      {[false, true].map((aliceGoes, i) => (
        <At key={i} x={(i * width) / 2}>
          <Future answer={answer} aliceGoes={aliceGoes} width={width / 2} height={top} />
        </At>
      ))}
      <path d={`M${width / 2} 0 V${top}`} strokeWidth={6} style={{ stroke: SURFACE }} />
      <Scenery y={top} width={width} height={height - top} fill={SCENERY.paper} />
      <Text
        x={12}
        y={top + 1.4 * size}
        anchor="start"
        text={answer ? `flight says, “${answer}.”` : "flight says…"}
        size={size}
      />
      <ExampleTag x={width - 8} y={top + 1.4 * size} anchor="end" size={13} />
      {ANSWERS.map((label, i) => (
        <At key={label} x={(width * (i + 0.5)) / ANSWERS.length} y={height - 1.5 * size - 12}>
          <Button
            label={label}
            width={width / ANSWERS.length - 12}
            height={2.8 * size}
            onPress={() => setAnswer(label)}
          >
            <Text text={label} size={size} />
          </Button>
          {label === answer && (
            <Mark kind={isSolved ? "check" : "cross"} y={-1.4 * size} size={1.2 * size} />
          )}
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
  describe: () =>
    "In this example, Alice’s seat is pending, and Bob wants it. Pick an answer that works whether her trip fails or succeeds.",
  Picture,
} satisfies Drawing<null>;
