/** Two parallel calls share three speedups, and the slower one decides how long Web waits. */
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
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { GOAL, SPEEDUPS, speedUp } from "./parts/speedups.ts";

interface BarProps {
  readonly label: string;
  readonly chain: string;
  readonly emblem: string;
  readonly length: number;
  readonly oldLength: number;
  readonly isCritical: boolean;
  readonly size: number;
}

function Bar({ label, chain, emblem, length, oldLength, isCritical, size }: BarProps) {
  const bar = { y: -1.2 * size, height: 2.4 * size, rx: 6, strokeWidth: 2 };
  const critical = size > 14 ? `critical path: ${chain}` : "critical path";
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
      <Text x={8} anchor="start" text={isCritical ? critical : chain} size={size} />
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<Calls>) {
  const [forCart, setForCart] = useState<readonly number[]>([]);
  const size = width > 500 ? 20 : 14;
  const left = 3.8 * size;
  const scale = (width - left - 28) / Math.max(facts.cart, facts.pay, GOAL);
  const times = speedUp(facts, forCart);
  const rows = [
    { id: "cart", chain: "cart → db", emblem: "shopping-cart", y: 0.53 * height },
    { id: "pay", chain: "pay → bank", emblem: "credit-card", y: 0.82 * height },
  ] as const;
  const wait = Math.max(times.cart, times.pay);
  const isWon = wait <= GOAL;
  const [end, goal] = [left + wait * scale, left + GOAL * scale];
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      <ExampleTag x={10} y={20} anchor="start" size={13} />
      <path
        d={`M${goal} ${0.35 * height} V${0.9 * height}`}
        strokeWidth={4}
        style={{ stroke: color("good") }}
      />
      <Text x={goal} y={0.94 * height} text={`Goal: ${GOAL} ms`} hue="good" size={size} />
      <path
        d={`M${end} ${0.33 * height} V${0.86 * height}`}
        strokeWidth={2}
        style={{ stroke: color("orange") }}
      />
      <At x={end - size} y={0.22 * height}>
        <Person id="c1" mood={isWon ? "happy" : "sad"} size={5 * size} />
        <Bubble
          x={-2.2 * size}
          y={-size}
          side="left"
          text={`Both calls: ${wait} ms\n${isWon ? "That’s quick!" : `${wait - GOAL} ms too slow!`}`}
          hue={isWon ? "good" : "warning"}
          size={size}
        />
        {isWon && <Emblem name="party-popper" x={4 * size} size={3 * size} />}
      </At>
      {rows.map(({ id, chain, emblem, y }) => (
        <At key={id} x={left} y={y}>
          <Bar
            label={`${id}: ${times[id]} ms`}
            chain={chain}
            emblem={emblem}
            length={times[id] * scale}
            oldLength={facts[id] * scale}
            isCritical={times[id] === wait}
            size={size}
          />
        </At>
      ))}
      {SPEEDUPS.map((ms, i) => {
        const isForCart = forCart.includes(ms);
        return (
          <At
            key={ms}
            x={left + (11.4 + 4.2 * i) * size}
            y={rows[isForCart ? 0 : 1].y - 2.6 * size}
          >
            <Button
              label={`Move the ${ms} ms speedup`}
              width={3.9 * size}
              height={2.3 * size}
              onPress={() =>
                setForCart(isForCart ? forCart.filter((other) => other !== ms) : [...forCart, ms])
              }
            >
              <Text text={`−${ms} ${isForCart ? "↓" : "↑"}`} size={size} />
            </Button>
          </At>
        );
      })}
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
    `An example: Cart takes ${cart} ms and Payments takes ${pay} ms, in parallel. Share speedups of ${SPEEDUPS.join(", ")} ms between them so that both finish within ${GOAL} ms.`,
  Picture,
} satisfies Drawing<Calls>;
