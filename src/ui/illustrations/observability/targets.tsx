/** The SLI as a balloon that the learner can drag below the SLO, and then below the SLA. */
import { useState } from "react";
import {
  At,
  Chip,
  color,
  Emblem,
  ExampleTag,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { YOUR_LOOK } from "./parts/workers.ts";

const LINES = [
  {
    limit: 10,
    hue: "good",
    name: "Your own target (SLO): 99%",
    below: "Over 10 bad orders in 1,000?\nYou stop and fix things.",
    emblem: "hammer-and-wrench",
    id: "ops",
    fill: SCENERY.dawn,
  },
  {
    limit: 20,
    hue: "bad",
    name: "Your contract (SLA): 98%",
    below: "Over 20 bad orders in 1,000?\nYou owe Alice a refund.",
    emblem: "money-bag",
    id: "c1",
    fill: SCENERY.velvet,
  },
] as const;

const STOPS = Array.from({ length: 25 }, (_, i) => i + 3);
const percentOf = (bad: number): string => `${(100 - bad / 10).toFixed(1)}%`;

function Picture({ width, height }: PictureProps<null>) {
  // This is the number of bad orders in 1,000.
  const [bad, setBad] = useState(3);
  const size = width > 500 ? 22 : 14;
  const words = { x: size, anchor: "start", size } as const;
  const yOf = (count: number) => (0.13 + 0.029 * count) * height;
  const [balloonX, personX] = [width - 4.2 * size, width - (width > 500 ? 10.5 : 8.2) * size];
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <ExampleTag x={10} y={20} anchor="start" size={13} />
      <At y={0.22 * height}>
        <Chip
          {...words}
          y={-size}
          text={`What you measure (SLI): ${percentOf(bad)}`}
          hue="blue"
          look="solid"
        />
        <Text {...words} y={0.9 * size} text={`${bad} orders in 1,000 are bad.`} weight={500} />
      </At>
      {LINES.map(({ limit, hue, name, below, emblem, id, fill }) => (
        <At key={name} y={yOf(limit)}>
          <rect width={width} height={0.29 * height} style={{ fill }} />
          <path d={`M2 0 H${width - 2}`} strokeWidth={4} style={{ stroke: color(hue) }} />
          <Chip x={size} anchor="start" text={name} hue={hue} look="solid" size={size} />
          <Text {...words} y={0.13 * height} text={below} weight={bad > limit ? 800 : 500} />
          <At x={personX} y={0.16 * height}>
            <Person
              id={id}
              {...(id === "ops" && { look: YOUR_LOOK, shirt: "indigo" })}
              mood={bad <= limit ? "happy" : id === "ops" ? "worried" : "sad"}
              size={4.2 * size}
            />
            {bad > limit && (
              <Emblem name={emblem} x={1.4 * size} y={1.2 * size} size={2.2 * size} />
            )}
          </At>
        </At>
      ))}
      <g transform={`translate(${balloonX} ${yOf(bad)})`}>
        <Emblem name="balloon" x={0.4 * size} y={-2.3 * size} size={3.8 * size} />
        <Chip text={percentOf(bad)} hue="blue" look="solid" size={Math.max(13, 0.85 * size)} />
      </g>
      <Thumb
        dial={createDial("Good orders", STOPS, [bad, setBad], percentOf)}
        at={(count) => [width - 1.5 * size, yOf(count)]}
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example: the measured SLI starts at 99.7%. That’s above your SLO of 99%, which is above your contract’s SLA of 98%.",
  Picture,
} satisfies Drawing<null>;
