/** The three assumptions of the two generals' system model. */
import {
  At,
  Bubble,
  Chip,
  Emblem,
  ExampleTag,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Captives } from "./parts/Messenger.tsx";

const ASSUMPTIONS = [
  {
    name: "Lossy link",
    text: "Any message\ncan be lost.",
    words: "Help!",
    top: -59,
    prop: <Captives count={1} hue="blue" direction={1} />,
  },
  {
    name: "Honest generals",
    text: "No general\nlies or crashes.",
    words: "Trust us!",
    top: -44,
    prop: ["g1", "g2"].map((id, i) => (
      <Person key={id} id={id} x={32 * i - 16} y={-21} size={42} mood="happy" />
    )),
  },
  {
    name: "Deadline",
    text: "They must\nact at dawn.",
    words: "Time’s up!",
    top: -46,
    prop: <Emblem name="rooster" y={-21} size={46} />,
  },
];

function Picture({ width, height }: PictureProps<null>) {
  const [scale, font] = width > 500 ? [2.8, 22] : [1.7, 13];
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.night} />
      <Scenery y={0.58 * height} width={width} height={height} fill={SCENERY.grass} />
      {ASSUMPTIONS.map(({ name, text, words, top, prop }, i) => (
        <At key={name} x={width * (0.17 + 0.33 * i)} y={0.66 * height}>
          <At scale={scale}>{prop}</At>
          <Bubble y={top * scale} text={words} size={font} />
          <Chip y={1.6 * font} text={name} hue="blue" look="solid" size={font} />
          <Text y={4.2 * font} text={text} size={font} />
        </At>
      ))}
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () => ASSUMPTIONS.map(({ name, text }) => `${name}: ${text}`).join(" "),
  Picture,
} satisfies Drawing<null>;
