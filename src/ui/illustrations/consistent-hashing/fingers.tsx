/** A game on a crowded ring. The learner forwards Alice’s order to its server, using only each server’s shortcuts. */
import { useState } from "react";
import {
  Arrow,
  At,
  Bubble,
  color,
  ExampleTag,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Food } from "./parts/Food.tsx";
import { FINGERS, follow, MAX_HOPS, ORDERS, SERVERS } from "./parts/lookup.ts";
import { Portrait } from "./parts/Portrait.tsx";
import { Hat, Wall } from "./parts/Props.tsx";

const WIDE = { center: [240, 228], radius: 166, font: 20, side: 590, pitch: 42 } as const;
const NARROW = { center: [138, 186], radius: 97, font: 13, side: 318, pitch: 38 } as const;

const MOODS = { going: "neutral", delivered: "happy", late: "sad", overshot: "sad" } as const;

function Picture({ width, height }: PictureProps<null>) {
  const [round, setRound] = useState(0);
  const [hops, setHops] = useState<readonly number[]>([]);
  const { center, radius, font, side, pitch } = width > 500 ? WIDE : NARROW;
  const order = ORDERS[round]!;
  const { path, left, fate } = follow(order, hops);
  const here = path.at(-1)!;
  const isWon = fate === "delivered";
  const isSolved = isWon && round === ORDERS.length - 1;
  const placeOf = (i: number, r: number = radius): Point => [
    center[0] + r * Math.sin((2 * Math.PI * i) / SERVERS),
    center[1] - r * Math.cos((2 * Math.PI * i) / SERVERS),
  ];
  const at = (i: number, r?: number) => ({ x: placeOf(i, r)[0], y: placeOf(i, r)[1] });
  const hopArrow = (from: number, distance: number) => ({
    from: placeOf(from, radius - 0.9 * font),
    to: placeOf(from + distance, radius - 0.9 * font),
    bend: -Math.min(1.5, 0.4 * distance) * font,
  });
  const remark = {
    going: `The ${order.food}\nis on ${order.to}!`,
    delivered: isSolved ? "Halving is\nso fast!" : "Got it! One\nmore order.",
    late: `Still ${left}\nshort!`,
    overshot: "You went\npast it!",
  }[fate];
  const action = isWon ? "Next order" : "Try again";
  function restart(): void {
    if (isWon) setRound(round + 1);
    setHops([]);
  }
  return (
    <>
      <Wall width={width} height={height} />
      <ExampleTag x={6} y={17} anchor="start" size={13} />
      <circle
        cx={center[0]}
        cy={center[1]}
        r={radius}
        strokeWidth={0.5 * font}
        style={{ fill: SCENERY.paper, stroke: SCENERY.wood }}
      />
      {Array.from({ length: SERVERS }, (_, i) => {
        const isKnown = fate === "going" && FINGERS.includes((i - here + SERVERS) % SERVERS);
        const isNamed = isKnown || i === order.to || i === here;
        return (
          <g key={i}>
            <At {...at(i)} opacity={isKnown || path.includes(i) ? 1 : 0.55}>
              <At y={0.9 * font}>
                <Hat hue={isKnown ? "blue" : "gray"} size={1.4 * font} />
              </At>
            </At>
            {isNamed && (
              <Text
                {...at(i, radius + (i === here ? 2.2 : 1.9) * font)}
                text={`${i}`}
                size={font}
                hue={i === order.to ? "good" : isKnown ? "blue" : "ink"}
              />
            )}
          </g>
        );
      })}
      {fate === "going" &&
        FINGERS.map((hop) => (
          <Arrow key={hop} {...hopArrow(here, hop)} hue="blue" width={1.8} isDashed />
        ))}
      {hops.map((hop, i) => (
        <Arrow
          key={i}
          {...hopArrow(path[i]!, hop)}
          hue={fate === "going" ? "ink" : isWon ? "good" : "bad"}
          width={0.22 * font}
        />
      ))}
      <At x={at(here).x} y={at(here).y + 0.3 * font}>
        <Portrait server={1 + (here % 4)} size={1.5 * font} mood={MOODS[fate]} />
      </At>
      {!isWon && (
        <At {...at(order.to)}>
          <circle r={font} strokeWidth={3} style={{ fill: SCENERY.paper, stroke: color("good") }} />
          <Food name={order.food} size={1.5 * font} />
        </At>
      )}
      <Person id="c1" x={width - 2.4 * font} y={2.8 * font} size={3.8 * font} mood={MOODS[fate]} />
      <g aria-live="polite">
        <Bubble x={width - 4.2 * font} y={2.4 * font} side="left" text={remark} size={font} />
      </g>
      <At x={side} y={height - 5.1 * pitch - (width > 500 ? 30 : 0)}>
        <Text
          y={-1.15 * pitch}
          text={
            fate === "going"
              ? `Hops left: ${MAX_HOPS - hops.length}`
              : `Order ${round + 1} of ${ORDERS.length}`
          }
          size={font}
        />
        {fate === "going" &&
          FINGERS.map((hop, i) => (
            <At key={hop} y={(i - 0.2) * (pitch + 3)}>
              <Button
                label={`Jump ${hop} ahead`}
                onPress={() => setHops([...hops, hop])}
                width={7 * font}
                height={pitch - 3}
              >
                <Text text={`${hop} ahead`} size={font} hue="blue" />
              </Button>
            </At>
          ))}
        {fate !== "going" && !isSolved && (
          <Button label={action} onPress={restart} width={7 * font} height={pitch}>
            <Text text={action} size={font} hue="blue" />
          </Button>
        )}
      </At>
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
    "An example. Among 32 servers, each knows only those that are 1, 2, 4, 8, and 16 positions ahead. The first order starts at server 0.",
  Picture,
} satisfies Drawing<null>;
