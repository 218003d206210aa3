/** One server numbers two concurrent messages, so every phone shows them in the same order. */
import {
  Arrow,
  At,
  Chip,
  Emblem,
  ExampleTag,
  Machine,
  Panel,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { hueFor } from "./parts/Messages.tsx";

const CHAT = [
  { sender: "cat", text: "#1 Noodles?" },
  { sender: "bob", text: "#2 Pizza?" },
];

function Picture({ width, height }: PictureProps<null>) {
  const [size, font] = width > 500 ? [92, 20] : [56, 13];
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.sky }} />
      <rect y={0.72 * height} width={width} height={height} style={{ fill: SCENERY.wood }} />
      <ExampleTag x={8} y={18} anchor="start" size={13} />

      <Machine id="Sequencer" x={width / 2} y={0.22 * height} width={9 * font} height={size}>
        <Text text="Take a number!" size={font} />
      </Machine>
      {["ann", "bob", "cat"].map((id, i) => {
        const x = (width * (2 * i + 1)) / 6;
        return (
          <g key={id}>
            <Arrow
              from={[width / 2 + (i - 1) * size, 0.34 * height]}
              to={[x, 0.46 * height]}
              hue="blue"
              width={4}
            />
            <At x={x} y={0.68 * height}>
              <Person id={id} y={-size / 2} size={size} shirt={hueFor(id)} mood="happy" />
              <Emblem name="pizza" x={0.65 * size} y={-0.35 * size} size={0.65 * size} />
              <Panel x={-0.145 * width} y={0} width={0.29 * width} height={0.3 * height} />
              <Text y={0.05 * height} text={id} size={font} />
              {CHAT.map(({ sender, text }, row) => (
                <Chip
                  key={text}
                  y={(0.14 + 0.09 * row) * height}
                  text={text}
                  hue={hueFor(sender)}
                  size={font}
                  width={0.25 * width}
                />
              ))}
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
    "In this example, a sequencer numbers “Noodles?” 1 and “Pizza?” 2, so everyone picks pizza.",
  Picture,
} satisfies Drawing<null>;
