/** An example month with six bugs. The learner picks the burn rate that is worth waking up for. */
import { useState } from "react";
import {
  At,
  Chip,
  color,
  Emblem,
  ExampleTag,
  Explained,
  Head,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { YOUR_LOOK } from "./parts/workers.ts";

/** Each bug's burn rate, which is also the number of coins that it burns in a day. */
const RATES = [4, 25, 3, 14, 6, 8];
const [BUDGET, MAX_ALERTS, MAX_RATE] = [30, 2, 27];
const STOPS = Array.from({ length: MAX_RATE }, (_, i) => i + 1);

interface NightProps {
  readonly rate: number;
  readonly isAwake: boolean;
  /** The thickness of one coin. */
  readonly unit: number;
  readonly size: number;
}

/** Draws a bug's burn rate as a stack of coins above the origin, and the engineer's bed below it. */
function Night({ rate, isAwake, unit, size }: NightProps) {
  const paint = isAwake
    ? { fill: SCENERY.sun, stroke: color("warning") }
    : { fill: tint("bad", 0.45), stroke: color("bad") };
  return (
    <>
      {Array.from({ length: rate }, (_, i) => (
        <rect
          key={i}
          x={-1.2 * size + ((i * 5) % 3) - 1}
          y={-(i + 1) * unit}
          width={2.4 * size}
          height={unit}
          rx={unit / 2}
          style={paint}
        />
      ))}
      <Explained
        as={
          isAwake
            ? "Alert: you get up and fix the bug right away"
            : "No alert: the bug burns coins for a day"
        }
      >
        <Emblem name={isAwake ? "alarm-clock" : "fire"} y={-rate * unit - size} size={2 * size} />
      </Explained>
      <Text y={0.9 * size} text={`${rate}×`} size={size} />
      <At y={3.6 * size} scale={size / 18}>
        <rect
          x={-30}
          y={-28}
          width={60}
          height={60}
          rx={9}
          style={{ fill: isAwake ? SCENERY.sun : SCENERY.paper }}
        />
        <Head id="ops" look={YOUR_LOOK} mood={isAwake ? "sad" : "asleep"} size={42} />
        <rect x={-30} y={18} width={60} height={18} rx={6} style={{ fill: color("indigo") }} />
      </At>
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [limit, setLimit] = useState(3);
  const size = width > 500 ? 18 : 13;
  const ground = height - 8.6 * size;
  const unit = (ground - 6.2 * size) / MAX_RATE;
  const step = (width - 5.5 * size) / RATES.length;
  const ignored = RATES.filter((rate) => rate <= limit);
  const burned = ignored.reduce((sum, rate) => sum + rate, 0);
  const alerts = RATES.length - ignored.length;
  const [isBroke, isTired] = [burned > BUDGET, alerts > MAX_ALERTS];
  const isWon = !isBroke && !isTired;
  const verdict = isBroke
    ? "You missed the SLO!"
    : isTired
      ? "You’re exhausted!"
      : "Rested, and on budget!";
  const score = { y: height - 1.4 * size, size };
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={isWon ? SCENERY.dawn : SCENERY.night} />
      <ExampleTag x={width - 10} y={20} anchor="end" size={13} />
      <Text x={14} y={1.5 * size} anchor="start" text={verdict} size={1.3 * size} />
      <Text
        x={14}
        y={3.1 * size}
        anchor="start"
        text={`Wake up if over ${limit}% of orders are bad.`}
        hue="blue"
        size={size}
      />
      <Emblem
        name={isWon ? "sun" : "crescent-moon"}
        x={4.9 * step}
        y={6 * size}
        size={3.5 * size}
      />
      {RATES.map((rate, i) => (
        <At key={rate} x={6 + step * (i + 0.5)} y={ground}>
          <Night rate={rate} isAwake={rate > limit} unit={unit} size={size} />
        </At>
      ))}
      <path
        d={`M8 ${ground - limit * unit} H${width - 3 * size}`}
        strokeWidth={3}
        style={{ stroke: color("blue") }}
      />
      <Text
        x={width - 3 * size}
        y={ground - MAX_RATE * unit - 1.2 * size - 16}
        text={`Alert\nabove ${limit}×`}
        size={size}
      />
      <Chip
        {...score}
        x={0.26 * width}
        text={`Wake-ups: ${alerts} (max ${MAX_ALERTS})`}
        hue={isTired ? "bad" : "good"}
      />
      <Chip
        {...score}
        x={0.74 * width}
        text={`Coins burned: ${burned} of ${BUDGET}`}
        hue={isBroke ? "bad" : "good"}
      />
      <Thumb
        dial={createDial("Alert threshold", STOPS, [limit, setLimit], (rate) => `${rate}×`)}
        at={(rate) => [width - 3 * size, ground - rate * unit]}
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
    `An example: six bugs have the burn rates ${RATES.join(", ")}. Each one either wakes you or burns that many coins. You can afford ${MAX_ALERTS} wake-ups and ${BUDGET} coins.`,
  Picture,
} satisfies Drawing<null>;
