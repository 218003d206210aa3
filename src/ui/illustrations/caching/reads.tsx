/** A thousand reads: the hits stay on the chalkboard, and each miss becomes an order in the kitchen. */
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
import { Chalkboard, Dish, Hall, Kitchen, Slip } from "./parts/Props.tsx";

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
    width: (width > 500 ? 0.33 : 0.34) * width,
    height: isTall ? 0.58 * height : height - 42,
  };
  const perRow = isTall && queries <= 25 ? 5 : 10;
  const order = Math.min((0.6 * box.width) / perRow, (box.height - 42) / 4);
  const level = 0.6 * box.height;
  const server = width > 500 ? 76 : 48;
  // The cache never talks to the database, so each miss goes back through a web server.
  const legs = [
    { text: "misses", from: box.width + 12, to: (width - server) / 2, hue: "blue" },
    { text: "queries", from: (width + server) / 2, to: width - box.width - 12, hue: "purple" },
  ] as const;
  const label = { y: box.height + 26, size: width > 500 ? 16 : 13, look: "solid" } as const;
  return (
    <>
      <Hall width={width} height={height} floor={box.height + 12} />
      <Chalkboard x={12} {...box} isDown={false}>
        <Dish
          dish="soup"
          y={-0.04 * box.height}
          size={Math.min(0.52 * box.height, 0.7 * box.width)}
        />
        <Text
          y={0.3 * box.height}
          text={`${hits} hits`}
          size={Math.min(0.15 * box.height, 0.18 * box.width)}
        />
      </Chalkboard>
      <Kitchen
        x={width - 12 - box.width}
        {...box}
        isDown={false}
        mood={queries > 15 ? "worried" : "happy"}
      >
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
      <Machine id="Web" x={width / 2} y={level} width={server} height={server + 8} hue="green">
        <Slip size={0.4 * server} />
      </Machine>
      {legs.map(({ text, from, to, hue }) => (
        <At key={text} y={level}>
          <Arrow from={[from + 2, 0]} to={[to - 2, 0]} hue={hue} width={width > 500 ? 5 : 3} />
          {width > 500 && (
            <Text x={(from + to) / 2} y={-34} text={`${queries}\n${text}`} hue={hue} size={16} />
          )}
        </At>
      ))}
      {/* When two runs are compared, the hit rate is next to each title. */}
      {isTall && (
        <Chip
          x={6 + box.width / 2}
          {...label}
          text={`${hits < 995 ? Math.round(hits / 10) : hits / 10}% hits`}
          hue="good"
        />
      )}
      <Chip x={width - 6 - box.width / 2} {...label} text={`${queries} queries`} hue="purple" />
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
