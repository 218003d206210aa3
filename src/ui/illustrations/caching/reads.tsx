/** A thousand reads: each is a dot on the chalkboard, and each miss becomes an order in the kitchen. */
import type { Thousand } from "../../../protocols/caching/metrics.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Machine,
  Panel,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Chalkboard, Hall, Kitchen, Slip } from "./parts/Props.tsx";
import { Tally } from "./parts/Tally.tsx";

const MOST_ORDERS = 60;

/** The time that a hit and a miss take, in ms. */
const [HIT, MISS] = [20, 100];

/** Draws how long a hit, a miss, and the average read take. */
function Waits({ facts, width, height }: PictureProps<Thousand>) {
  const percent = Math.round(facts.hits / 10);
  const rows = [
    [`${percent}% hit`, HIT, "good"],
    [`${100 - percent}% miss`, MISS, "purple"],
    ["Average", (percent * HIT + (100 - percent) * MISS) / 100, "blue"],
  ] as const;
  const [size, left, scale] = [width > 500 ? 19 : 14, 0.22 * width, (0.57 * width) / MISS];
  return rows.map(([text, wait, hue], i) => (
    <At key={hue} x={left} y={height * (0.78 + 0.08 * i)}>
      <Text x={-10} anchor="end" text={text} size={size} />
      <rect
        y={-0.6 * size}
        width={scale * wait}
        height={1.2 * size}
        rx={5}
        style={{ fill: color(hue) }}
      />
      <Text x={scale * wait + 8} anchor="start" text={`${wait} ms`} hue={hue} size={size} />
    </At>
  ));
}

function Picture(props: PictureProps<Thousand>) {
  const { width, height } = props;
  const { hits, queries } = props.facts;
  const isTall = height > 300;
  const box = {
    y: 8,
    width: 0.29 * width,
    height: isTall ? 0.58 * height : height - 42,
  };
  const board = { ...box, width: 0.47 * width };
  const perRow = queries <= 25 ? 5 : 10;
  const order = Math.min((0.6 * box.width) / perRow, (box.height - 46) / 5.4);
  const level = 0.6 * box.height;
  const server = width > 500 ? 64 : 40;
  const [left, right] = [8 + board.width, width - 8 - box.width];
  const middle = (left + right) / 2;
  // The cache never talks to the database, so each miss goes back through a web server.
  const legs = [
    [left, middle - server / 2],
    [middle + server / 2, right],
  ] as const;
  const label = { y: box.height + 26, size: width > 500 ? 16 : 13, look: "solid" } as const;
  return (
    <>
      <Hall width={width} height={height} floor={box.height + 12} />
      <Chalkboard x={8} {...board} isDown={false}>
        <At y={8}>
          <Tally misses={queries} width={board.width - 26} height={board.height - 44} />
        </At>
      </Chalkboard>
      <Kitchen x={right} {...box} isDown={false} mood={queries > 15 ? "worried" : "happy"}>
        {Array.from({ length: Math.min(queries, MOST_ORDERS) }, (_, i) => (
          <Slip
            key={i}
            x={box.width * ((0.6 * ((i % perRow) + 0.5)) / perRow - 0.47)}
            y={
              box.height / 2 -
              12 -
              order * (0.7 + (queries > 30 ? 0.65 : 1.3) * Math.floor(i / perRow))
            }
            size={1.3 * order}
          />
        ))}
      </Kitchen>
      <Machine id="Web" x={middle} y={level} width={server} height={server + 8} hue="green">
        <Slip size={0.4 * server} />
      </Machine>
      {legs.map(([from, to]) => (
        <Arrow
          key={from}
          from={[from + 2, level]}
          to={[to - 2, level]}
          hue="purple"
          width={width > 500 ? 5 : 3}
        />
      ))}
      <Chip x={8 + board.width / 2} {...label} text={`${hits} hits`} hue="good" />
      <Chip x={right + box.width / 2} {...label} text={`${queries} queries`} hue="purple" />
      {isTall && <Panel x={4} y={0.725 * height} width={width - 8} height={0.265 * height} />}
      {isTall && <Waits {...props} />}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) => `Every 1,000 reads cause ${facts.queries} queries.`,
  Picture,
} satisfies Drawing<Thousand>;
