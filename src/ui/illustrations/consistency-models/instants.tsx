/** A write and two reads that overlap. The learner places their linearization points so that one copy explains both reads. */
import { useState } from "react";
import { Cheer } from "../kit/Cheer.tsx";
import {
  Arrow,
  Chip,
  color,
  ExampleTag,
  hueOf,
  SCENERY,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Bar, END, Guest, OneCopy } from "./parts/OneCopy.tsx";

/** The write comes first. `stops` are in tenths of a second, and no two operations share one. */
const OPERATIONS = [
  { id: "c1", name: "Alice’s write", day: "Sun", row: 0.19, stops: [4, 7, 10, 13, 16, 19, 22] },
  { id: "c2", name: "Bob’s read", day: "Sun", row: 0.58, stops: [2, 5, 8, 11, 14] },
  { id: "c3", name: "Carol’s read", day: "Sat", row: 0.79, stops: [9, 12, 15, 18, 21] },
];
const START = [4, 14, 18];

function Picture({ width, height }: PictureProps<null>) {
  const size = width > 500 ? 20 : 14;
  const [points, setPoints] = useState(START);
  const xOf = (moment: number) => 3.8 * size + ((width - 4.4 * size) * moment) / END;
  const copy = 0.375 * height;
  const operations = OPERATIONS.map((operation, i) => {
    const y = operation.row * height;
    const side = Math.sign(copy - y);
    const dayThen = points[i]! < points[0]! ? "Sat" : "Sun";
    const isMatch = i === 0 ? undefined : dayThen === operation.day;
    return { ...operation, y, side, edge: y + 1.4 * size * side, point: points[i]!, isMatch };
  });
  const wrong = operations.find(({ isMatch }) => isMatch === false);
  return (
    <>
      <rect
        width={width}
        height={height}
        rx={12}
        style={{ fill: wrong ? SCENERY.paper : tint("good") }}
      />
      <Arrow from={[xOf(0), 20]} to={[width - 84, 20]} width={2} label="real time" />
      <ExampleTag x={width - 8} y={20} anchor="end" size={13} />
      <OneCopy
        changes={[
          { at: 0, day: "Sat" },
          { at: points[0]!, day: "Sun" },
        ]}
        y={copy}
        {...{ xOf, size }}
      />
      {operations.map(({ id, day, point, edge, side }) => (
        <path
          key={id}
          d={`M${xOf(point)} ${edge} V${copy + (side > 0 ? 1.3 : 0.8) * size}`}
          strokeWidth={4}
          style={{ stroke: color(hueOf(day)) }}
        />
      ))}
      {operations.map(({ id, name, day, stops, y, edge, point, isMatch }, i) => (
        <g key={id}>
          <Guest mood={isMatch === false ? "worried" : "happy"} {...{ id, y, size }} />
          <Bar
            left={xOf(stops[0]! - 1)}
            right={xOf(stops.at(-1)! + 1)}
            {...{ y, size, day, isMatch }}
          />
          <Thumb
            dial={createDial(
              `When ${name} takes effect`,
              stops,
              [point, (moment) => setPoints((old) => old.with(i, moment))],
              (moment) => `${moment / 10} s`,
            )}
            at={(moment) => [xOf(moment), edge]}
            isBare
          />
        </g>
      ))}
      <g aria-live="polite">
        <Chip
          x={width / 2}
          y={height - 1.25 * size}
          text={
            wrong
              ? `${wrong.id} got ${wrong.day}, but the copy has ${wrong.day === "Sat" ? "Sun" : "Sat"} then`
              : "One copy explains both reads!"
          }
          hue={wrong ? "gray" : "good"}
          look={wrong ? "soft" : "solid"}
          size={Math.min(size, 18)}
        />
      </g>
      <Cheer when={!wrong} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example: while Alice changes Sat to Sun, Bob reads Sun. Carol starts before Bob finishes, and reads Sat. Pick the moment when each operation takes effect.",
  Picture,
} satisfies Drawing<null>;
