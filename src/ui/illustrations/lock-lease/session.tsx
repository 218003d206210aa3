/** Three panels show a lock's record that lasts only as long as its client renews her session. */
import {
  At,
  Bubble,
  Chip,
  ExampleTag,
  Machine,
  Person,
  SCENERY,
  Text,
  Timer,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Padlock } from "./parts/Props.tsx";

const PANELS = [
  {
    id: "alice",
    words: "Still here!",
    mood: "happy",
    left: 1,
    caption: "1. Alice renews\nher session.",
  },
  {
    id: "alice",
    words: "…",
    mood: "asleep",
    left: 0.3,
    caption: "2. She crashes.\nTime runs down.",
  },
  { id: "bob", words: "It’s free!", mood: "happy", left: 0, caption: "3. Her record\nis deleted." },
] as const;

function Picture({ width, height }: PictureProps<null>) {
  const [size, font] = width > 500 ? [104, 20] : [66, 13];
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.night }} />
      <rect y={0.83 * height} width={width} height={height} style={{ fill: SCENERY.paper }} />
      <ExampleTag x={8} y={18} anchor="start" size={13} />

      {PANELS.map(({ id, words, mood, left, caption }, i) => (
        <At key={caption} x={(width * (2 * i + 1)) / 6}>
          <Person id={id} y={0.36 * height} size={size} mood={mood} />
          <Bubble y={0.35 * height - size / 2} text={words} size={font} />
          <Machine id="ZooKeeper" y={0.655 * height} width={0.3 * width} height={0.31 * height}>
            <Padlock
              x={-0.35 * size}
              y={-font}
              size={0.42 * size}
              token={null}
              isOpen={left === 0}
            />
            <Timer x={0.35 * size} y={-font} size={0.42 * size} left={left} />
            <Chip
              y={1.7 * font}
              text="Alice has it"
              hue="blue"
              look={left === 0 ? "gone" : "solid"}
              size={font}
            />
          </Machine>
          <Text y={0.915 * height} text={caption} size={font} />
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    `In this example, ZooKeeper has a record of Alice’s turn. ${PANELS.map(({ caption }) => caption).join(" ")}`,
  Picture,
} satisfies Drawing<null>;
