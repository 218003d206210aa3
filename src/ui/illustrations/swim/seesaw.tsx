/** An example in which the learner writes Eva's update, and Finn weighs it against “alive, #1.” */
import { useState } from "react";
import {
  At,
  Bubble,
  ExampleTag,
  Person,
  Text,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Balance } from "./parts/Balance.tsx";
import { STATUS_NAMES } from "./parts/hues.ts";
import { Room } from "./parts/Room.tsx";

const STATUSES = ["alive", "suspect", "confirm"] as const;
const STOPS = [0, 1, 2];
const KNOWN = { source: "n6’s list", status: "alive", life: 1, incarnation: 1 } as const;

function reactionTo(
  status: (typeof STATUSES)[number],
  incarnation: number,
): { id: string; text: string; hue: Hue } {
  if (status === "confirm")
    return { id: "n2", text: "Too far! “Failed” beats any number, so I’m out $20.", hue: "bad" };
  if (incarnation > KNOWN.incarnation)
    return {
      id: "n2",
      text: "Forgery! I never said #2, and only I can raise my number.",
      hue: "bad",
    };
  if (incarnation < KNOWN.incarnation)
    return { id: "n6", text: "That’s old news. What would make me suspect Bo?", hue: "ink" };
  if (status === "alive") return { id: "n6", text: "I already knew that.", hue: "ink" };
  return {
    id: "n6",
    text: "Yes! “Suspected” wins a tie, or a crash could stay hidden.",
    hue: "good",
  };
}

interface SwitchProps {
  readonly label: string;
  readonly names: readonly string[];
  readonly pitch: number;
  readonly value: number;
  readonly onChange: (value: number) => void;
}

function Switch({ label, names, pitch, value, onChange }: SwitchProps) {
  return (
    <>
      {names.map((name, i) => (
        <Text
          key={name}
          x={i * pitch}
          y={24}
          text={name}
          size={15}
          hue={i === value ? "blue" : "gray"}
        />
      ))}
      <Thumb
        at={(i) => [i * pitch, 0]}
        dial={createDial(label, STOPS, [value, onChange], (i) => names[i]!)}
      />
    </>
  );
}

function Picture({ width, height }: PictureProps<unknown>) {
  const [index, setIndex] = useState(0);
  const [incarnation, setIncarnation] = useState(0);
  const status = STATUSES[index]!;
  const { id, text, hue } = reactionTo(status, incarnation);
  const overrides =
    status === "confirm" ||
    incarnation > KNOWN.incarnation ||
    (status === "suspect" && incarnation === KNOWN.incarnation);
  const scale = width > 500 ? 1.5 : 1;
  return (
    <>
      <Room width={width} height={height} />
      <ExampleTag x={width / 2} y={28} size={13} />
      <At x={width / 2} y={0.23 * height} scale={scale}>
        <Person id={id} x={-125} size={56} mood={hue === "bad" ? "sad" : "neutral"} />
        <Bubble x={-95} side="right" text={text} hue={hue} size={14} max={215} />
      </At>
      <At x={width / 2} y={0.69 * height} scale={scale}>
        <Balance
          stories={[KNOWN, { ...KNOWN, source: "n5 says", status, incarnation }]}
          winner={overrides ? 1 : 0}
        />
      </At>
      <At x={0.12 * width} y={height - 52}>
        <Switch
          label="Status"
          names={STATUSES.map((one) => STATUS_NAMES[one])}
          pitch={0.19 * width}
          value={index}
          onChange={setIndex}
        />
      </At>
      <At x={0.66 * width} y={height - 52}>
        <Switch
          label="Incarnation"
          names={STOPS.map((one) => `#${one}`)}
          pitch={0.115 * width}
          value={incarnation}
          onChange={setIncarnation}
        />
      </At>
      <Cheer when={hue === "good"} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example: Finn has “alive, #1.” A higher number wins, “suspected” wins a tie, and “failed” beats any number.",
  Picture,
} satisfies Drawing<unknown>;
