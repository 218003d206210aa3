/** An example of read skew. Bob reads three rooms in order, and the learner decides when two transfers commit. */
import { useState } from "react";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  ExampleTag,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Patient } from "./parts/Patient.tsx";
import { HUES } from "./parts/Schedule.tsx";

const ROOMS = ["X-ray", "Ward", "Gym"];
/** Each room's equipment, standing on the origin: an X-ray screen, a bed, and a barbell. */
const EQUIPMENT = [
  "M-22 -56 h44 v44 h-44 Z M0 -12 V0 M-14 0 h28 M0 -50 v32 M-11 -41 q11 -8 22 0 M-14 -32 q14 -8 28 0 M-11 -23 q11 -8 22 0",
  "M-38 0 V-38 M38 0 V-28 M-38 -22 h76 v12 h-76 Z M-34 -31 h20 v9 h-20 Z",
  "M-42 -17 h6 M-20 -17 h40 M36 -17 h6 M-36 -28 h7 v22 h-7 Z M-29 -34 h9 V0 h-9 Z M20 -34 h9 V0 h-9 Z M29 -28 h7 v22 h-7 Z",
];
/** Each patient's old room and new room, and how many times Bob should count them. */
const MOVES = [
  { name: "Kim", from: 1, to: 0, goal: 0 },
  { name: "Lee", from: 1, to: 2, goal: 2 },
];
/** A commit's time is the number of reads that come before it. */
const TIMES = [0, 1, 2, 3];

/** Returns the rooms in which Bob finds a patient. */
const sightings = ({ from, to }: (typeof MOVES)[number], commit: number): number[] =>
  [...ROOMS.keys()].filter((room) => room === (room < commit ? from : to));

function remarkOn(seen: readonly (readonly number[])[]): string {
  const surprises = MOVES.map(
    ({ name }, i) => [`Where’s ${name}?!`, "", `Two ${name}s?!`][seen[i]!.length],
  );
  return surprises.filter(Boolean).join(" ") || "One Kim, one Lee. Good.";
}

/** Draws the patients that one read returned. */
function Occupants({
  room,
  patients,
  size,
}: {
  readonly room: number;
  readonly patients: readonly number[];
  readonly size: number;
}) {
  if (patients.length === 0)
    return (
      <>
        <At y={1.4 * size} scale={size / 17}>
          <path
            d={EQUIPMENT[room]}
            strokeWidth={2.2}
            style={{ fill: SCENERY.water, stroke: EDGE }}
          />
        </At>
        <Text y={2.3 * size} text="no one here" weight={500} size={size} />
      </>
    );
  return patients.map((i, place) => (
    <At key={i} x={3.6 * size * (place - (patients.length - 1) / 2)}>
      <At scale={size / 16}>
        <Patient number={i} mood="happy" />
      </At>
      <Text y={2.3 * size} text={MOVES[i]!.name} size={size} />
    </At>
  ));
}

function Picture({ width, height }: PictureProps<null>) {
  const [commits, setCommits] = useState([3, 3]);
  const size = width > 500 ? 19 : 13;
  const step = (width - 44) / ROOMS.length;
  const xOf = (time: number) => 22 + step * time;
  const seen = MOVES.map((move, i) => sightings(move, commits[i]!));
  const isWon = MOVES.every(({ goal }, i) => seen[i]!.length === goal);
  const isFooled = seen.some(({ length }) => length !== 1);
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.wall} />
      <rect
        y={0.62 * height}
        width={width}
        height={0.38 * height}
        style={{ fill: SCENERY.paper }}
      />
      <ExampleTag x={width - 6} y={24} anchor="end" size={13} />
      <At x={3 * size} y={0.13 * height}>
        <Person id="bob" shirt={HUES[1]} mood={isFooled ? "worried" : "happy"} size={4.8 * size} />
        <Bubble
          x={2.2 * size}
          side="right"
          text={remarkOn(seen)}
          hue={isFooled ? "warning" : undefined}
          size={size}
        />
      </At>
      {isWon && <Emblem name="party-popper" x={0.72 * width} y={0.18 * height} size={2.6 * size} />}
      {!isWon && width > 500 && (
        <Chip
          x={0.73 * width}
          y={0.13 * height}
          text={"Goal: Bob misses Kim\nand counts Lee twice"}
          hue="blue"
          size={size}
        />
      )}
      {ROOMS.map((name, room) => (
        <At key={name} x={xOf(room + 0.5)} y={0.26 * height}>
          <Panel x={5 - step / 2} y={0} width={step - 10} height={0.33 * height} hue={HUES[1]} />
          <rect
            x={7 - step / 2}
            y={0.23 * height}
            width={step - 14}
            height={0.1 * height - 2}
            rx={8}
            style={{ fill: SCENERY.sand }}
          />
          <Text y={size} text={`Read ${room + 1}: ${name}`} size={size} />
          <At y={0.18 * height}>
            <Occupants
              room={room}
              patients={[...MOVES.keys()].filter((i) => seen[i]!.includes(room))}
              size={size}
            />
          </At>
        </At>
      ))}
      {commits.map((commit, i) => (
        <path
          key={i}
          d={`M${xOf(commit)} ${0.26 * height} V${(0.76 + 0.18 * i) * height}`}
          strokeWidth={3}
          style={{ stroke: color(HUES[0]!) }}
        />
      ))}
      {MOVES.map(({ name, from, to, goal }, i) => (
        <At key={name} y={(0.76 + 0.18 * i) * height}>
          <Arrow from={[10, 0]} to={[width - 2, 0]} width={1.5} hue={HUES[0]} />
          <Chip
            x={width / 2}
            y={-0.08 * height}
            text={`ann moves ${name}: ${ROOMS[from]} → ${ROOMS[to]}, ${commits[i] === 0 ? "before read 1" : `after read ${commits[i]}`}`}
            hue={seen[i]!.length === goal ? "good" : HUES[0]}
            look={seen[i]!.length === goal ? "solid" : "soft"}
            size={size}
          />
          <Thumb
            dial={createDial(
              `When ${name}’s move commits`,
              TIMES,
              [commits[i]!, (time) => setCommits((old) => old.with(i, time))],
              (time) => ["1st", "2nd", "3rd", "last"][time]!,
            )}
            at={(time) => [xOf(time), 0]}
            isBare
          />
        </At>
      ))}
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
    "An example: Bob reads the X-ray room, the ward, and the gym, in that order. Ann moves Kim from the ward to X-ray, and Lee from the ward to the gym. A move that commits between the reads of its two rooms makes Bob miss Kim or count Lee twice.",
  Picture,
} satisfies Drawing<null>;
