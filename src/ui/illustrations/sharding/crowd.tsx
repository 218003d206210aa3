/** The counters with their crowds, under a chart of the keys that the visitors ask about. */
import type { Crowd } from "../../../protocols/sharding/crowds.ts";
import {
  At,
  Chip,
  color,
  Emblem,
  Head,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Booth, hueOfShard, Ranges, Room } from "./parts/Booth.tsx";

const SLOTS = 1_000;
const TICKS = [0, 100, 250, 500, 750, 999];
/** The percentage of the reads that one visitor stands for, and the one from which a shard is swamped. */
const [PER_VISITOR, SWAMPED] = [2, 50];

/** Draws the reads over the key space, and the directory's map under them. */
function Chart({
  facts,
  width,
  height,
}: {
  readonly facts: Crowd;
  readonly width: number;
  readonly height: number;
}) {
  const { isForChild } = useEnvironment();
  const step = width / facts.bars.length;
  const most = Math.max(18, ...facts.bars.map(({ percent }) => percent));
  const base = height - 28;
  return (
    <>
      {facts.bars.map(({ percent, owner }, i) => (
        <rect
          key={i}
          x={i * step + 1}
          y={base - ((base - 4) * percent) / most}
          width={step - 2}
          height={((base - 4) * percent) / most}
          rx={2}
          style={{ fill: color(hueOfShard(owner)) }}
        />
      ))}
      {facts.map.map(({ low, high, owner }) => (
        <rect
          key={low}
          x={(width * low) / SLOTS}
          y={base + 1}
          width={(width * (high + 1 - low)) / SLOTS}
          height={11}
          style={{ fill: tint(hueOfShard(owner), 0.6), stroke: SURFACE }}
        />
      ))}
      {TICKS.map((slot) => (
        <Text key={slot} x={(width * slot) / SLOTS} y={base + 21} text={String(slot)} size={13} />
      ))}
      <Text
        x={0.14 * width}
        y={8}
        anchor="start"
        text={isForChild ? "Popular cards" : "Reads per 25 keys"}
        size={13}
        hue="gray"
      />
      {facts.move && (
        <Chip x={width} y={32} anchor="end" text={`Moving ${facts.move}`} look="solid" size={13} />
      )}
    </>
  );
}

/** Draws a crowd that fills the floor in front of a counter, row by row. */
function Visitors({
  percent,
  columns,
  step,
}: {
  readonly percent: number;
  readonly columns: number;
  readonly step: number;
}) {
  return Array.from({ length: Math.round(percent / PER_VISITOR) }, (_, i) => {
    const row = Math.floor(i / columns);
    return (
      <Head
        key={i}
        look={i * 5 + row}
        mood={percent >= SWAMPED ? "sad" : "happy"}
        x={step * ((i % columns) - (columns - 1) / 2 + (row % 2 ? 0.2 : -0.2))}
        y={0.8 * step * row}
        size={1.05 * step}
      />
    );
  });
}

/** The chart's and the counters' heights, and the crowd's grid, for each height of the picture. */
const LAYOUTS = {
  450: { chart: 122, booth: 128, columns: 7, step: 23 },
  330: { chart: 80, booth: 116, columns: 6, step: 14 },
  190: { chart: 0, booth: 46, columns: 9, step: 18 },
  170: { chart: 0, booth: 42, columns: 7, step: 12.5 },
};

function Picture({ facts, width, height }: PictureProps<Crowd>) {
  const { chart, booth, columns, step } = LAYOUTS[height as keyof typeof LAYOUTS];
  const isWide = width > 500;
  const top = chart + 14;
  const floor = top + booth;
  const track = width / 4;
  return (
    <>
      <Room width={width} height={height} floor={floor - 12} />
      {chart > 0 && (
        <At x={16} y={6}>
          <Chart facts={facts} width={width - 32} height={chart} />
        </At>
      )}
      {facts.counters.map((counter, i) => {
        const { id, percent, pandas } = counter;
        const isSwamped = percent >= SWAMPED;
        return (
          <At key={id} x={track * (i + 0.5)}>
            <Booth
              id={id}
              x={0}
              y={top}
              width={track - (isWide ? 16 : 4)}
              height={booth}
              mood={isSwamped ? "sad" : percent > 35 ? "worried" : "happy"}
            >
              {chart > 0 && (
                <Ranges
                  counter={{ ...counter, ranges: counter.ranges.slice(0, 3) }}
                  size={13}
                  step={22}
                />
              )}
              {chart > 0 && pandas > 0 && counter.ranges.length < 3 && (
                <At y={56}>
                  <Emblem name="panda" x={-14} size={26} />
                  <Text x={16} text={`× ${pandas}`} size={13} />
                </At>
              )}
            </Booth>
            <At y={floor + (isWide ? 28 : 22)}>
              <Visitors percent={percent} columns={columns} step={step} />
            </At>
            <Chip
              y={floor}
              text={`${percent}%`}
              hue={isSwamped ? "bad" : hueOfShard(id)}
              look="solid"
              size={isWide ? 19 : 14}
            />
          </At>
        );
      })}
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
  describe: ({ facts }) =>
    `Shares of the reads: ${facts.counters.map(({ id, percent }) => `${id} ${percent}%`).join(", ")}.`,
  Picture,
} satisfies Drawing<Crowd>;
