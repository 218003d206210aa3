/** The learner numbers two concurrent messages, and every phone shows them in that order. */
import { useState } from "react";
import type { Line } from "../../../protocols/causal-broadcast/phones.ts";
import {
  Arrow,
  At,
  Chip,
  Emblem,
  ExampleTag,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Pressable } from "../kit/Button.tsx";
import { Handset } from "./parts/Handset.tsx";
import { Balloon, hueFor } from "./parts/Messages.tsx";

const IDEAS = [
  { sender: "bob", text: "Pizza?", dinner: "pizza", emblem: "pizza", vector: { bob: 1 } },
  {
    sender: "cat",
    text: "Noodles?",
    dinner: "noodles",
    emblem: "steaming-bowl",
    vector: { cat: 1 },
  },
] as const satisfies readonly (Line & Record<"dinner" | "emblem", string>)[];

type Idea = (typeof IDEAS)[number];

function Picture({ width, height }: PictureProps<null>) {
  const [order, setOrder] = useState<readonly Idea[]>([]);
  const isWide = width > 500;
  const [size, font, top, phone] = isWide ? [72, 19, 238, 184] : [44, 13, 178, 114];
  const desk = { width: isWide ? 420 : 250, height: isWide ? 116 : 92 };
  const middle = isWide ? width / 2 : width - desk.width / 2 - 6;
  const isDone = order.length === IDEAS.length;
  const dinner = isDone ? order.at(-1)!.dinner : "undecided";
  const prompt = [
    "You’re the sequencer. Pick #1.",
    "Now hand out #2.",
    "All three agree! Try the other order.",
  ];
  const number = (idea: Idea) =>
    setOrder(isDone || order.includes(idea) ? [idea] : [...order, idea]);
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.sky }} />
      <Scenery y={0.78 * height} width={width} height={0.22 * height} fill={SCENERY.wood} />
      <ExampleTag x={8} y={isWide ? 18 : 28} anchor="start" size={13} />
      <At x={middle} y={8}>
        <Panel x={-desk.width / 2} y={0} {...desk} />
        <Text y={0.2 * desk.height} text={prompt[order.length]!} size={font} />
        {IDEAS.map((idea, i) => (
          <At key={idea.text} x={(i - 0.5) * 0.48 * desk.width} y={0.66 * desk.height}>
            <Pressable label={`Number “${idea.text}”`} onPress={() => number(idea)}>
              <Balloon
                width={0.43 * desk.width}
                height={0.5 * desk.height}
                hue={hueFor(idea.sender)}
                side={-1}
              />
              {order.includes(idea) ? (
                <Chip
                  x={-0.145 * desk.width}
                  text={`#${order.indexOf(idea) + 1}`}
                  hue={hueFor(idea.sender)}
                  look="solid"
                  size={font + 2}
                />
              ) : (
                <Emblem name={idea.emblem} x={-0.145 * desk.width} size={2 * font} />
              )}
              <Text x={0.07 * desk.width} text={`${idea.sender}:\n${idea.text}`} size={font} />
            </Pressable>
          </At>
        ))}
      </At>
      {["ann", "bob", "cat"].map((id, i) => {
        const x = (width * (2 * i + 1)) / 6;
        const from = isWide ? middle + (i - 1) * 150 : middle + (i - 1.4) * 70;
        return (
          <g key={id}>
            <Arrow
              from={[from, desk.height + 13]}
              to={[x, top - size - 5]}
              hue={order.length > 0 ? "blue" : "gray"}
              width={3}
            />
            <At x={x} y={top}>
              <Person
                id={id}
                y={-size / 2}
                size={size}
                shirt={hueFor(id)}
                mood={isDone ? "happy" : "neutral"}
              />
              <Handset
                phone={{
                  id,
                  status: "up",
                  vector: null,
                  chat: order.map((idea) => ({ ...idea, isEarly: false })),
                  held: [],
                  queued: 0,
                  lost: [],
                  ticket: null,
                  dinner,
                }}
                hasStamps={false}
                hasTray={false}
                width={phone}
                height={height - top - 6}
              />
            </At>
          </g>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "In this example, you number “Pizza?” and “Noodles?” Every phone shows them in your order, so everyone picks the same dinner.",
  Picture,
} satisfies Drawing<null>;
