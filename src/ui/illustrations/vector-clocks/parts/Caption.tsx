/** What the events of a space-time diagram stand for in the story. */
import type { History } from "../../../../protocols/vector-clocks/history.ts";
import { Chip, Emblem, Text, useEnvironment, type PictureProps } from "../../kit/index.ts";
import { excuseOf } from "./excuse.ts";
import { formatVector, hueFor } from "./Vectors.tsx";

/** What each person's local events stand for in the story, as a word and an emblem. */
const CHORES: Readonly<Record<string, readonly (readonly [string, string])[]>> = {
  q: [
    ["fridge", "glass-of-milk"],
    ["pantry", "bread"],
  ],
  r: [["balloons", "balloon"]],
};

/** What the story's messages say, by recipient and timestamp. */
const TEXTS: Readonly<Record<string, string>> = {
  "q (1,0,0)": "“Need milk?”",
  "p (1,2,0)": "“Yes!”",
  "p (0,0,1)": "“Bread!”",
  "q (2,0,1)": "“Bread!”",
};

/** The role-play has its own story. */
const CAKE_TEXTS: typeof TEXTS = {
  "r (0,1,0)": "“I baked!”",
  "r (2,2,0)": "“Want cake?”",
  "p (2,2,4)": "“Save me some!”",
  "r (0,3,0)": "“I ate it all.”",
};

/** Says what happens at an event, on the side of its timeline that has no arrow. */
export function Caption({ index, ...props }: PictureProps<History> & { readonly index: number }) {
  const { you } = useEnvironment();
  const isLarge = props.width > 500;
  const { moments, flights, people } = props.facts;
  const { node, send, vector } = moments[index]!;
  const recipientOf = (i: number) => flights.find((one) => one.send === i)?.to;
  const peer = send === null ? recipientOf(index) : moments[send]!.node;
  const row = people.indexOf(node);
  const isAbove = row === 0 || (row === 1 && peer === people[2]);
  const y = (isAbove ? -1 : 1) * (isLarge ? 29 : 23);
  if (props.facts.topic === "excuse" && excuseOf(props.facts).secret === moments[index]) {
    const isOut = excuseOf(props.facts).outcome === "busted";
    return (
      <Chip
        y={isLarge ? 1.12 * y : y}
        text={isOut ? "exposed" : "secret"}
        hue={isOut ? "bad" : "gray"}
        look="solid"
        size={isLarge ? 14 : 13}
      />
    );
  }
  const items = flights.find((one) => one.send === index)?.items;
  // A list's label goes underneath and to the left, which keeps it clear of every arrow in the race.
  if (items && isLarge)
    return (
      <Text
        x={isAbove ? -4 : 0}
        y={29}
        anchor={isAbove ? "end" : "middle"}
        text={`sends to ${peer}`}
        size={14}
      />
    );
  const words = send === null && (you ? CAKE_TEXTS : TEXTS)[`${peer} ${formatVector(vector)}`];
  if (!isLarge && peer)
    return words && !you ? <Text y={y} text={words} hue={hueFor(node)} size={13} /> : null;
  if (words) return <Chip y={1.12 * y} text={words} hue={hueFor(node)} size={14} />;
  if (you) return null;
  if (peer) return <Text y={y} text={send === null ? `texts ${peer}` : "reads it"} size={14} />;
  const earlier = moments.filter(
    (one, i) => i < index && one.node === node && one.send === null && !recipientOf(i),
  );
  const [text, emblem] = CHORES[node]?.[earlier.length] ?? ["note", "memo"];
  if (!isLarge) return <Emblem name={emblem} y={y} size={20} />;
  // The learner's message can pass behind this label.
  if (props.facts.topic === "excuse")
    return <Chip y={1.12 * y} text={text} hue={hueFor(node)} size={14} />;
  return (
    <>
      <Emblem name={emblem} x={-28} y={y + 1} size={24} />
      <Text x={-14} y={y} anchor="start" text={text} size={14} />
    </>
  );
}
