/** The SLI as a balloon that has to stay above the SLO, and well above the SLA. */
import {
  At,
  Chip,
  color,
  Emblem,
  ExampleTag,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

const LINES = [
  {
    at: 0.42,
    hue: "good",
    name: "Your own target (SLO): 99%",
    below: "Over 10 bad orders in 1,000?\nYou stop and fix things.",
    emblem: "hammer-and-wrench",
    id: "ops",
    fill: SCENERY.dawn,
  },
  {
    at: 0.71,
    hue: "bad",
    name: "Your contract (SLA): 98%",
    below: "Over 20 bad orders in 1,000?\nYou owe Alice a refund.",
    emblem: "money-bag",
    id: "c1",
    fill: SCENERY.velvet,
  },
] as const;

function Picture({ width, height }: PictureProps<null>) {
  const size = width > 500 ? 22 : 14;
  const words = { x: size, anchor: "start", size } as const;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <ExampleTag x={10} y={20} anchor="start" size={13} />
      <At y={0.22 * height}>
        <Chip {...words} y={-size} text="What you measure (SLI): 99.7%" hue="blue" look="solid" />
        <Text {...words} y={0.9 * size} text="3 orders in 1,000 are bad." weight={500} />
        <Emblem name="balloon" x={width - 4.5 * size} y={-1.6 * size} size={4.6 * size} />
        <Emblem name="package" x={width - 5.9 * size} y={1.4 * size} size={2.4 * size} />
      </At>
      {LINES.map(({ at, hue, name, below, emblem, id, fill }) => (
        <At key={name} y={at * height}>
          <rect width={width} height={0.29 * height} style={{ fill }} />
          <path d={`M2 0 H${width - 2}`} strokeWidth={4} style={{ stroke: color(hue) }} />
          <Chip x={size} anchor="start" text={name} hue={hue} look="solid" size={size} />
          <Text {...words} y={0.13 * height} text={below} weight={500} />
          <Person
            id={id}
            look={7}
            mood="worried"
            x={width - 5.5 * size}
            y={0.16 * height}
            size={4.2 * size}
          />
          <Emblem name={emblem} x={width - 2.3 * size} y={0.18 * height} size={2.6 * size} />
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
    "An example: the measured SLI of 99.7% is above your SLO of 99%, which is above your contract’s SLA of 98%.",
  Picture,
} satisfies Drawing<null>;
