/** A puzzle in which the learner looks for the first snapshot that proves that all work has finished. */
import { useState } from "react";
import { Chip, Emblem, Person, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Pair, type Moment } from "./parts/Pair.tsx";

const [BUSY, IDLE] = ["Working!", "Idle. Zzz…"];
const BUSY_BANK = "A bank is still working.";
const NOT_YET = "Both are idle, but that coin will wake one up!";
const MOMENTS: readonly (Moment & { readonly verdict: string })[] = [
  { words: [BUSY, IDLE], balances: [100, 100], verdict: BUSY_BANK },
  { words: [IDLE, IDLE], balances: [90, 100], payer: 0, verdict: NOT_YET },
  { words: [IDLE, BUSY], balances: [90, 110], verdict: BUSY_BANK },
  { words: [IDLE, IDLE], balances: [90, 100], payer: 1, verdict: NOT_YET },
  { words: [BUSY, IDLE], balances: [100, 100], verdict: BUSY_BANK },
  {
    words: [IDLE, IDLE],
    balances: [100, 100],
    verdict: "Idle banks and empty pipes. Closing time!",
  },
  {
    words: [IDLE, IDLE],
    balances: [100, 100],
    verdict: "Still finished, but you’re paying overtime.",
  },
];
const FINISHED = 5;

const hourOf = (index: number): string => `${index + 1} p.m.`;

function Picture({ width, height }: PictureProps<null>) {
  const [index, setIndex] = useState(0);
  const font = width > 500 ? 21 : 14;
  const moment = MOMENTS[index]!;
  const xOf = (i: number) => width * (0.22 + (0.56 * i) / (MOMENTS.length - 1));
  return (
    <>
      <Pair moment={moment} width={width} height={height} />
      {index === FINISHED && (
        <Emblem name="party-popper" x={width / 2} y={0.21 * height} size={4 * font} />
      )}
      <Chip
        x={width / 2}
        y={0.71 * height}
        text={moment.verdict}
        hue={index === FINISHED ? "good" : "warning"}
        look="solid"
        size={font}
      />
      {moment.words.map((word, i) => (
        <Person
          key={i}
          look={i === 0 ? 2 : 6}
          shirt="blue"
          x={width * (0.085 + 0.83 * i)}
          y={height - 2.7 * font}
          size={4.8 * font}
          mood={index >= FINISHED ? "happy" : word === BUSY ? "worried" : "asleep"}
        />
      ))}
      {MOMENTS.map(
        (_, i) =>
          i !== index && (
            <Text
              key={i}
              x={xOf(i)}
              y={0.85 * height}
              text={width > 500 ? hourOf(i) : String(i + 1)}
            />
          ),
      )}
      <Emblem name="camera" x={xOf(index)} y={0.82 * height} size={2.6 * font} />
      <Thumb
        dial={createDial("Time of the snapshot", [...MOMENTS.keys()], [index, setIndex], hourOf)}
        at={(i) => [xOf(i), 0.93 * height]}
      />
      <Text x={width - 10} y={20} anchor="end" text={`The ${hourOf(index)} audit`} size={font} />
      <Cheer when={index === FINISHED} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "In this example, two banks pass work back and forth. They have finished only when both are idle and both channels are empty.",
  Picture,
} satisfies Drawing<null>;
