/** The counters with their crowds, under a chart of the keys that the visitors ask about. */
import type { Crowd } from "../../../protocols/sharding/crowds.ts";
import {
  At,
  Bubble,
  Chip,
  Clickable,
  Emblem,
  Explained,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Booth, hueOfShard, Ranges, Room, Stock } from "./parts/Booth.tsx";
import { Cause } from "./parts/Cause.tsx";
import { Attractions, Cuts } from "./parts/Cuts.tsx";
import { isBalanced, PER_VISITOR, SHORT_LINE, SWAMPED } from "./parts/loads.ts";
import { Chart, Visitors } from "./parts/Reads.tsx";

/** The most ranges that a counter lists, and the height of each one. */
const [MAX_RANGES, ROW] = [3, 22];

/** The chart's and the counters' heights, and a visitor's height, for each height of the picture. */
const LAYOUTS = {
  450: { chart: 122, booth: 128, step: 32 },
  330: { chart: 80, booth: 116, step: 19 },
  190: { chart: 0, booth: 46, step: 22 },
  170: { chart: 0, booth: 42, step: 20 },
};

function Picture({ facts, width, height, messages }: PictureProps<Crowd>) {
  const { isForChild, isPlanning } = useEnvironment();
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
  const xOf = (id: string) => track * (facts.counters.findIndex((one) => one.id === id) + 0.5);
  const copy = messages.find(({ label, fate }) => fate === "flying" && label.startsWith("copy"));
  const isEven = !isPlanning && isBalanced(facts);
  const isRoomy = isWide && chart > 0;
  // A long line's speech bubble goes behind the next line, if that one is short.
  const swamped = facts.counters.findIndex(({ percent }) => percent >= SWAMPED);
  const side = swamped < 2 ? 1 : -1;
  return (
    <>
      <Room width={width} height={height} floor={floor - 12} />
      {chart > 0 && (
        <At x={16} y={6}>
          {isPlanning ? (
            <Cuts map={facts.map} width={width - 32} height={chart + 2} />
          ) : (
            <Chart facts={facts} width={width - 32} height={chart} />
          )}
        </At>
      )}
      {chart > 0 && isWide && facts.cause && (
        <At x={width - 104} y={41}>
          <Cause cause={facts.cause} />
        </At>
      )}
      {facts.counters.map((counter) => {
        const { id, percent, pandas } = counter;
        const isOverLimit = percent > (facts.limit ?? Infinity);
        const isSwamped = !isPlanning && (isOverLimit || percent >= SWAMPED);
        const load = isOverLimit ? `${percent}% > ${facts.limit}%` : `${percent}%`;
        const isStrained = percent > SHORT_LINE && !isPlanning && !isEven;
        const outcome = isSwamped ? "bad" : isEven ? "good" : undefined;
        const mood = isSwamped
          ? "sad"
          : isStrained
            ? "worried"
            : percent === 0
              ? "asleep"
              : "happy";
        return (
          <At key={id} x={xOf(id)}>
            <Booth
              id={id}
              x={0}
              y={top}
              width={track - (isWide ? 16 : 4)}
              height={booth}
              mood={chart > 0 ? mood : undefined}
              hasFreeCorner={counter.ranges.length < MAX_RANGES}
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
                <Explained as="Panda’s row: the hot key that the fans ask for">
                  <At x={isWide ? 0 : 10} y={58 + extra}>
                    <Emblem name="panda" x={pandas > 1 ? -14 : 0} size={26} />
                    {pandas > 1 && <Text x={16} text={`× ${pandas}`} size={13} />}
                  </At>
                </Explained>
              )}
            </Booth>
            <rect
              x={-0.41 * track}
              y={floor}
              width={0.82 * track}
              height={height - floor - 4}
              rx={6}
              style={{ fill: tint(outcome ?? "gray", outcome ? 0.3 : 0.06) }}
            />
            {percent === 0 && <Emblem name="zzz" y={(floor + height) / 2} size={1.3 * step} />}
            <At y={floor + (!isWide ? 22 : chart > 0 ? 33 : 27)}>
              {isPlanning ? (
                <Attractions map={facts.map} id={id} width={0.78 * track} size={counter.size} />
              ) : (
                <Visitors
                  shard={id}
                  count={percent / PER_VISITOR}
                  mood={isSwamped ? "sad" : isStrained ? "neutral" : "happy"}
                  rows={5}
                  step={step}
                />
              )}
            </At>
            {isPlanning && (
              <Clickable
                subject={{ type: "choice", label: id }}
                x={-0.41 * track}
                y={floor + 4}
                width={0.82 * track}
                height={height - floor - 8}
              />
            )}
            {!isForChild && (
              <Chip
                y={floor}
                text={isPlanning ? `${counter.size} keys` : load}
                hue={outcome ?? "gray"}
                look="solid"
                size={isWide ? 19 : isOverLimit ? 13 : 14}
              />
            )}
          </At>
        );
      })}
      {!copy &&
        !isPlanning &&
        swamped >= 0 &&
        (facts.counters[swamped + side]?.percent ?? Infinity) <= SHORT_LINE && (
          <Bubble
            x={track * (swamped + 0.5 + 0.4 * side)}
            y={height - (isRoomy ? 42 : 22)}
            side={side > 0 ? "right" : "left"}
            text={isRoomy ? "This line\nis endless!" : "Too slow!"}
            hue="bad"
            size={isRoomy ? 20 : 14}
          />
        )}
      {!copy && isEven && (
        <Chip
          x={width / 2}
          y={height - (isRoomy ? 26 : 17)}
          text="Every line is short!"
          hue="good"
          look="solid"
          size={isRoomy ? 20 : 14}
        />
      )}
      {copy && facts.move && (
        <Chip
          x={xOf(copy.from) + (xOf(copy.to) - xOf(copy.from)) * copy.progress}
          y={chart > 0 ? height - 18 : floor + 30}
          text={facts.move.split(" ")[0]!}
          points={xOf(copy.to) > xOf(copy.from) ? "right" : "left"}
          hue={hueOfShard(copy.to)}
          look="solid"
          size={isWide ? 17 : 13}
        />
      )}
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
  describe: ({ facts, plan }) =>
    (plan
      ? ""
      : `Shares of the reads: ${facts.counters.map(({ id, percent }) => `${id} ${percent}%`).join(", ")}. `) +
    `Owners: ${facts.map.map(({ low, high, owner }) => `${low}–${high} ${owner}`).join(", ")}.`,
  Picture,
} satisfies Drawing<Crowd>;
