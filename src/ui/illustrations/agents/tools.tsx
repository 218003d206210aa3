/** An example of an agent's two kinds of conversation: with the client that hired it, and with its tools. */
import {
  Arrow,
  At,
  Chip,
  color,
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
import { Robot } from "./parts/Agent.tsx";
import { Bistro, Office, Town } from "./parts/Buildings.tsx";

const TOOLS = [
  { name: "Dictionary", emblem: "blue-book", reply: "“Beef stew”" },
  { name: "Recipes", emblem: "cook", reply: "“Add sauce”" },
  { name: "Email", emblem: "e-mail", reply: "“Sent!”" },
];

function Picture({ width, height }: PictureProps<null>) {
  const isWide = width > 500;
  const [font, size, front] = isWide ? [20, 100, 170] : [13, 62, 92];
  const ground = 0.52 * height;
  const [talk, reach] = [0.58 * ground, width / 2 - front - 12];
  const [agent, cable] = [width - 6 - front / 2, ground + 0.11 * height];
  const shelf = cable + 0.075 * height;
  const card = { width: 0.29 * width, height: height - shelf - 10 };
  const xOf = (i: number) => width / 2 + 0.325 * width * (i - 1);
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Scenery y={ground} width={width} height={height - ground} rx={10} fill={SCENERY.wood} />
      <At x={front}>
        <Town width={width - 2 * front} height={ground} />
      </At>
      <At x={6} y={8}>
        <Bistro width={front} height={ground - 6} />
      </At>
      <At x={width - 6 - front} y={40}>
        <Office width={front} height={ground - 38} floors={[]} bay={0} hasRoof />
      </At>
      <Person id="c1" x={6 + front / 2} y={talk - 10} size={size} mood="happy" />
      <Text x={6 + front / 2} y={talk + size / 2 + 6} text="c1" size={font} />
      <At x={agent} y={talk} scale={size / 80}>
        <Robot hue="orange" face="idle" />
      </At>
      <Chip
        x={agent}
        y={talk + size / 2 + 8}
        text="b1"
        hue="orange"
        look="solid"
        size={isWide ? 16 : 13}
      />
      <At x={width / 2}>
        <Chip
          y={0.15 * ground}
          text="A2A: hire an agent"
          hue="blue"
          look="solid"
          size={1.15 * font}
        />
        <Arrow
          from={[-reach, talk - 1.2 * font - 8]}
          to={[reach, talk - 1.2 * font - 8]}
          hue="blue"
          width={4}
        />
        <Text y={talk - 2.3 * font - 10} text="Translate my menu." size={font} />
        <Arrow from={[reach, talk - 8]} to={[-reach, talk - 8]} hue="blue" width={4} />
        <Text y={talk + 1.1 * font - 6} text="Formal or casual?" size={font} />
      </At>
      <path
        d={`M${agent} ${ground + 2} V${cable} H${xOf(0)} ${TOOLS.map((_, i) => `M${xOf(i)} ${cable} V${shelf}`).join(" ")}`}
        strokeWidth={isWide ? 6 : 4}
        strokeLinejoin="round"
        strokeLinecap="round"
        style={{ fill: "none", stroke: color("purple") }}
      />
      <Chip
        x={width / 2}
        y={cable - 8}
        text="MCP: use a tool"
        hue="purple"
        look="solid"
        size={1.15 * font}
      />
      {TOOLS.map(({ name, emblem, reply }, i) => (
        <At key={name} x={xOf(i)} y={shelf}>
          <Panel x={-card.width / 2} y={0} {...card} />
          <rect x={-12} y={-9} width={24} height={14} rx={4} style={{ fill: color("purple") }} />
          <Emblem name={emblem} y={0.32 * card.height} size={0.42 * card.height} />
          <Text y={0.66 * card.height} text={name} size={isWide ? 18 : 13} />
          <Text
            y={0.86 * card.height}
            text={reply}
            size={isWide ? 16 : 13}
            hue="purple"
            weight={500}
          />
        </At>
      ))}
      <ExampleTag x={36} y={ground + 18} size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example. Alice hires Bolt through A2A, and Bolt uses a dictionary, a recipe book, and email through MCP.",
  Picture,
} satisfies Drawing<null>;
