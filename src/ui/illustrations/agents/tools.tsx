/** An example of an agent's two kinds of conversation: with the client that hired it, and with a tool. */
import {
  Arrow,
  At,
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
import { Robot } from "./parts/Agent.tsx";

const TALKS = [
  {
    protocol: "A2A",
    purpose: "hires an agent",
    request: "Translate\nmy menu.",
    reply: "Formal or\ncasual?",
    hue: "blue",
  },
  {
    protocol: "MCP",
    purpose: "uses a tool",
    request: "Look up\n“ropa vieja.”",
    reply: "“Beef stew”",
    hue: "purple",
  },
] as const;

function Picture({ width, height }: PictureProps<null>) {
  const [font, size, reach] = [width > 500 ? 21 : 13, width / 5.4, 0.1 * width];
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <ExampleTag x={width / 2} y={height - 22} size={13} />
      <At y={0.58 * height}>
        <Person id="c1" x={0.11 * width} size={size} mood="happy" />
        <At x={width / 2} scale={size / 80}>
          <Robot hue="orange" face="idle" />
        </At>
        <Emblem name="blue-book" x={0.89 * width} size={0.85 * size} />
        {["c1", "b1", "Dictionary"].map((name, i) => (
          <Text
            key={name}
            x={width * (0.11 + 0.39 * i)}
            y={size / 2 + font}
            text={name}
            size={font}
          />
        ))}
        {TALKS.map(({ protocol, purpose, request, reply, hue }, i) => (
          <At key={protocol} x={width * (0.305 + 0.39 * i)}>
            <Chip y={-0.44 * height} text={protocol} hue={hue} look="solid" size={1.7 * font} />
            <Text y={-0.34 * height} text={purpose} hue={hue} size={font} />
            <Text y={-16 - 1.7 * font} text={request} size={font} weight={500} />
            <Arrow from={[-reach, -12]} to={[reach, -12]} hue={hue} width={4} />
            <Arrow from={[reach, 12]} to={[-reach, 12]} hue={hue} width={4} />
            <Text y={16 + 1.7 * font} text={reply} size={font} weight={500} />
          </At>
        ))}
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example. Alice hires Bolt through A2A, and Bolt looks up a word in a dictionary through MCP.",
  Picture,
} satisfies Drawing<null>;
