/** The learner splits six jobs between two workers. A ticket that overtakes its fan's address change goes astray. */
import { useState } from "react";
import { Pressable } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Grab } from "../kit/Grab.tsx";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  ExampleTag,
  hueOf,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Bandstand, Door } from "./parts/Backdrops.tsx";
import { DEADLINE, FANS, JOBS, outcomesOf, schedule, type Outcome } from "./parts/schedule.ts";
import { Robot } from "./parts/Staff.tsx";
import { lookOfFan } from "./parts/Theater.tsx";

const TOTAL = JOBS.reduce((sum, { duration }) => sum + duration, 0);
const LABELS = { inside: "Got it!", "wrong address": "Wrong\ninbox!", late: "Too late!" };

interface StreetProps {
  readonly outcomes: readonly Outcome[];
  readonly width: number;
  readonly height: number;
  readonly size: number;
}

/** Draws the fans from the strip's top left corner. Those who get their tickets in time go through the door. */
function Street({ outcomes, width, height, size }: StreetProps) {
  const door = 0.07 * width;
  const zoom = width / 480;
  const room = (width - door) / 6;
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.night} />
      <rect
        x={width / 2}
        width={width / 2}
        height={height}
        rx={10}
        style={{ fill: SCENERY.velvet }}
      />
      <At x={width / 2} y={0.35 * height}>
        <Door width={door} height={0.65 * height} />
      </At>
      {!outcomes.includes("inside") && (
        <At x={0.77 * width - 75 * zoom} y={height - 4} scale={zoom}>
          <Bandstand />
        </At>
      )}
      {FANS.map((fan, i) => {
        const isIn = outcomes[i] === "inside";
        return (
          <At key={fan} x={room * (i + 0.5) + (isIn ? (width + door) / 2 : 0)}>
            <Text
              y={1.4 * size}
              text={LABELS[outcomes[i]!]}
              hue={isIn ? "good" : "bad"}
              size={size - 1}
            />
            <Person
              id={fan}
              look={lookOfFan(fan)}
              y={0.58 * height}
              size={0.48 * height}
              mood={isIn ? "happy" : "sad"}
            />
            {isIn && <Emblem name="ticket" x={0.22 * room} y={0.72 * height} size={0.4 * room} />}
            <Text y={height - 0.75 * size} text={fan} size={size} />
          </At>
        );
      })}
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [workers, setWorkers] = useState(JOBS.map((_, i) => i % 2));
  const [held, setHeld] = useState<{ index: number; offset: Point } | null>(null);
  const [left, size, zoom] = width > 500 ? [84, 19, 1.1] : [42, 14, 0.7];
  const second = (width - left - 8) / TOTAL;
  const [top, row, floor] = [0.12 * height, 0.25 * height, 0.63 * height];
  const tall = 0.76 * row;
  const showtime = left + second * DEADLINE;
  const outcomes = outcomesOf(workers);
  const isSolved = outcomes.every((outcome) => outcome === "inside");
  const move = (index: number) => setWorkers(workers.with(index, 1 - workers[index]!));
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.wall} />
      <rect
        x={showtime}
        y={top}
        width={width - showtime}
        height={2 * row}
        style={{ fill: tint("bad", 0.12) }}
      />
      <Text x={left} y={top / 2} anchor="start" text="Time →" hue="gray" size={size} />
      <Chip x={showtime} y={top / 2} text="Showtime" hue="purple" look="solid" size={size} />
      <ExampleTag x={width - 6} y={top / 2} anchor="end" size={13} />
      {[0, 1].map((worker) => (
        <At key={worker} y={top + row * worker + tall + 6}>
          <At x={left / 2} scale={zoom}>
            <Robot face="up" />
          </At>
          <rect
            x={4}
            width={width - 8}
            height={8}
            rx={3}
            strokeWidth={1.5}
            style={{ fill: SCENERY.wood, stroke: EDGE }}
          />
        </At>
      ))}
      <path
        d={`M${showtime} ${top - 6} V${floor}`}
        strokeWidth={3}
        strokeDasharray="6 6"
        style={{ stroke: color("purple") }}
      />
      <At y={floor}>
        <Street outcomes={outcomes} width={width} height={height - floor} size={size} />
      </At>
      {schedule(workers).map(({ fan, task, duration, worker, start }, index) => {
        const [dx, dy] = held?.index === index ? held.offset : [0, 0];
        const long = second * duration - 2;
        return (
          <Grab
            key={index}
            onMove={({ offset }) => setHeld({ index, offset })}
            onEnd={(drag) => {
              setHeld(null);
              if (drag && Number(drag.at[1] > top + row) !== worker) move(index);
            }}
          >
            <At x={left + second * (start + duration / 2) + dx} y={top + row * worker + 4 + dy}>
              <Pressable label={`Move ${fan}’s ${task} job`} onPress={() => move(index)}>
                <rect
                  x={-long / 2}
                  width={long}
                  height={tall}
                  rx={6}
                  strokeWidth={2.5}
                  style={{ fill: tint(hueOf(fan), 0.3), stroke: color(hueOf(fan)) }}
                />
                <Emblem
                  name={task === "fix" ? "e-mail" : "ticket"}
                  y={0.24 * tall}
                  size={0.38 * tall}
                />
                <Text y={0.57 * tall} text={fan} size={size - 1} weight={800} />
                <Text
                  y={0.83 * tall}
                  text={task === "fix" && duration > 1 ? "fix address" : task}
                  size={size - 1}
                />
              </Pressable>
            </At>
          </Grab>
        );
      })}
      {isSolved && (
        <Text
          x={(showtime + width) / 2}
          y={top + 0.45 * row}
          text={"Each fan’s jobs\nshare one worker."}
          hue="good"
          size={size + 2}
        />
      )}
      <Cheer when={isSolved} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Two workers share six jobs. Each of three fans has a job that fixes an address and a job that sends a ticket. Selecting a job moves it to the other worker.",
  Picture,
} satisfies Drawing<null>;
