/** A puzzle in which the learner chooses who hears each service's event, so that a refusal undoes the whole trip. */
import { useState } from "react";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  EDGE,
  ExampleTag,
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
import { Booking } from "./parts/Bookings.tsx";
import { PARTIES, reactionTo, rippleOf, type Service, type Wiring } from "./parts/ripple.ts";
import { Land } from "./parts/Scenery.tsx";

/** Each row holds one service's event. The rows are alphabetical, so that they don't give away the order, until the solution sorts them. */
const ROWS: readonly Service[] = ["car", "flight", "hotel"];
const EVENTS = { flight: "Flight canceled", hotel: "Hotel canceled", car: "Car refused" };
const NAMES = ["Alice", "Flight", "Hotel", "Car"];

function Picture({ width, height }: PictureProps<null>) {
  const [wiring, setWiring] = useState<Wiring>({ flight: "flight", hotel: "hotel", car: "car" });
  const ripple = rippleOf(wiring);
  const { chain, isSolved } = ripple;
  const column = width / PARTIES.length;
  const [scale, size, person] = [column / 180, width > 500 ? 18 : 13, 0.56 * column];
  const ground = (width > 500 ? 0.41 : 0.38) * height;
  // The grass has room for each service's name and, under it, its status.
  const [status, verge] = width > 500 ? [38, 56] : [32, 47];
  const xOf = (place: number) => (place + 0.5) * column;
  const yOf = (row: number) => height * (0.65 + 0.145 * row);
  const dialOf = (id: Service) =>
    createDial(
      `Who hears “${EVENTS[id]}”`,
      [...PARTIES.keys()],
      [
        PARTIES.indexOf(wiring[id]),
        (place) => setWiring((before) => ({ ...before, [id]: PARTIES[place]! })),
      ],
      (place) => (PARTIES[place] === id ? "No one" : NAMES[place]!),
    );
  return (
    <>
      <Land width={width} height={height} ground={ground} />
      <Scenery
        y={ground + verge}
        width={width}
        height={height - ground - verge}
        fill={SCENERY.sand}
      />
      <ExampleTag x={width - 8} y={16} anchor="end" size={13} />
      {PARTIES.map((id, i) => (
        <At key={id} x={xOf(i)} y={ground}>
          <path
            d={`M0 ${verge} V${height - ground - 6}`}
            strokeWidth={2}
            opacity={0.25}
            style={{ stroke: EDGE }}
          />
          {id === "c1" ? (
            <Person id={id} y={-person / 2} size={person} mood={isSolved ? "happy" : "worried"} />
          ) : (
            <Booking
              index={i - 1}
              guests={chain.includes(id) ? [] : ["c1"]}
              scale={scale}
              isSoldOut={id === "car"}
            />
          )}
          {id === "car" && <Chip y={status} text="sold out" hue="bad" size={Math.min(size, 15)} />}
          <Text y={0.75 * size} text={id} size={size} />
          {id !== "c1" && id !== "car" && chain.includes(id) && (
            <Chip y={status} text="refunded" hue="blue" size={Math.min(size, 15)} />
          )}
        </At>
      ))}
      <Bubble
        x={xOf(0)}
        y={ground - person - 8}
        shift={width > 500 ? 10 : 28}
        text={reactionTo(ripple)}
        hue={isSolved ? "good" : "bad"}
        size={size}
      />
      {ROWS.map((id, row) => {
        const [from, to] = [PARTIES.indexOf(id), PARTIES.indexOf(wiring[id])];
        const turn = chain.indexOf(id);
        const hue = turn < 0 ? "gray" : "blue";
        return (
          <At key={id} y={yOf(isSolved ? turn : row)}>
            {from !== to && (
              <Arrow
                from={[xOf(from), 0]}
                to={[xOf(to) + 13 * Math.sign(from - to), 0]}
                hue={hue}
                width={turn < 0 ? 3 : 6}
                isDashed={turn < 0}
              />
            )}
            <Chip
              x={id === "car" && width < 500 ? xOf(from) - 10 : xOf(from)}
              y={-size - 11}
              text={turn < 0 ? EVENTS[id] : `${turn + 1}. ${EVENTS[id]}`}
              hue={hue}
              look={turn < 0 ? "open" : "solid"}
              size={size}
            />
            {from === to && (
              <Text x={xOf(from) - 20} anchor="end" text="no listener" hue="gray" size={13} />
            )}
            <Thumb dial={dialOf(id)} at={(place) => [xOf(place), 0]} isBare />
          </At>
        );
      })}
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
    "In this example, c1 has a flight and a hotel, but the car was refused. Choose who hears each service’s event. A service that hears one cancels its booking and announces its own.",
  Picture,
} satisfies Drawing<null>;
