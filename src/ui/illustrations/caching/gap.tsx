/** Evenly spaced reads on a timeline. The ones that fall between two copies become queries. */
import { useState } from "react";
import type { Gap } from "../../../protocols/caching/gap.ts";
import {
  Arrow,
  At,
  Chip,
  Emblem,
  ExampleTag,
  Panel,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Dish, Hall, Slip } from "./parts/Props.tsx";

/** Time is counted in columns. Each lasts 10 ms and has ten reads. */
const [EXPIRES, REFILL, COLUMNS, ROWS] = [10, 10, 25, 10];
const STOPS = Array.from({ length: REFILL + 1 }, (_, i) => i);

function Reads({ empty, dx, dy }: Readonly<Record<"empty" | "dx" | "dy", number>>) {
  return Array.from({ length: COLUMNS * ROWS }, (_, i) => {
    const column = Math.floor(i / ROWS);
    const [x, y] = [dx * (column + 0.5), dy * ((i % ROWS) + 0.5)];
    return column >= EXPIRES && column < EXPIRES + empty ? (
      <Slip key={i} x={x} y={y} size={1.05 * dy} />
    ) : (
      <circle key={i} cx={x} cy={y} r={0.2 * dy} style={{ fill: tint("good", 0.45) }} />
    );
  });
}

function Picture({ facts: { isMovable }, width, height }: PictureProps<Gap>) {
  const [start, setStart] = useState(REFILL);
  const empty = isMovable ? start : REFILL;
  const [dx, size] = [(width - 48) / COLUMNS, width > 500 ? 19 : 13];
  const xOf = (column: number) => 24 + dx * column;
  const [shelf, track] = [0.26 * height, 0.135 * height];
  const copies = [
    [0, EXPIRES, "old copy"],
    [EXPIRES + empty, COLUMNS, "new copy"],
  ] as const;
  const dial = createDial(
    "When the refill starts",
    STOPS,
    [start, setStart],
    (column) => `${10 * (EXPIRES - column)} ms early`,
  );
  return (
    <>
      <Hall width={width} height={height} floor={0.385 * height} />
      <Cheer when={empty === 0} />
      <ExampleTag x={width - 8} y={16} anchor="end" size={13} />
      <Chip
        x={xOf(empty + REFILL / 2)}
        y={track}
        width={dx * REFILL}
        text="refill: T = 0.1 s"
        hue="blue"
        size={size}
      />
      {copies.map(([from, to, text]) => (
        <g key={text}>
          <Panel
            x={xOf(from)}
            y={0.19 * height}
            width={dx * (to - from)}
            height={0.175 * height}
            hue="good"
          />
          <Dish dish="soup" x={xOf((from + to) / 2)} y={shelf - 4} size={2.7 * size} />
          <Text x={xOf((from + to) / 2)} y={0.33 * height} text={text} size={size} />
        </g>
      ))}
      {empty > 3 && (
        <Text
          x={xOf(EXPIRES + empty / 2)}
          y={shelf + 8}
          text="empty"
          hue="purple"
          size={1.2 * size}
        />
      )}
      <At x={24} y={0.405 * height}>
        <Reads empty={empty} dx={dx} dy={0.04 * height} />
      </At>
      <Arrow
        from={[24, 0.845 * height]}
        to={[width - 24, 0.845 * height]}
        label="time, with r = 1,000 reads per second"
      />
      <Chip
        x={width / 2}
        y={0.94 * height}
        text={
          empty > 0
            ? `1 refill + ${ROWS * empty} misses = ${1 + ROWS * empty} queries`
            : "1 refill, and no one misses!"
        }
        hue={empty > 0 ? "purple" : "good"}
        look="solid"
        size={size + 3}
      />
      {empty === 0 && (
        <Emblem name="partying-face" x={width / 2} y={0.6 * height} size={0.3 * height} />
      )}
      {isMovable && <Thumb dial={dial} at={(column) => [xOf(column), track]} isBare />}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `During a refill of 0.1 seconds, 100 more reads miss.${facts.isMovable ? " If it starts 0.1 seconds before the copy expires, none do." : ""}`,
  Picture,
} satisfies Drawing<Gap>;
