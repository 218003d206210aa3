/** A puzzle about dirty writes, in which the learner interleaves two orders for a patient's dinner. */
import { useState } from "react";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  ExampleTag,
  Panel,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { HUES } from "./parts/Schedule.tsx";
import { stepsTaken, writersOf, type Turns } from "./parts/turns.ts";

const ORDERS = [
  { id: "ann", words: "Cake with\ncherries!", foods: ["shortcake", "cherries"] },
  { id: "bob", words: "Pizza with\nolives!", foods: ["pizza", "olive"] },
];

const FOOD_NAMES = [
  ["cake", "cherries"],
  ["pizza", "olives"],
];
const ROWS = ["dish", "topping"];
const NAMES = ["Ann", "Bob"];

interface RowProps {
  readonly row: number;
  readonly writers: Turns;
  readonly size: number;
}

/** Draws a row with its uncommitted writes, the newest on top. */
function Row({ row, writers, size }: RowProps) {
  const last = writers.at(-1);
  return (
    <>
      <Panel x={-4.2 * size} y={0} width={8.4 * size} height={10.6 * size} />
      <Text y={1.1 * size} text={row === 0 ? "Dish" : "Topping"} size={size} />
      {last === undefined && (
        <At y={5 * size}>
          {ORDERS.map(({ id, foods }, side) => (
            <Emblem key={id} name={foods[row]!} x={(side - 0.5) * 4.6 * size} size={2.6 * size} />
          ))}
          <Text text="or" size={size} weight={500} />
          <Text
            y={2.4 * size}
            text="Last write wins"
            size={Math.max(13, 0.8 * size)}
            weight={500}
          />
        </At>
      )}
      {writers.map((side, turn) => (
        <At
          key={side}
          x={(side - 0.5) * 2.6 * size}
          y={(4.3 + 1.8 * turn) * size}
          rotate={14 * side - 7}
          scale={size / 18}
          opacity={side === last ? 1 : 0.5}
        >
          <rect
            x={-38}
            y={-38}
            width={76}
            height={76}
            strokeWidth={4}
            strokeDasharray="7 7"
            style={{ fill: SCENERY.sun, stroke: color(HUES[side]!) }}
          />
          <Emblem name={ORDERS[side]!.foods[row]!} size={58} />
        </At>
      ))}
      <Text
        y={9.5 * size}
        text={
          last === undefined
            ? "empty"
            : `${ORDERS[last]!.id} ${writers.length > 1 ? "overwrites" : "writes"}`
        }
        hue={HUES[last ?? -1] ?? "gray"}
        size={size}
      />
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [turns, setTurns] = useState<Turns>([]);
  const size = width > 500 ? 20 : 13;
  const winners = ROWS.map((_, row) => writersOf(turns, row).at(-1));
  const [dish, topping] = winners.map((side, row) => ORDERS[side ?? -1]?.foods[row]);
  const isServed = turns.length === 4;
  const isMixed = isServed && winners[0] !== winners[1];
  const verdict = isMixed ? "No one\nordered this!" : "Yum! Just\nas ordered.";
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.wall} />
      <Scenery y={0.62 * height} width={width} height={0.38 * height} fill={SCENERY.wood} />
      <ExampleTag x={width / 2} y={18} size={13} />
      <Cheer when={isMixed} />
      {ORDERS.map(({ id, words }, side) => {
        const sign = 2 * side - 1;
        const next = ROWS[stepsTaken(turns, side)];
        return (
          <At key={id} x={width / 2} y={40}>
            <At x={sign * 0.4 * width} y={5.4 * size}>
              <Person id={id} shirt={HUES[side]} mood="happy" size={5 * size} />
              <Text y={-4.2 * size} text={words} hue={HUES[side]} size={size} />
              {next && (
                <At y={4.4 * size}>
                  <Button
                    label={`${NAMES[side]} writes the ${next}`}
                    width={5 * size}
                    height={3.2 * size}
                    onPress={() => setTurns([...turns, side])}
                  >
                    <Text
                      text={`Write\n${FOOD_NAMES[side]![stepsTaken(turns, side)]}`}
                      size={size}
                    />
                  </Button>
                </At>
              )}
            </At>
            <At x={sign * 4.4 * size}>
              <Row row={side} writers={writersOf(turns, side)} size={size} />
            </At>
            <Arrow
              from={[sign * 4.4 * size, 11 * size]}
              to={[sign * 2.5 * size, 0.62 * height]}
              hue={HUES[winners[side] ?? -1] ?? "gray"}
              width={4}
            />
          </At>
        );
      })}
      <At x={width / 2} y={0.84 * height}>
        <ellipse
          rx={4.5 * size}
          ry={2.6 * size}
          strokeWidth={2}
          style={{ fill: SURFACE, stroke: EDGE }}
        />
        {dish && <Emblem name={dish} size={5 * size} />}
        {topping && <Emblem name={topping} x={0.3 * size} y={-0.8 * size} size={3 * size} />}
        <At x={9.5 * size} y={size}>
          {isMixed ? (
            <Emblem name="nauseated-face" size={4 * size} />
          ) : (
            <Person look={5} mood={isServed ? "happy" : "neutral"} size={4.2 * size} />
          )}
          <Bubble
            y={-2.2 * size}
            text={isServed ? verdict : "What’s for\ndinner?"}
            hue={isMixed ? "bad" : isServed ? "good" : undefined}
            size={size}
          />
        </At>
        {!isServed && (
          <Chip
            x={-9.5 * size}
            text={"Goal: serve a\ndinner that no\none ordered"}
            hue="blue"
            size={size}
          />
        )}
        {isServed && (
          <At x={-9.5 * size}>
            <Button label="Start over" width={7 * size} height={40} onPress={() => setTurns([])}>
              <Text text="Start over" size={size} />
            </Button>
          </At>
        )}
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "A puzzle: Ann orders cake with cherries, and Bob orders pizza with olives. Each writes the dish and then the topping, and you pick who goes next. The patient gets the last write to each row.",
  Picture,
} satisfies Drawing<null>;
