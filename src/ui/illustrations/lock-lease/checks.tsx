/** A puzzle in which the learner picks where a program with three lease checks freezes. */
import { useState } from "react";
import {
  At,
  Chip,
  color,
  ExampleTag,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Ice, Ticket } from "./parts/Props.tsx";

const STEPS = [
  "check lease",
  "read the count",
  "check lease",
  "add 1",
  "check lease",
  "write",
  "release",
];
const WRITE = STEPS.indexOf("write");

/** Returns how the night ends if Bob takes his whole turn while Alice is frozen just before this step. */
function outcomeOf(step: number) {
  const caughtAt = STEPS.indexOf("check lease", step);
  if (caughtAt >= 0)
    return {
      last: caughtAt,
      seats: [null, 6],
      text: "Her next check fails,\nso she doesn’t write.",
    };
  const last = STEPS.length;
  return step === WRITE
    ? { last, seats: [6, 6], text: "Gotcha! Some check\nis always the last one." }
    : { last, seats: [6, 7], text: "She already wrote,\nso Bob reads 6." };
}

function Picture({ width, height }: PictureProps<null>) {
  const [step, setStep] = useState(1);
  const [size, font] = width > 500 ? [140, 20] : [76, 13];
  const { last, seats, text } = outcomeOf(step);
  const isDouble = seats[0] === seats[1];
  const yOf = (i: number) => height * (0.18 + 0.122 * i);
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.night} />
      <Scenery y={0.66 * height} width={width} height={height} fill={SCENERY.stone} />
      <ExampleTag x={8} y={18} anchor="start" size={13} />

      <Chip
        x={width - 8}
        y={font + 5}
        anchor="end"
        text={isDouble ? "Seat 6 sold twice!" : "Goal: sell seat 6 twice"}
        hue={isDouble ? "good" : "warning"}
        look="solid"
        size={font}
      />
      <Panel x={8} y={0.11 * height} width={0.5 * width} height={0.87 * height} />
      {STEPS.map((name, i) => (
        <Chip
          key={i}
          x={0.19 * width}
          y={yOf(i)}
          text={i === last ? "check: expired!" : name}
          hue={i === last ? "warning" : i < step ? "good" : "blue"}
          look={i > last ? "gone" : i === last ? "solid" : "soft"}
          size={font}
          width={0.29 * width}
        />
      ))}
      <At y={yOf(step - 0.5)}>
        <path d={`M16 0 H${0.48 * width}`} strokeWidth={7} style={{ stroke: color("cyan") }} />
        <At x={0.395 * width}>
          <Person id="alice" size={0.45 * size} mood="asleep" />
          <Ice size={0.45 * size} />
        </At>
      </At>
      <Chip
        x={0.76 * width}
        y={0.23 * height}
        text={text}
        hue={isDouble ? "good" : "gray"}
        size={font}
      />
      {["alice", "bob"].map((id, i) => {
        const seat = seats[i] ?? null;
        return (
          <At key={id} x={width * (0.76 + (i - 0.5) * (isDouble ? 0.17 : 0.23))} y={0.66 * height}>
            <Person
              id={id}
              y={-size / 2}
              size={size}
              mood={isDouble ? "sad" : seat === null ? "neutral" : "happy"}
            />
            <Text y={font} text={id} size={font} />
            {seat === null ? (
              <Text y={4 * font} text="no ticket" size={font} />
            ) : (
              <Ticket y={4 * font} seat={seat} isDouble={isDouble} size={0.6 * size} />
            )}
          </At>
        );
      })}
      <Thumb
        dial={createDial(
          "Where Alice freezes",
          [...STEPS.keys()].slice(1),
          [step, setStep],
          (i) => `after step ${i}`,
        )}
        at={(i) => [0.48 * width, yOf(i - 0.5)]}
      />
      <Cheer when={isDouble} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    `In this example, you pick where Alice freezes. Her steps are: ${STEPS.join(", ")}.`,
  Picture,
} satisfies Drawing<null>;
