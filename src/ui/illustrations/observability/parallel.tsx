/** Two parallel calls share a fixed speedup, and the slower one decides how long Web waits. */
import { useState } from "react";
import type { Calls } from "../../../protocols/observability/evidence.ts";
import {
  At,
  Bubble,
  color,
  Emblem,
  ExampleTag,
  Person,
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

/** The milliseconds that can be saved in total, and the longest wait that meets the goal. */
const [SPEEDUP, GOAL] = [100, 150];
const STOPS = Array.from({ length: SPEEDUP / 5 + 1 }, (_, i) => 5 * i);

interface BarProps {
  readonly label: string;
  readonly emblem: string;
  readonly length: number;
  readonly oldLength: number;
  readonly isCritical: boolean;
  readonly size: number;
}

function Bar({ label, emblem, length, oldLength, isCritical, size }: BarProps) {
  const bar = { y: -1.2 * size, height: 2.4 * size, rx: 6, strokeWidth: 2 };
  const hue = isCritical ? "orange" : "blue";
  return (
    <>
      <Emblem name={emblem} x={-1.8 * size} size={2.4 * size} />
      <Text y={-2 * size} anchor="start" text={label} size={size} />
      <rect
        {...bar}
        width={oldLength}
        strokeDasharray="5 5"
        style={{ fill: "none", stroke: color("gray") }}
      />
      <rect
        {...bar}
        width={length}
        style={{ fill: tint(hue, isCritical ? 0.55 : 0.2), stroke: color(hue) }}
      />
      {isCritical && <Text x={10} anchor="start" text="critical path" size={size} />}
    </>
  );
}

function Picture({ facts: { cart, pay }, width, height }: PictureProps<Calls>) {
  const [saved, setSaved] = useState(0);
  const size = width > 500 ? 20 : 14;
  const left = 3.8 * size;
  const scale = (width - left - 28) / Math.max(cart, pay, GOAL);
  const rows = [
    { id: "cart", emblem: "shopping-cart", ms: cart, cut: saved, y: 0.56 * height },
    { id: "pay", emblem: "credit-card", ms: pay, cut: SPEEDUP - saved, y: 0.8 * height },
  ];
  const wait = Math.max(...rows.map(({ ms, cut }) => ms - cut));
  const isWon = wait <= GOAL;
  const [end, goal] = [left + wait * scale, left + GOAL * scale];
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <ExampleTag x={10} y={20} anchor="start" size={13} />
      <path
        d={`M${goal} ${0.4 * height} V${0.9 * height}`}
        strokeWidth={4}
        style={{ stroke: color("good") }}
      />
      <Text x={goal} y={0.94 * height} text={`Goal: ${GOAL} ms`} hue="good" size={size} />
      <path
        d={`M${end} ${0.38 * height} V${0.86 * height}`}
        strokeWidth={2}
        style={{ stroke: color("orange") }}
      />
      <At x={end - size} y={0.27 * height}>
        <Person id="c1" mood={isWon ? "happy" : "sad"} size={5 * size} />
        <Bubble
          x={-2.2 * size}
          y={-size}
          side="left"
          text={`Both calls: ${wait} ms\n${isWon ? "That’s quick!" : `${wait - GOAL} ms to go!`}`}
          hue={isWon ? "good" : "warning"}
          size={size}
        />
        {isWon && <Emblem name="party-popper" x={4 * size} size={3 * size} />}
      </At>
      {rows.map(({ id, emblem, ms, cut, y }) => (
        <At key={id} x={left} y={y}>
          <Bar
            label={`${id}: ${ms} − ${cut} = ${ms - cut} ms`}
            emblem={emblem}
            length={Math.max(0, ms - cut) * scale}
            oldLength={ms * scale}
            isCritical={ms - cut === wait}
            size={size}
          />
        </At>
      ))}
      <Thumb
        dial={createDial("Cart’s speedup", STOPS, [saved, setSaved], (ms) => `−${ms} ms`)}
        at={(ms) => [left + (cart - ms) * scale, rows[0]!.y]}
        isBare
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
  describe: ({ facts: { cart, pay } }) =>
    `An example: Cart takes ${cart} ms and Payments takes ${pay} ms, in parallel. Split a speedup of ${SPEEDUP} ms so that both finish within ${GOAL} ms.`,
  Picture,
} satisfies Drawing<Calls>;
