/** Carol's stale read, which the learner slides to a place where one copy would return it. */
import { Cheer } from "../kit/Cheer.tsx";
import {
  Chip,
  color,
  ExampleTag,
  FAINT,
  hueOf,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { useDial } from "../kit/use-dial.ts";
import { Bar, END, Guest, OneCopy } from "./parts/OneCopy.tsx";

const WRITES = [
  { at: 6.5, day: "Sat" },
  { at: 14.5, day: "Sun" },
];
const STOPS = Array.from({ length: 19 }, (_, i) => i + 3);
/** Where the read is in real time. */
const START = 21;
/** Half of an operation's duration. */
const HALF = 3;

const dayAt = (moment: number) => WRITES.findLast(({ at }) => at < moment)?.day;

function Picture({ width, height }: PictureProps<null>) {
  const size = width > 500 ? 20 : 14;
  const dial = useDial("Carol’s read", STOPS, START, (moment) =>
    dayAt(moment) ? `after ${dayAt(moment)}` : "first",
  );
  const day = dayAt(dial.value);
  const isMatch = day === "Sat";
  const xOf = (moment: number) => 3.8 * size + ((width - 4.4 * size) * moment) / END;
  const spanOf = (moment: number) => ({ left: xOf(moment - HALF), right: xOf(moment + HALF) });
  const [writes, copy, read] = [0.2 * height, 0.42 * height, 0.66 * height];
  return (
    <>
      <rect
        width={width}
        height={height}
        rx={12}
        style={{ fill: isMatch ? tint("good") : SCENERY.paper }}
      />
      <ExampleTag x={width - 8} y={20} anchor="end" size={13} />
      <Guest id="c1" mood="happy" y={writes} size={size} />
      <Guest id="c3" mood={isMatch ? "happy" : "worried"} y={read} size={size} />
      <OneCopy changes={[{ at: 0, day: "empty" }, ...WRITES]} y={copy} {...{ xOf, size }} />
      {WRITES.map((write) => (
        <g key={write.day}>
          <path
            d={`M${xOf(write.at)} ${writes + 1.4 * size} V${copy + 1.3 * size}`}
            strokeWidth={4}
            style={{ stroke: color(hueOf(write.day)) }}
          />
          <Bar {...spanOf(write.at)} y={writes} size={size} day={write.day} />
        </g>
      ))}
      <rect
        x={spanOf(START).left}
        y={read - 1.4 * size}
        width={xOf(2 * HALF) - xOf(0)}
        height={2.8 * size}
        rx={8}
        strokeWidth={2}
        strokeDasharray="6 5"
        style={{ fill: "none", stroke: FAINT }}
      />
      {dial.value < START - 2 * HALF && (
        <Text x={xOf(START)} y={read} text={"in real\ntime"} hue="gray" size={size} />
      )}
      <path
        d={`M${xOf(dial.value)} ${read} V${copy + 0.8 * size}`}
        strokeWidth={4}
        style={{ stroke: color(hueOf("Sat")) }}
      />
      <Bar {...spanOf(dial.value)} y={read} day="Sat" {...{ size, isMatch }} />
      <Thumb dial={dial} at={(moment) => [xOf(moment), read + 1.4 * size + 6]} />
      <g aria-live="polite">
        <Chip
          x={width / 2}
          y={height - 1.7 * size}
          text={
            isMatch
              ? "One order: write Sat, read Sat, write Sun"
              : day
                ? `Here, one copy would say ${day}`
                : "Too early: no one has written Sat yet"
          }
          hue={isMatch ? "good" : "gray"}
          look={isMatch ? "solid" : "soft"}
          size={Math.min(size, 18)}
        />
      </g>
      <Cheer when={isMatch} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Alice writes Sat and then Sun. Afterward, Carol reads Sat. Move her read to a place where a single copy would return Sat.",
  Picture,
} satisfies Drawing<null>;
