/** A puzzle in which the learner predicts the longest safe lease. A test then stretches it to its length in real time. */
import { useState } from "react";
import type { Margin } from "../../../lessons/raft-reads/illustrations.ts";
import {
  At,
  Bubble,
  Chip,
  EDGE,
  Emblem,
  ExampleTag,
  Machine,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { useDial } from "../kit/use-dial.ts";
import { fitOf, STEP } from "./parts/lease-fit.ts";

const seconds = (micros: number) => `${Number((micros / 1e6).toFixed(1))} s`;
const percent = (speed: number) => `${Math.round(100 * speed)}%`;

const STOPS = Array.from({ length: 21 }, (_, i) => 1e6 + i * STEP);
const REACTIONS = {
  untested: { mood: "neutral", hue: "gray", says: "Will it end\nin time?" },
  unsafe: { mood: "sad", hue: "bad", says: "Rome could\nbe stale!" },
  short: { mood: "worried", hue: "warning", says: "Safe, but it\nends early." },
  best: { mood: "happy", hue: "good", says: "Safe, with no\ntime wasted!" },
} as const;

interface RulerProps {
  readonly title: string;
  readonly emblem: string;
  /** The bar's length on this clock, and its label. */
  readonly length: number;
  readonly label: string;
  readonly hue: Hue;
  /** The width of one of this clock's seconds, and of the whole ruler. */
  readonly second: number;
  readonly width: number;
  /** Where a new leader becomes possible. The bar is red from there on. */
  readonly limit: number;
  readonly thickness: number;
}

/** Draws a clock's own seconds, which are farther apart the slower it runs. */
function Ruler({ title, emblem, length, label, hue, second, width, limit, thickness }: RulerProps) {
  const end = (second * length) / 1e6;
  const isWide = thickness > 40;
  return (
    <>
      <Emblem name={emblem} x={0.4 * thickness} y={-0.42 * thickness} size={0.75 * thickness} />
      <Text
        x={0.9 * thickness}
        y={-0.36 * thickness}
        anchor="start"
        text={title}
        size={isWide ? 17 : 13}
      />
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <rect width={width} height={thickness} rx={4} style={{ fill: SURFACE }} />
        <rect width={end} height={thickness} rx={4} style={{ fill: tint(hue, 0.4) }} />
        {end > limit + 1 && (
          <rect
            x={limit}
            width={end - limit}
            height={thickness}
            style={{ fill: tint("bad", 0.45) }}
          />
        )}
      </g>
      <Text x={8} y={0.42 * thickness} anchor="start" text={label} size={isWide ? 20 : 14} />
      {end - limit > 2.4 * thickness && (
        <Text
          x={(limit + end) / 2 - 6}
          y={0.42 * thickness}
          text="unsafe"
          size={isWide ? 20 : 14}
        />
      )}
      {Array.from({ length: Math.floor((width + 1) / second) + 1 }, (_, i) => (
        <At key={i} x={i * second} y={thickness}>
          <path d="M0 -9 v13" strokeWidth={2} style={{ stroke: EDGE }} />
          <Text y={14} text={String(i)} />
        </At>
      ))}
    </>
  );
}

function Picture({
  facts: { promise, lease, slowest, fastest },
  width,
  height,
}: PictureProps<Margin>) {
  const dial = useDial("Lease", STOPS, STOPS.at(-1)!, seconds);
  const [isTested, setTested] = useState(false);
  const fit = isTested ? fitOf(dial.value, lease) : "untested";
  const { mood, ...reaction } = REACTIONS[fit];
  const isWide = width > 500;
  const [left, full, thickness] = [0.04 * width, 0.9 * width, 0.11 * height];
  /** The width of one real second. */
  const unit = (full * slowest * 1e6) / STOPS.at(-1)!;
  const real = promise / fastest;
  const limit = (unit * real) / 1e6;
  const action = isTested ? "Change the lease" : "Test in real time";
  const rows = [
    {
      title: `n2’s clock: ${percent(fastest)} speed`,
      emblem: "high-voltage",
      second: unit / fastest,
      width: limit,
      limit,
      length: promise,
      label: `promise: ${seconds(promise)}`,
      hue: "blue",
    },
    {
      title: "real time",
      emblem: "stopwatch",
      second: unit,
      width: limit,
      limit,
      length: real,
      label: `${promise / 1e6} ÷ ${fastest.toFixed(1)} = ${seconds(real)}`,
      hue: "gray",
    },
    {
      title: isTested
        ? "n1’s slow clock, lined up with real time"
        : `n1’s lease on its clock: ${percent(slowest)} speed`,
      emblem: "snail",
      second: isTested ? unit / slowest : unit,
      width: isTested ? full : full * slowest,
      limit: isTested ? limit : full,
      length: dial.value,
      label: isTested
        ? `${seconds(dial.value)} lasts ${seconds(dial.value / slowest)}`
        : seconds(dial.value),
      hue: "orange",
    },
  ] as const;
  const yOf = (row: number) => (0.12 + 0.29 * row) * height;
  const [end, size, person] = [left + limit, isWide ? 18 : 13, isWide ? 112 : 58];
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.wall} />
      <rect
        x={end}
        width={width - end}
        height={isTested ? height : 0.64 * height}
        style={{ fill: tint("purple", 0.16) }}
      />
      <Cheer when={fit === "best"} />
      <Text
        x={(end + width) / 2}
        y={0.06 * height}
        text="a new leader can win"
        hue="purple"
        size={size}
      />
      {rows.map((row, i) => (
        <At key={row.hue} x={left} y={yOf(i)}>
          <Ruler {...row} thickness={thickness} />
        </At>
      ))}
      <At x={width - 0.6 * person} y={yOf(0) + 0.7 * thickness}>
        <Machine id="n2" width={isWide ? 72 : 44} height={isWide ? 76 : 54} isDown={false}>
          <Emblem name="ballot-box-with-ballot" size={isWide ? 40 : 22} />
        </Machine>
        <Bubble
          x={-0.42 * person}
          side="left"
          text={"Time’s up.\nI can vote!"}
          hue="blue"
          size={size}
        />
      </At>
      <At x={width - 0.6 * person} y={0.52 * height}>
        <g aria-live="polite">
          <Person id="c1" mood={mood} size={person} />
          <Chip y={0.48 * person} text="c1" size={13} />
          <Bubble
            x={-0.38 * person}
            side="left"
            text={reaction.says}
            hue={reaction.hue}
            size={size}
          />
        </g>
      </At>
      {fit === "best" && (
        <Text
          x={end + (full - limit) / 2}
          y={yOf(2) + 0.42 * thickness}
          text={`${(real / 1e6).toFixed(1)} × ${slowest.toFixed(1)} = ${seconds(lease)}`}
          hue="good"
          size={size}
        />
      )}
      <ExampleTag x={width - 8} y={height - 14} anchor="end" size={13} />
      <At x={width / 2} y={height - (isWide ? 20 : 16)}>
        <Button
          label={action}
          width={140}
          height={isWide ? 32 : 26}
          onPress={() => setTested(!isTested)}
        >
          <Text text={action} />
        </Button>
      </At>
      {!isTested && (
        <Thumb
          dial={dial}
          at={(length) => [left + (unit * length) / 1e6, yOf(2) + thickness / 2]}
          isBare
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
  describe: ({ facts: { promise, slowest, fastest } }) =>
    `On the fastest clock, a promise ends after ${seconds(promise / fastest)} of real time. You set the lease, on a clock that runs at ${percent(slowest)} speed.`,
  Picture,
} satisfies Drawing<Margin>;
