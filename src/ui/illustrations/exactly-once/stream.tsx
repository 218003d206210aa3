/** A what-if: a stream processor adds up a log of two payments, and crashes while it saves the second. */
import {
  Arrow,
  At,
  Chip,
  color,
  Emblem,
  Panel,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

const LOG = [10, 20];
const CASES = [
  {
    title: "Two writes",
    hue: "bad",
    saved: "total 30\noffset 1",
    end: "total 50\noffset 2",
    verdict: "20 counted twice",
  },
  {
    title: "One transaction",
    hue: "good",
    saved: "total 10\noffset 1",
    end: "total 30\noffset 2",
    verdict: "20 counted once",
  },
] as const;

function Picture({ width, height }: PictureProps<null>) {
  const isNarrow = width < 500;
  const [top, size, cell] = isNarrow ? [76, 13, 84] : [116, 19, 130];
  const band = (height - top) / CASES.length;
  const [left, right] = [0.2 * width, 0.8 * width];
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <Text x={width / 2 - cell - 12} y={0.38 * top} anchor="end" text="Log" size={size + 3} />
      {LOG.map((amount, i) => (
        <At key={amount} x={width / 2 + cell * (i - 0.5)} y={0.38 * top}>
          <rect
            x={-cell / 2}
            y={-0.26 * top}
            width={cell}
            height={0.52 * top}
            strokeWidth={2}
            style={{ fill: SCENERY.paper, stroke: color("gray") }}
          />
          <Emblem name="coin" x={-0.18 * cell} size={0.36 * top} />
          <Text x={0.18 * cell} text={String(amount)} size={size + 5} weight={800} />
          <Text y={0.42 * top} text={`offset ${i + 1}`} size={size - (isNarrow ? 0 : 3)} />
        </At>
      ))}
      {CASES.map(({ title, hue, saved, end, verdict }, i) => (
        <At key={title} y={top + i * band}>
          <Panel x={6} y={0} width={width - 12} height={band - 8} hue={hue} />
          <Text x={width / 2} y={size + 2} text={title} size={size + 2} weight={800} />
          <At y={0.5 * band}>
            <Chip x={left} text={saved} hue="indigo" size={size + 2} />
            <Emblem name="collision" x={left - 3.5 * size} y={-1.4 * size} size={2.4 * size} />
            <Arrow
              from={[left + 3.4 * size, 0]}
              to={[right - 3.4 * size, 0]}
              hue="blue"
              width={4}
            />
            <Text x={width / 2} y={-size} text="restart, add 20" hue="blue" size={size} />
            <Chip x={right} text={end} hue={hue} look="solid" size={size + 2} />
            <Text
              x={left}
              y={2.6 * size}
              text="on disk at the crash"
              size={Math.max(13, size - 3)}
            />
            <Text x={right} y={2.6 * size} text={verdict} hue={hue} size={Math.max(13, size - 3)} />
          </At>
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
    "The log has payments of 10 and 20. If a crash saves the total without the offset, the total ends at 50. With one transaction, it ends at 30.",
  Picture,
} satisfies Drawing<null>;
