/** An example of PRAM, in which the writes of each client reach a reader through their own pipe. */
import {
  Arrow,
  At,
  ExampleTag,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Dish, Page } from "./parts/Props.tsx";

const PIPES = [
  {
    id: "c1",
    y: 0.3,
    rule: "Sat was first, so it arrives first",
    writes: [
      { x: 0.47, place: "2nd", prop: <Page day="Sun" /> },
      { x: 0.66, place: "1st", prop: <Page day="Sat" /> },
    ],
  },
  {
    id: "c2",
    y: 0.7,
    rule: "Cake can arrive at any point",
    writes: [{ x: 0.66, place: "1st", prop: <Dish food="Cake" /> }],
  },
];

function Picture({ width, height }: PictureProps<object>) {
  const size = width > 500 ? 20 : 13;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <ExampleTag x={width - 8} y={18} anchor="end" size={13} />

      {PIPES.map(({ id, y, rule, writes }) => (
        <At key={id} y={y * height}>
          <Person id={id} mood="happy" x={0.09 * width} size={5 * size} />
          <rect
            x={0.18 * width}
            y={-2.6 * size}
            width={0.58 * width}
            height={5.2 * size}
            rx={size}
            strokeWidth={6}
            style={{ fill: SCENERY.paper, stroke: SCENERY.metal }}
          />
          <Arrow from={[0.22 * width, 0]} to={[0.36 * width, 0]} width={4} />
          <Arrow from={[0.77 * width, 0]} to={[0.83 * width, (0.5 - y) * 0.5 * height]} width={4} />
          {writes.map(({ x, place, prop }) => (
            <At key={x} x={x * width} scale={size / 13}>
              <Text y={-47} text={place} size={13} />
              {prop}
            </At>
          ))}
          <Text x={0.47 * width} y={3.8 * size} text={rule} size={size} />
        </At>
      ))}
      <Person id="c3" mood="worried" x={0.9 * width} y={height / 2} size={5.5 * size} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example: Alice’s Sat and Sun reach Carol in order through one pipe. Bob’s Cake has another pipe, so it can arrive before Sun.",
  Picture,
} satisfies Drawing<object>;
