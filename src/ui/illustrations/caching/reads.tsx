/** A thousand reads as dots: the hits stay on the chalkboard, and each miss becomes an order in the kitchen. */
import type { Thousand } from "../../../protocols/caching/metrics.ts";
import { Chip, color, SURFACE, type Drawing, type PictureProps } from "../kit/index.ts";
import { Chalkboard, Hall, Kitchen, Slip } from "./parts/Props.tsx";

const [COLUMNS, ROWS] = [50, 20];
const MOST_ORDERS = 60;

function Picture({ facts: { hits, queries }, width, height }: PictureProps<Thousand>) {
  const box = { y: 8, width: 0.46 * width, height: Math.min(height - 42, 0.45 * width) };
  const [dx, dy] = [(box.width - 20) / COLUMNS, (box.height - 36) / ROWS];
  const dots = (from: number, to: number): string =>
    Array.from({ length: to - from }, (_, i) => {
      const [column, row] = [Math.floor((from + i) / ROWS), (from + i) % ROWS];
      return `M${10 - box.width / 2 + dx * (column + 0.5)} ${27 - box.height / 2 + dy * (row + 0.5)}h0.01`;
    }).join("");
  const dot = 0.75 * Math.min(dx, dy);
  const order = Math.min(0.06 * box.width, (box.height - 42) / 4);
  const label = { y: box.height + 25, size: width > 500 ? 16 : 13, look: "solid" } as const;
  return (
    <>
      <Hall width={width} height={height} floor={box.height + 12} />
      <Chalkboard x={12} {...box} isDown={false}>
        <path d={dots(0, hits)} strokeWidth={dot} style={{ stroke: SURFACE }} />
        <path
          d={dots(hits, COLUMNS * ROWS)}
          strokeWidth={1.3 * dot}
          style={{ stroke: color("purple") }}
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
            x={box.width * (0.06 * (i % 10) - 0.44)}
            y={
              box.height / 2 - 12 - order * (0.7 + (queries > 30 ? 0.65 : 1.3) * Math.floor(i / 10))
            }
            size={1.3 * order}
          />
        ))}
      </Kitchen>
      <Chip
        x={6 + box.width / 2}
        {...label}
        text={`${hits < 995 ? Math.round(hits / 10) : hits / 10}% hits`}
        hue="good"
      />
      <Chip x={width - 6 - box.width / 2} {...label} text={`${queries} queries`} hue="purple" />
    </>
  );
}

export default {
  sizes: [
    [720, 370],
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) => `Every 1,000 reads cause ${facts.queries} queries.`,
  Picture,
} satisfies Drawing<Thousand>;
