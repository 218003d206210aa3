/** An example of news that doubles its reach in each period, until 1,000 players know it. */
import { useState } from "react";
import {
  At,
  Chip,
  color,
  ExampleTag,
  FAINT,
  Head,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Room } from "./parts/Room.tsx";

const PLAYERS = 1000;
const PERIODS = Array.from({ length: 11 }, (_, i) => i);
const GOLDEN_ANGLE = Math.PI * (3 - Math.sqrt(5));
/** The crowd stands in a sunflower spiral with a radius of 100, around Amy. */
const DOTS = Array.from({ length: PLAYERS - 1 }, (_, i) => {
  const radius = 100 * Math.sqrt((i + 40) / (PLAYERS + 40));
  return `M${radius * Math.cos(i * GOLDEN_ANGLE)} ${radius * Math.sin(i * GOLDEN_ANGLE)}h0.01`;
});

function Crowd({ knowers }: { readonly knowers: number }) {
  return (
    <>
      <path d={DOTS.join("")} strokeWidth={3} strokeLinecap="round" style={{ stroke: FAINT }} />
      <path
        d={DOTS.slice(0, knowers - 1).join("")}
        strokeWidth={5}
        strokeLinecap="round"
        style={{ stroke: color("orange") }}
      />
      <Head id="n1" size={28} mood={knowers === PLAYERS ? "happy" : "neutral"} />
    </>
  );
}

function Picture({ width, height }: PictureProps<unknown>) {
  const [period, setPeriod] = useState(6);
  const [size, scale] = width > 500 ? [20, 1.32] : [13, 0.78];
  const crowds = [
    { title: "Only Amy tells", knowers: 1 + period },
    { title: "Everyone passes it on", knowers: Math.min(PLAYERS, 2 ** period) },
  ];
  return (
    <>
      <Room width={width} height={height} />
      <ExampleTag x={width / 2} y={28} size={13} />
      {crowds.map(({ title, knowers }, i) => (
        <At key={title} x={width * (0.27 + 0.46 * i)} y={0.48 * height}>
          <Text y={-100 * scale - 20} text={title} size={size} />
          <At scale={scale}>
            <Crowd knowers={knowers} />
          </At>
          <Chip
            y={100 * scale + 22}
            size={size}
            hue={knowers === PLAYERS ? "good" : "warning"}
            text={knowers === PLAYERS ? "All 1,000 know!" : `${knowers} of 1,000`}
          />
        </At>
      ))}
      <Text x={30} y={height - 36} anchor="start" text={`Period ${period}`} size={size} />
      <Thumb
        at={(value) => [width * (0.32 + 0.056 * value), height - 36]}
        dial={createDial("Period", PERIODS, [period, setPeriod])}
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
    "An example with 1,000 players. After ten periods, 11 know if only Amy tells, and all know if their number doubles each period.",
  Picture,
} satisfies Drawing<unknown>;
