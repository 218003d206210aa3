/** The learner numbers three messages. Every phone follows that order, whether or not it's causal. */
import { useState } from "react";
import type { Line, Phone } from "../../../protocols/causal-broadcast/phones.ts";
import {
  Arrow,
  At,
  Chip,
  ExampleTag,
  Machine,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button, Pressable } from "../kit/Button.tsx";
import { Handset } from "./parts/Handset.tsx";
import { Balloon, hueFor } from "./parts/Messages.tsx";

const IDEAS = [
  { sender: "bob", nth: "1st", text: "Pizza?", vector: { bob: 1 } },
  { sender: "bob", nth: "2nd", text: "Large?", vector: { bob: 2 } },
  { sender: "cat", nth: "1st", text: "Noodles?", vector: { cat: 1 } },
] as const satisfies readonly (Line & { nth: string })[];

type Idea = (typeof IDEAS)[number];

const [PIZZA, LARGE, NOODLES] = IDEAS;

/** Returns what every phone shows once the messages have these numbers. */
function outcomeOf(order: readonly Idea[]) {
  const chat = order.map((idea, i) => ({
    ...idea,
    isEarly: idea === LARGE && !order.slice(0, i).includes(PIZZA),
  }));
  const isDone = order.length === IDEAS.length;
  const dish = order.indexOf(PIZZA) > order.indexOf(NOODLES) ? "pizza" : "noodles";
  const dinner: Phone["dinner"] = isDone ? dish : "undecided";
  return { chat, isDone, dinner, isCausal: !chat.some(({ isEarly }) => isEarly) };
}

/** Returns the current goal, or what's wrong with a finished attempt at it. */
function taskFor(goal: number, order: readonly Idea[]): string {
  const { isDone, dinner, isCausal } = outcomeOf(order);
  if (!isDone)
    return goal === 0
      ? "Goal 1 of 2: pizza for all, in causal order"
      : "Goal 2 of 2: violate causal order";
  if (goal === 0) return `${isCausal ? "That’s noodles" : "That’s not causal"}. Try another order.`;
  return dinner === "pizza"
    ? "✓ Pizza! Now violate causal order."
    : "Still causal. Try another order.";
}

function Picture({ width, height }: PictureProps<null>) {
  const [order, setOrder] = useState<readonly Idea[]>([]);
  const [goal, setGoal] = useState(0);
  const { chat, isDone, dinner, isCausal } = outcomeOf(order);
  if (goal === 0 && dinner === "pizza" && isCausal) setGoal(1);
  const isSolved = goal === 1 && isDone && !isCausal;
  const isWide = width > 500;
  const [size, font, top, phone] = isWide ? [58, 18, 208, 184] : [40, 13, 164, 114];
  const desk = isWide ? { y: 46, height: 76 } : { y: 38, height: 58 };
  const task = taskFor(goal, order);
  // A wide desk has room for the server on its left.
  const left = isWide ? 120 : 0;
  const room = width - left;
  const number = (idea: Idea) => setOrder(order.includes(idea) ? [idea] : [...order, idea]);
  return (
    <>
      <rect width={width} height={height} style={{ fill: isSolved ? SCENERY.dawn : SCENERY.sky }} />
      <Scenery y={0.78 * height} width={width} height={0.22 * height} fill={SCENERY.wood} />
      <ExampleTag x={8} y={18} anchor="start" size={13} />
      <Chip
        x={width - 8}
        y={font + 5}
        anchor="end"
        text={isSolved ? "Solved! Total, but not FIFO or causal" : task}
        hue={isSolved ? "good" : goal === 0 ? "warning" : "blue"}
        look="solid"
        size={font}
      />
      <Panel x={6} width={width - 12} {...desk} />
      {isWide && (
        <Machine id="Sequencer" x={72} y={desk.y + desk.height / 2} width={108} height={60}>
          <Text text={isDone ? "All sent" : `Next: #${order.length + 1}`} size={17} />
        </Machine>
      )}
      {IDEAS.map((idea, i) => (
        <At key={idea.text} x={left + room * (0.5 + 0.31 * (i - 1))} y={desk.y + desk.height / 2}>
          <Pressable label={`Number “${idea.text}”`} onPress={() => number(idea)}>
            <Balloon
              width={0.28 * room}
              height={desk.height - 16}
              hue={hueFor(idea.sender)}
              side={-1}
            />
            <Chip
              x={-0.09 * room}
              text={`#${order.indexOf(idea) + 1 || "?"}`}
              hue={hueFor(idea.sender)}
              look={order.includes(idea) ? "solid" : "open"}
              size={font}
            />
            <Text
              x={0.048 * room}
              text={`${idea.sender}’s ${idea.nth}:\n${idea.text}`}
              size={font}
            />
          </Pressable>
        </At>
      ))}
      {["ann", "bob", "cat"].map((id, i) => {
        const x = (width * (2 * i + 1)) / 6;
        return (
          <g key={id}>
            <Arrow
              from={[width * (0.5 + 0.06 * (i - 1)), desk.y + desk.height + 5]}
              to={i === 1 ? [x, top - size - 3] : [x - 0.6 * size * (i - 1), top - 0.7 * size]}
              hue={order.length > 0 ? "blue" : "gray"}
              width={3}
            />
            <At x={x} y={top}>
              <Person
                id={id}
                y={-size / 2}
                size={size}
                shirt={hueFor(id)}
                mood={isCausal ? (isDone ? "happy" : "neutral") : "worried"}
              />
              <Handset
                phone={{
                  id,
                  status: "up",
                  vector: null,
                  chat,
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
      {order.length > 0 && (
        <At x={width / 3} y={top - (isWide ? 22 : 15)}>
          <Button
            label="Start over"
            width={5.6 * font}
            height={font + 11}
            onPress={() => setOrder([])}
          >
            <Text text="Start over" size={isWide ? 16 : 13} />
          </Button>
        </At>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "In this example, you number Bob’s first message, “Pizza?” his second, “Large?” and Cat’s “Noodles?” Every phone shows them in your order. First get everyone to pizza in causal order, and then violate causal order.",
  Picture,
} satisfies Drawing<null>;
