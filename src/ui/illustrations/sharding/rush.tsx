/** One crowd of visitors, in front of a single machine or divided among several shards. */
import type { Crowd } from "../../../protocols/sharding/crowds.ts";
import { At, Chip, tint, useEnvironment, type Drawing, type PictureProps } from "../kit/index.ts";
import { Booth, Ranges, Room, Stock } from "./parts/Booth.tsx";
import { isBalanced, PER_VISITOR, SWAMPED } from "./parts/loads.ts";
import { Visitors } from "./parts/Reads.tsx";

/** The heights of a counter and of a visitor, and the font size of the verdict. */
const WIDE = { booth: 136, step: 46, font: 22 };
const NARROW = { booth: 104, step: 29, font: 15 };

function Picture({ facts, width, height }: PictureProps<Crowd>) {
  const { isForChild } = useEnvironment();
  const { counters } = facts;
  const isWide = width > 500;
  const { booth, step, font } = isWide ? WIDE : NARROW;
  const floor = booth + 12;
  const isAlone = counters.length === 1;
  const track = isAlone ? 0.41 * width : width / counters.length;
  const boothWidth = track - (isWide ? 16 : 4);
  const isSwamped = counters.some(({ percent }) => percent >= SWAMPED);
  const hue = isSwamped ? "bad" : isBalanced(facts) ? "good" : null;
  return (
    <>
      <Room width={width} height={height} floor={floor - 12} />
      {counters.map((counter, i) => {
        const { id, percent } = counter;
        return (
          <At key={id} x={width / 2 + (i - (counters.length - 1) / 2) * track}>
            <Booth
              id={id}
              x={0}
              y={12}
              width={boothWidth}
              height={booth}
              mood={isSwamped ? "sad" : "happy"}
              hasFreeCorner
              {...(isAlone && !isForChild && { name: "One machine" })}
            >
              <At y={booth - 37}>
                <Stock counter={counter} width={boothWidth} />
              </At>
              <Ranges counter={counter} size={isWide ? 16 : 13} step={isWide ? 29 : 22} />
            </Booth>
            <rect
              x={-0.45 * track}
              y={floor}
              width={0.9 * track}
              height={height - floor - 4}
              rx={6}
              style={{ fill: tint(hue ?? "gray", hue ? 0.26 : 0.1) }}
            />
            <At y={floor + font + step / 2}>
              <Visitors
                shard={id}
                count={percent / PER_VISITOR}
                mood={isSwamped ? "sad" : "happy"}
                rows={5}
                step={step}
              />
            </At>
            {hue && !isForChild && (
              <Chip y={floor} text={`${percent}%`} hue={hue} look="solid" size={font - 2} />
            )}
          </At>
        );
      })}
      {hue && (
        <Chip
          x={width / 2}
          y={height - font - 2}
          text={isSwamped ? "This line is endless!" : "Every line is short!"}
          hue={hue}
          look="solid"
          size={font}
        />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `Shares of the reads: ${facts.counters.map(({ id, percent }) => `${id} ${percent}%`).join(", ")}.`,
  Picture,
} satisfies Drawing<Crowd>;
