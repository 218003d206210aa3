/** Evenly spaced reads on a timeline. The ones that fall between two copies become queries. */
import { useState } from "react";
import type { Gap } from "../../../protocols/caching/gap.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  ExampleTag,
  Panel,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Dish, Hall, Kitchen, Slip } from "./parts/Props.tsx";

/** Time is counted in columns. Each lasts 10 ms and has ten reads. */
const [EXPIRES, REFILL, COLUMNS, READS] = [10, 10, 25, 10];
const STOPS = Array.from({ length: REFILL + 1 }, (_, i) => i);

/** Draws a student for each column of reads. */
function Readers({ empty, dx }: Readonly<Record<"empty" | "dx", number>>) {
  return Array.from({ length: COLUMNS }, (_, i) => {
    const isMiss = i >= EXPIRES && i < EXPIRES + empty;
    return (
      <At key={i} x={dx * (i + 0.5)} y={dx * ((i % 2) - 0.5)}>
        <Person
          look={i}
          size={1.7 * dx}
          mood={isMiss ? "worried" : "happy"}
          shirt={isMiss ? "purple" : "green"}
        />
      </At>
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
      {empty > 0 && (
        <>
          <Panel
            x={xOf(EXPIRES)}
            y={0.405 * height}
            width={dx * empty}
            height={0.19 * height}
            hue="purple"
          />
          <Arrow
            from={[xOf(EXPIRES + empty / 2), 0.595 * height]}
            to={[xOf(EXPIRES + empty / 2), 0.68 * height]}
            hue="purple"
            width={5}
          />
        </>
      )}
      <At x={24} y={0.5 * height}>
        <Readers empty={empty} dx={dx} />
      </At>
      <Arrow from={[24, 0.635 * height]} to={[xOf(EXPIRES - 1), 0.635 * height]} label="time" />
      <Kitchen
        x={xOf(EXPIRES)}
        y={0.685 * height}
        width={dx * REFILL}
        height={0.3 * height}
        isDown={false}
        mood={empty > 0 ? "worried" : "happy"}
      >
        {Array.from({ length: 1 + empty }, (_, i) => (
          <Slip
            key={i}
            x={dx * (1.3 * (i % 4) - 3.7)}
            y={height * (0.085 - 0.055 * Math.floor(i / 4))}
            size={1.7 * size}
          />
        ))}
      </Kitchen>
      <Bubble
        x={xOf(EXPIRES + REFILL)}
        y={0.85 * height}
        side="right"
        text={empty > 0 ? "It’s STILL\nsoup!" : "Nice and\nquiet."}
        size={size}
      />
      <Chip
        x={0.19 * width}
        y={0.84 * height}
        text={`1 refill\n+ ${READS * empty} misses\n= ${1 + READS * empty} ${empty > 0 ? "queries" : "query"}`}
        hue={empty > 0 ? "purple" : "good"}
        look="solid"
        size={size + 2}
      />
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
