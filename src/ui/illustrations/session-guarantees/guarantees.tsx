/** The four guarantees in a grid, each with the problem that it prevents. */
import {
  Arrow,
  At,
  Mark,
  Panel,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cake, Page } from "./parts/Props.tsx";

/** The guarantees, row by row. Each problem is a first step, and a second one that goes wrong. */
const CELLS = [
  {
    name: "Read your writes",
    before: "Sun",
    after: <Page value="Fri" />,
    story: "I wrote Sun, but saw Fri",
  },
  {
    name: "Monotonic writes",
    before: "Sat",
    number: 3,
    after: <Page value="Sun" number={2} />,
    story: "My old choice won",
  },
  {
    name: "Monotonic reads",
    before: "Sun",
    after: <Page value="Fri" />,
    story: "I saw Sun, and then Fri",
  },
  {
    name: "Writes follow reads",
    before: "Sun",
    after: <Cake value="Sun" />,
    story: "A cake without its day",
  },
];

function Picture({ width, height }: PictureProps<object>) {
  const isWide = width > 500;
  const [left, top, size, scale] = isWide ? [90, 44, 20, 1.6] : [48, 30, 14, 1];
  const [across, down] = [(width - left) / 2, (height - top) / 2];
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sand }} />
      {["Before a read", "Before a write"].map((text, i) => (
        <Text key={text} x={left + across * (i + 0.5)} y={top / 2} text={text} size={size} />
      ))}
      {["What\nI\nwrote", "What\nI\nsaw"].map((text, i) => (
        <Text key={text} x={left / 2} y={top + down * (i + 0.5)} text={text} size={size} />
      ))}
      {CELLS.map(({ name, before, number, after, story }, i) => (
        <At
          key={name}
          x={left + across * ((i % 2) + 0.5) - 3}
          y={top + down * (Math.floor(i / 2) + 0.5) - 3}
        >
          <Panel x={3 - across / 2} y={3 - down / 2} width={across - 6} height={down - 6} />
          <Text y={-0.35 * down} text={name} hue="blue" size={size} weight={800} />
          <At scale={scale}>
            <At x={-42}>
              <Page value={before} number={number} />
            </At>
            <Arrow from={[-14, 0]} to={[14, 0]} />
            <At x={42}>{after}</At>
            <Mark kind="cross" x={65} y={-22} size={16} />
          </At>
          <Text y={0.34 * down} text={story} size={isWide ? 17 : 13} />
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
  describe: () => CELLS.map(({ name, story }) => `${name} prevents “${story}.”`).join(" "),
  Picture,
} satisfies Drawing<object>;
