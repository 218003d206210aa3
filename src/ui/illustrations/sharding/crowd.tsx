/** The counters with their crowds, under a chart of the keys that the visitors ask about. */
import type { Crowd } from "../../../protocols/sharding/crowds.ts";
import {
  At,
  Chip,
  EDGE,
  Emblem,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Booth, hueOfShard, Ranges, Room, Stock } from "./parts/Booth.tsx";
import { Chart, Visitors } from "./parts/Reads.tsx";

/** The percentage of the reads that one visitor stands for, and the one at which a shard is swamped. */
const [PER_VISITOR, SWAMPED] = [4, 50];

/** The most ranges that a counter lists, and the height of each one. */
const [MAX_RANGES, ROW] = [3, 22];

/** The chart's and the counters' heights, and a visitor's height, for each height of the picture. */
const LAYOUTS = {
  450: { chart: 122, booth: 128, step: 32 },
  330: { chart: 80, booth: 116, step: 19 },
  190: { chart: 0, booth: 46, step: 22 },
  170: { chart: 0, booth: 42, step: 20 },
};

/** Draws a velvet rope on three posts, running down from the origin. */
function Rope({ length }: { readonly length: number }) {
  const span = length / 2;
  return (
    <>
      <path
        d={`M0 0 q7 ${span / 2} 0 ${span} q7 ${span / 2} 0 ${span}`}
        strokeWidth={4}
        style={{ fill: "none", stroke: SCENERY.velvet }}
      />
      {[0, span, length].map((y) => (
        <path
          key={y}
          d={`M-1.5 ${y + 3} a4 4 0 1 1 3 0 v11 h4 v2 h-11 v-2 h4 Z`}
          style={{ fill: SCENERY.sun, stroke: EDGE }}
        />
      ))}
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<Crowd>) {
  const { chart, ...layout } = LAYOUTS[height as keyof typeof LAYOUTS];
  // The pandas take the last range's row, so the counters grow if a shard needs both.
  const isFull = ({ pandas, ranges }: Crowd["counters"][number]) =>
    chart > 0 && pandas > 0 && ranges.length >= MAX_RANGES;
  const extra = facts.counters.some(isFull) ? ROW : 0;
  const booth = layout.booth + extra;
  const step = layout.step - extra / 5;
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
              mood={isSwamped ? "sad" : percent > 40 ? "worried" : "happy"}
            >
              {chart > 0 && isWide && (
                <At y={booth - 37}>
                  <Stock counter={counter} width={track - 16} />
                </At>
              )}
              {chart > 0 && (
                <Ranges
                  counter={{ ...counter, ranges: counter.ranges.slice(0, MAX_RANGES) }}
                  size={13}
                  step={ROW}
                />
              )}
              {chart > 0 && pandas > 0 && (
                <At y={56 + extra}>
                  <Emblem name="panda" x={-14} size={26} />
                  <Text x={16} text={`× ${pandas}`} size={13} />
                </At>
              )}
            </Booth>
            {isWide &&
              chart > 0 &&
              [-1, 1].map((side) => (
                <At key={side} x={side * 74} y={floor + 26}>
                  <Rope length={height - floor - 52} />
                </At>
              ))}
            <At y={floor + (!isWide ? 22 : chart > 0 ? 33 : 27)}>
              <Visitors
                count={percent / PER_VISITOR}
                mood={isSwamped ? "sad" : "happy"}
                rows={5}
                step={step}
              />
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
