/** A thousand reads in groups of ten: the hits stay on the chalkboard, and each miss becomes an order in the kitchen. */
import type { Thousand } from "../../../protocols/caching/metrics.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Explained,
  Person,
  SURFACE,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Chalkboard, Dish, Hall, Kitchen, Slip } from "./parts/Props.tsx";

/** The number of reads that one bowl or one purple tile stands for. */
const GROUP = 10;
const STUDENTS = 9;
const MOST_ORDERS = 60;

function Picture({ facts: { hits, queries }, width, height }: PictureProps<Thousand>) {
  const isTall = height > 300;
  const [columns, rows] = isTall || width < 500 ? [10, 10] : [20, 5];
  const box = {
    y: 8,
    width: (width > 500 ? 0.41 : 0.44) * width,
    height: isTall ? 0.62 * height : height - 42,
  };
  const [dx, dy] = [(box.width - 20) / columns, (box.height - 42) / rows];
  const perRow = isTall && queries <= 25 ? 5 : 10;
  const order = Math.min((0.6 * box.width) / perRow, (box.height - 42) / 4);
  const level = box.height - 7 - dy / 2;
  const label = { y: box.height + 26, size: width > 500 ? 16 : 13, look: "solid" } as const;
  return (
    <>
      <Hall width={width} height={height} floor={box.height + 12} />
      <Chalkboard x={12} {...box} isDown={false}>
        {Array.from({ length: columns * rows }, (_, i) => (
          <At
            key={i}
            x={10 - box.width / 2 + dx * (Math.floor(i / rows) + 0.5)}
            y={27 - box.height / 2 + dy * ((i % rows) + 0.5)}
          >
            {i < Math.round(hits / GROUP) ? (
              <Explained as="Bowl: ten hits">
                <Dish dish="soup" size={0.9 * Math.min(dx, dy)} />
              </Explained>
            ) : (
              <Explained as="Purple tile: ten misses">
                <rect
                  x={-dx / 2}
                  y={-dy / 2}
                  width={dx}
                  height={dy}
                  rx={4}
                  strokeWidth={2}
                  style={{ fill: color("purple"), stroke: SURFACE }}
                />
              </Explained>
            )}
          </At>
        ))}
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
      <Arrow
        from={[box.width + 16, level]}
        to={[width - box.width - 14, level]}
        hue="purple"
        width={width > 500 ? Math.min(10, 1 + queries / 2.5) : 3}
      />
      {width > 500 && (
        <Text x={width / 2} y={level - 40} text={`${queries}\nmisses`} hue="purple" size={19} />
      )}
      <Chip
        x={6 + box.width / 2}
        {...label}
        text={`${hits < 995 ? Math.round(hits / 10) : hits / 10}% hits`}
        hue="good"
      />
      <Chip x={width - 6 - box.width / 2} {...label} text={`${queries} queries`} hue="purple" />
      {isTall &&
        Array.from({ length: STUDENTS }, (_, i) => (
          <Person
            key={i}
            look={i}
            x={(width * (i + 1)) / (STUDENTS + 1)}
            y={0.86 * height}
            size={0.1 * width}
            mood="happy"
          />
        ))}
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
