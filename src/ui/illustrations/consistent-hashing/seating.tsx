/** A game in which the learner moves two chefs around an example ring, until all three have the same load. */
import { useState } from "react";
import {
  Arrow,
  At,
  Chip,
  color,
  Emblem,
  ExampleTag,
  hueOf,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Food } from "./parts/Food.tsx";
import { Portrait } from "./parts/Portrait.tsx";
import { Plate, Wall } from "./parts/Props.tsx";

const SLOTS = 18;
/** Each recipe's position. The chefs sit halfway between two positions. */
const RECIPES = Object.entries({
  mango: 1,
  doughnut: 2,
  pizza: 3,
  carrot: 5,
  grapes: 9,
  olive: 12,
  egg: 14,
  cookie: 15,
  strawberry: 17,
});
const SEATS = Array.from({ length: SLOTS }, (_, i) => i + 0.5);
const FAIR = 3;

/** Returns the index of the first chef clockwise from a position. */
function ownerOf(position: number, seats: readonly number[]): number {
  const distances = seats.map((seat) => (seat - position + SLOTS) % SLOTS);
  return distances.indexOf(Math.min(...distances));
}

function Load({
  server,
  foods,
  font,
}: {
  readonly server: number;
  readonly foods: readonly string[];
  readonly font: number;
}) {
  return (
    <>
      <Chip text={`s${server} has ${foods.length}`} hue={hueOf(server)} look="solid" size={font} />
      {foods.map((name, i) => (
        <Food
          key={name}
          name={name}
          x={1.6 * font * ((i % FAIR) - 1)}
          y={font * (1.9 + 1.4 * Math.floor(i / FAIR))}
          size={1.5 * font}
        />
      ))}
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const { isForChild } = useEnvironment();
  const [seats, setSeats] = useState([2.5, 6.5, 10.5]);
  const [cx, radius, head, font] = width > 500 ? [270, 142, 42, 20] : [142, 100, 25, 13];
  const placeOf = (position: number, r = radius): Point => [
    cx + r * Math.sin((2 * Math.PI * position) / SLOTS),
    height / 2 - r * Math.cos((2 * Math.PI * position) / SLOTS),
  ];
  const loads = seats.map((_, chef) =>
    RECIPES.filter(([, at]) => ownerOf(at, seats) === chef).map(([name]) => name),
  );
  const isFair = loads.every(({ length }) => length === FAIR);
  return (
    <>
      <Wall width={width} height={height} />
      <ExampleTag x={6} y={24} anchor="start" size={13} />
      <circle
        cx={cx}
        cy={height / 2}
        r={radius}
        style={{ fill: isFair ? tint("good") : SCENERY.paper }}
      />
      {SEATS.map((seat) => (
        <path
          key={seat}
          d={`M${placeOf(seat).join(" ")} A${radius} ${radius} 0 0 1 ${placeOf(seat + 1).join(" ")}`}
          strokeWidth={11}
          strokeLinecap="butt"
          style={{ fill: "none", stroke: color(hueOf(1 + ownerOf(seat + 0.5, seats))) }}
        />
      ))}
      {RECIPES.map(([emblem, at]) => {
        const [[x, y], server] = [placeOf(at, 0.78 * radius), 1 + ownerOf(at, seats)];
        return (
          <At key={emblem} x={x} y={y}>
            <Plate dish={{ emblem }} hue={hueOf(server)} size={0.25 * radius} />
          </At>
        );
      })}
      {!isForChild &&
        [0, 25, 50, 75].map((mark) => {
          const [x, y] = placeOf((SLOTS * mark) / 100, radius + 6 + 0.8 * font);
          const isCovered = seats.some(
            (seat) =>
              Math.abs(((seat - (SLOTS * mark) / 100 + 1.5 * SLOTS) % SLOTS) - SLOTS / 2) < 1,
          );
          return (
            !isCovered && <Text key={mark} x={x} y={y} text={`${mark}`} size={font} hue="gray" />
          );
        })}
      {isFair ? (
        <Emblem name="party-popper" x={cx} y={height / 2 - 1.5 * font} size={3 * font} />
      ) : (
        <Arrow
          from={placeOf(-2.5, 0.4 * radius)}
          to={placeOf(2.5, 0.4 * radius)}
          bend={0.14 * radius}
          width={4}
        />
      )}
      <Text
        x={cx}
        y={height / 2 + font}
        text={isFair ? "That’s fair!" : `Goal: ${FAIR} each`}
        size={font}
      />
      {seats.map((seat, chef) => {
        const distance = radius + 0.6 * head + (width > 500 ? 24 : 14);
        const [x, y] = placeOf(seat, distance);
        const { length } = loads[chef]!;
        const stops = SEATS.filter((one) => one === seat || !seats.includes(one));
        return (
          <g key={chef}>
            {/* The head is lower than its place, so that the hat clears the ring. */}
            <At x={x} y={y + 0.3 * head}>
              <Portrait
                server={chef + 1}
                size={head}
                isLettered
                mood={length > FAIR ? "worried" : length < FAIR ? "neutral" : "happy"}
              />
            </At>
            <At x={width > 500 ? 610 : 326} y={height * (0.1 + 0.3 * chef)}>
              <Load server={chef + 1} foods={loads[chef]!} font={font} />
            </At>
            {chef === 0 && (
              <circle
                cx={placeOf(seat)[0]}
                cy={placeOf(seat)[1]}
                r={7}
                strokeWidth={2}
                style={{ fill: SCENERY.paper, stroke: color("ink") }}
              />
            )}
            {chef > 0 && (
              <Thumb
                isBare
                at={(value) => placeOf(value)}
                dial={createDial(
                  `Seat ${chef + 1}`,
                  stops,
                  [seat, (value) => setSeats((now) => now.with(chef, value))],
                  (value) => `${Math.round((100 * value) / SLOTS)}`,
                )}
              />
            )}
          </g>
        );
      })}
      <Cheer when={isFair} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example with nine keys. The load is even when each server sits just after three of them, going clockwise.",
  Picture,
} satisfies Drawing<null>;
