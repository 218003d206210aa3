/** A puzzle in which the learner reorders a chat and sees which delivery orders it satisfies. */
import { useState } from "react";
import type { Line } from "../../../protocols/causal-broadcast/phones.ts";
import {
  At,
  Chip,
  EDGE,
  ExampleTag,
  Head,
  Panel,
  SCENERY,
  SURFACE,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Balloon, hueFor, Stamp } from "./parts/Messages.tsx";

/** Everyone else has the messages in this order. */
const CHAT: readonly Line[] = [
  { sender: "cat", text: "Hungry!", vector: { ann: 0, bob: 0, cat: 1 } },
  { sender: "ann", text: "Tacos?", vector: { ann: 1, bob: 0, cat: 0 } },
  { sender: "ann", text: "Or sushi?", vector: { ann: 2, bob: 0, cat: 0 } },
  { sender: "bob", text: "Both!", vector: { ann: 2, bob: 1, cat: 1 } },
];

const isCause = (a: Line, b: Line): boolean => a.vector[a.sender]! <= b.vector[a.sender]!;

/** Each order says when message `a` has to precede message `b`. */
const ORDERS = [
  {
    name: "FIFO",
    rule: "Each sender’s\norder is kept.",
    precedes: (a: Line, b: Line) => a.sender === b.sender && isCause(a, b),
  },
  { name: "Causal", rule: "Every cause\ncomes first.", precedes: isCause },
  {
    name: "Total",
    rule: "It matches\nthe other phones.",
    precedes: (a: Line, b: Line) => CHAT.indexOf(a) < CHAT.indexOf(b),
  },
];

function check(chat: readonly Line[]) {
  return ORDERS.map(({ name, rule, precedes }) => {
    const early = chat.find((line, i) => chat.slice(i + 1).some((later) => precedes(later, line)));
    const complaint =
      name === "Total" ? "It differs from\nthe other phones." : `“${early?.text}”\nis too early.`;
    return { name, holds: !early, text: early ? complaint : rule };
  });
}

function Picture({ width, height }: PictureProps<null>) {
  const [chat, setChat] = useState(CHAT.toReversed());
  const font = width > 500 ? 20 : 13;
  const verdicts = check(chat);
  const isSolved = verdicts[1]!.holds && !verdicts[2]!.holds;
  const yOf = (place: number) => height * (0.245 + 0.17 * place);
  const move = (line: Line, place: number) =>
    setChat((before) => before.filter((one) => one !== line).toSpliced(place, 0, line));
  return (
    <>
      <rect width={width} height={height} style={{ fill: isSolved ? SCENERY.dawn : SCENERY.sky }} />
      <rect y={0.89 * height} width={width} height={height} style={{ fill: SCENERY.wood }} />
      <ExampleTag x={8} y={18} anchor="start" size={13} />

      <Chip
        x={width - 8}
        y={font + 5}
        anchor="end"
        text={isSolved ? "Different, yet causal!" : "Goal: causal, but not total"}
        hue={isSolved ? "good" : "warning"}
        look="solid"
        size={font}
      />
      <rect
        x={10}
        y={0.13 * height}
        width={0.55 * width}
        height={0.74 * height}
        rx={24}
        strokeWidth={5}
        style={{ fill: SURFACE, stroke: EDGE }}
      />
      {CHAT.map((line) => (
        <g key={line.text}>
          <At x={0.26 * width} y={yOf(chat.indexOf(line))}>
            <Balloon
              width={0.4 * width}
              height={0.15 * height}
              hue={hueFor(line.sender)}
              side={-1}
            />
            <Head
              id={line.sender}
              mood={isSolved ? "happy" : "neutral"}
              x={-0.15 * width}
              size={2 * font}
            />
            <Text x={font} y={-0.8 * font} text={`${line.sender}: ${line.text}`} size={font} />
            <At x={font} y={0.8 * font}>
              <Stamp vector={line.vector} cell={font + 4} />
            </At>
          </At>
          <Thumb
            dial={createDial(
              `The place of “${line.text}”`,
              [...CHAT.keys()],
              [chat.indexOf(line), (place) => move(line, place)],
              (place) => `#${place + 1}`,
            )}
            at={(place) => [0.51 * width, yOf(place)]}
            isBare
          />
        </g>
      ))}
      {verdicts.map(({ name, holds, text }, i) => (
        <At key={name} x={0.8 * width} y={height * (0.13 + 0.255 * i)}>
          <Panel
            x={-0.18 * width}
            y={0}
            width={0.36 * width}
            height={0.23 * height}
            hue={holds ? "good" : "gray"}
          />
          <Text
            y={0.05 * height}
            text={`${holds ? "✓" : "✗"} ${name}`}
            hue={holds ? "good" : "gray"}
            size={1.3 * font}
          />
          <Text y={0.15 * height} text={text} size={font} weight={500} />
        </At>
      ))}
      <Text
        x={width / 2}
        y={0.945 * height}
        text={`Other phones: ${CHAT.map(({ text }) => text).join(" ")}`}
        size={font}
      />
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
    `In this example, you reorder four messages. The other phones show: ${CHAT.map(({ sender, text, vector }) => `${sender}’s “${text}” (${Object.values(vector).join(",")})`).join(", ")}.`,
  Picture,
} satisfies Drawing<null>;
