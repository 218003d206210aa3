/** Twenty shoppers retry after random waits, and the learner sets the longest wait. */
import {
  At,
  Chip,
  color,
  Emblem,
  ExampleTag,
  Head,
  Panel,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { useDial } from "../kit/use-dial.ts";

/** Each shopper's wait, in percent of the longest one. */
const ROLLS = [2, 7, 10, 16, 21, 24, 30, 35, 38, 44, 47, 49, 56, 60, 66, 73, 78, 85, 90, 98];
/** Time is counted in slots of 0.2 s, in which each worker handles one attempt. */
const [SLOTS, MAX_WAIT, WORKERS] = [12, 8, 4];

const inSeconds = (slots: number) => `${(slots / 5).toFixed(1)} s`;

function Picture({ width, height }: PictureProps<null>) {
  const dial = useDial(
    "The longest wait",
    Array.from({ length: SLOTS }, (_, i) => i + 1),
    4,
    inSeconds,
  );
  const slots = ROLLS.map((roll) => Math.floor((roll * dial.value) / 100));
  const levels = slots.map((slot, i) => i - slots.indexOf(slot));
  const extra = Math.max(...levels) + 1 - WORKERS;
  const gone = slots.filter((slot) => slot >= MAX_WAIT).length;
  const problem =
    extra > 0 ? "Still a herd!" : gone > 0 && `${gone} shopper${gone === 1 ? "" : "s"} left!`;
  const [dx, dy, floor, size] = [
    (width - 40) / SLOTS,
    0.09 * height,
    height - 76,
    width > 500 ? 19 : 13,
  ];
  const xOf = (slot: number) => 20 + dx * slot;
  // A tall pile is squeezed to fit.
  const yOf = (level: number) =>
    floor -
    dy *
      (0.5 +
        Math.min(level, WORKERS) +
        Math.max(0, level - WORKERS) * Math.min(1, 3.6 / Math.max(1, extra)));
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Cheer when={!problem} />
      <ExampleTag x={width - 8} y={18} anchor="end" size={13} />
      <Panel
        x={xOf(0)}
        y={floor - dy * WORKERS}
        width={dx * MAX_WAIT}
        height={dy * WORKERS}
        hue="good"
      />
      <Panel
        x={xOf(MAX_WAIT)}
        y={floor - dy * WORKERS}
        width={dx * (SLOTS - MAX_WAIT)}
        height={dy * WORKERS}
        hue="bad"
        isDashed
      />
      <Text
        x={xOf(MAX_WAIT) - 4}
        y={floor - dy * WORKERS - 1.5 * size}
        anchor="end"
        text={"Room for 4\nevery 0.2 s"}
        hue="good"
        size={size}
      />
      <Text
        x={xOf(10)}
        y={floor - dy * WORKERS - 1.5 * size}
        text={"Too late:\nshoppers leave"}
        hue="bad"
        size={size}
      />
      {[2, 4, 6, 8, 10].map((slot) => (
        <Text key={slot} x={xOf(slot)} y={floor + 11} text={inSeconds(slot)} size={13} />
      ))}
      {slots.map((slot, i) => (
        <At key={i} x={xOf(slot + 0.5)} y={yOf(levels[i]!)} opacity={slot < MAX_WAIT ? 1 : 0.55}>
          <Head
            look={i}
            size={0.88 * Math.min(dx, dy)}
            mood={slot < MAX_WAIT && levels[i]! < WORKERS ? "happy" : "sad"}
          />
        </At>
      ))}
      <Emblem
        name={problem ? "game-die" : "guitar"}
        x={0.88 * width}
        y={0.21 * height}
        size={4 * size}
      />
      <Chip
        x={0.8 * width}
        y={0.21 * height}
        anchor="end"
        text={problem || "Everyone is served!"}
        hue={problem ? "bad" : "good"}
        look="solid"
        size={1.3 * size}
      />
      <Text
        x={20}
        y={height - 16}
        anchor="start"
        text={`Each waits a random time, up to ${inSeconds(dial.value)}`}
        size={size}
      />
      <path
        d={`M20 ${floor + 36} H${xOf(dial.value)}`}
        strokeWidth={8}
        style={{ stroke: color("blue") }}
      />
      <Thumb dial={dial} at={(slot) => [xOf(slot), floor + 36]} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "In this example, waits of up to 1.4 or 1.6 seconds serve everyone. Shorter ones swamp the workers, and longer ones lose shoppers.",
  Picture,
} satisfies Drawing<null>;
