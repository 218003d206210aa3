/** Two parallel calls share three speedups, and the slower one decides how long Web waits. */
import { useState } from "react";
import type { Calls } from "../../../protocols/observability/evidence.ts";
import {
  At,
  Bubble,
  color,
  Emblem,
  ExampleTag,
  Head,
  Person,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { GOAL, SPEEDUPS, speedUp, type Owners } from "./parts/speedups.ts";
import { lookOf } from "./parts/workers.ts";

interface BarProps {
  readonly label: string;
  readonly chain: string;
  readonly id: string;
  readonly length: number;
  readonly oldLength: number;
  readonly isCritical: boolean;
  readonly isLate: boolean;
  readonly size: number;
}

function Bar({ label, chain, id, length, oldLength, isCritical, isLate, size }: BarProps) {
  const bar = { y: -1.2 * size, height: 2.4 * size, rx: 6, strokeWidth: 2 };
  const critical = size > 14 ? `critical path: ${chain}` : "critical path";
  const hue = isCritical ? "orange" : "blue";
  return (
    <>
      <Head
        id={id}
        look={lookOf(id)}
        mood={isLate ? "worried" : "happy"}
        x={-1.8 * size}
        size={2.4 * size}
      />
      <Text x={8} y={-2 * size} anchor="start" text={label} size={size} />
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
  const [owners, setOwners] = useState<Owners>(SPEEDUPS.map(() => null));
  const size = width > 500 ? 20 : 14;
  const left = 3.8 * size;
  const scale = (width - left - 28) / Math.max(facts.cart, facts.pay, GOAL);
  const times = speedUp(facts, owners);
  const rows = [
    { id: "cart", chain: "cart → db", y: 0.61 * height },
    { id: "pay", chain: "pay → bank", y: 0.84 * height },
  ] as const;
  const wait = Math.max(times.cart, times.pay);
  const isWon = wait <= GOAL;
  const [end, goal] = [left + wait * scale, left + GOAL * scale];
  const [trayY, webY] = [0.265 * height, 0.385 * height];
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      <ExampleTag x={10} y={20} anchor="start" size={13} />
      <Text x={goal} y={0.955 * height} text={`Goal: ${GOAL} ms`} hue="good" size={size} />
      <path
        d={`M${left} ${webY} V${rows[1].y} M${end} ${webY} V${rows[1].y + 1.2 * size}`}
        strokeWidth={2}
        strokeDasharray="4 4"
        style={{ stroke: color("gray") }}
      />
      <At x={left} y={webY}>
        <Head
          id="web"
          look={lookOf("web")}
          mood={isWon ? "happy" : "waiting"}
          x={-1.8 * size}
          size={2.4 * size}
        />
        <rect
          y={-0.85 * size}
          width={wait * scale}
          height={1.7 * size}
          rx={6}
          strokeWidth={2}
          style={{ fill: tint("gray", 0.2), stroke: color("gray") }}
        />
        <Text x={8} anchor="start" text={`web waits ${wait} ms`} size={size} />
      </At>
      {owners.includes(null) && (
        <Text x={left} y={trayY} anchor="start" text="Unused speedups:" size={size} hue="blue" />
      )}
      <At x={width - 3 * size} y={0.12 * height}>
        <Person id="c1" mood={isWon ? "happy" : "sad"} size={4 * size} />
        <Bubble
          x={-2.2 * size}
          y={0}
          side="left"
          text={isWon ? "That’s quick!" : `${wait - GOAL} ms too slow!`}
          hue={isWon ? "good" : "warning"}
          size={size}
        />
        {isWon && <Emblem name="party-popper" x={1.7 * size} y={1.4 * size} size={2 * size} />}
      </At>
      {rows.map(({ id, chain, y }) => (
        <At key={id} x={left} y={y}>
          <Bar
            label={`${id}: ${times[id]} ms`}
            chain={chain}
            id={id}
            isLate={times[id] > GOAL}
            length={times[id] * scale}
            oldLength={facts[id] * scale}
            isCritical={times[id] === wait}
            size={size}
          />
        </At>
      ))}
      <path
        d={`M${goal} ${webY - 1.2 * size} V${0.92 * height}`}
        strokeWidth={4}
        style={{ stroke: color("good") }}
      />
      {SPEEDUPS.map((ms, i) => {
        const row = rows.find(({ id }) => id === owners[i]);
        return (
          <At key={ms} x={left + (11.3 + 4.3 * i) * size} y={row ? row.y - 2.5 * size : trayY}>
            <Button
              label={`Move the ${ms} ms speedup`}
              width={4.1 * size}
              height={2.3 * size}
              onPress={() => setOwners(owners.with(i, owners[i] === "cart" ? "pay" : "cart"))}
            >
              <Text text={`−${ms} ms`} size={Math.max(13, size - 2)} />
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
