/** An example history in which the learner places the linearization points of two slow writes. */
import { useState } from "react";
import {
  Arrow,
  At,
  Chip,
  color,
  ExampleTag,
  Head,
  hueOf,
  Mark,
  Panel,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Page } from "./parts/Props.tsx";

/** Each write's possible points. No two operations share a moment. */
const WRITES = [
  { id: "c1", day: "Sun", stops: [1, 4, 7, 10, 13, 16], y: 0.17 },
  { id: "c2", day: "Fri", stops: [5, 8, 11, 14, 17, 20, 23], y: 0.34 },
];
const READS = [
  { at: 6, day: "Sat" },
  { at: 12, day: "Fri" },
  { at: 21, day: "Sun" },
];
const END = 25;

function Picture({ width, height }: PictureProps<object>) {
  const size = width > 500 ? 20 : 13;
  const [points, setPoints] = useState([4, 17]);
  const xOf = (moment: number) => 3.8 * size + ((width - 4.4 * size) * moment) / END;
  const changes = [
    { at: 0, day: "Sat" },
    ...WRITES.map(({ day }, i) => ({ day, at: points[i]! })),
  ].toSorted((a, b) => a.at - b.at);
  const fits = ({ at, day }: (typeof READS)[number]) =>
    changes.findLast((change) => change.at < at)?.day === day;
  const explained = READS.filter(fits).length;
  const isWon = explained === READS.length;
  const [copy, reads] = [0.53 * height, 0.77 * height];
  return (
    <>
      <rect
        width={width}
        height={height}
        rx={12}
        style={{ fill: isWon ? tint("good") : SCENERY.paper }}
      />
      <ExampleTag x={width - 8} y={18} anchor="end" size={13} />

      <Text x={1.9 * size} y={copy} text={"One\ncopy"} size={size} />
      {changes.map(({ at, day }, i) => {
        const length = xOf(changes[i + 1]?.at ?? END) - xOf(at);
        return (
          <g key={day}>
            <rect
              x={xOf(at)}
              y={copy - 1.3 * size}
              width={length}
              height={2.6 * size}
              style={{ fill: tint(hueOf(day), 0.5) }}
            />
            {length > 2.2 * size && (
              <Text x={xOf(at) + length / 2} y={copy} text={day} size={size} />
            )}
          </g>
        );
      })}
      <Head
        id="c3"
        mood={isWon ? "happy" : "worried"}
        x={1.9 * size}
        y={reads - size}
        size={2.4 * size}
      />
      <Text x={1.9 * size} y={reads + 1.4 * size} text="read" size={size} />
      {READS.map((read) => (
        <At key={read.at} x={xOf(read.at)} y={reads}>
          <Arrow
            from={[0, copy - reads + 1.3 * size]}
            to={[0, -2.2 * size]}
            hue={fits(read) ? "good" : "bad"}
            width={3}
          />
          <At scale={size / 13}>
            <Page day={read.day} />
            <Mark kind={fits(read) ? "check" : "cross"} x={24} y={-20} />
          </At>
        </At>
      ))}
      {WRITES.map(({ id, day, stops, y }, i) => (
        <At key={id} y={y * height}>
          <Head id={id} mood="happy" x={1.9 * size} size={2.4 * size} />
          <Panel
            x={xOf(stops[0]! - 1)}
            y={-1.3 * size}
            width={xOf(stops.at(-1)! + 1) - xOf(stops[0]! - 1)}
            height={2.8 * size}
            hue={hueOf(day)}
          />
          <Text x={xOf(stops[3]!)} y={-0.3 * size} text={`${id} writes ${day}`} size={size} />
          <path
            d={`M${xOf(points[i]!)} ${1.5 * size} V${copy - y * height + 1.2 * size}`}
            strokeWidth={3}
            style={{ stroke: color(hueOf(day)) }}
          />
          <Thumb
            dial={createDial(
              `When ${day} takes effect`,
              stops,
              [points[i]!, (moment) => setPoints((old) => old.with(i, moment))],
              (moment) => `${moment / 10} s`,
            )}
            at={(moment) => [xOf(moment), 1.5 * size]}
            isBare
          />
        </At>
      ))}
      <Chip
        x={width / 2}
        y={height - 1.4 * size}
        text={
          isWon
            ? "This history is linearizable!"
            : `${explained} of ${READS.length} reads match the copy`
        }
        hue={isWon ? "good" : "gray"}
        look={isWon ? "solid" : "soft"}
        size={size}
      />
      <Cheer when={isWon} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example: Alice writes Sun and Bob writes Fri, slowly. Carol reads Sat at 0.6 s, Fri at 1.2 s, and Sun at 2.1 s. Pick the moment when each write takes effect.",
  Picture,
} satisfies Drawing<object>;
