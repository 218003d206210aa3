/** A game in which the learner puts three copies of the pizza on virtual nodes, and then two servers crash. */
import { useState } from "react";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  ExampleTag,
  hueOf,
  Mark,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button, Pressable } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Food } from "./parts/Food.tsx";
import { Portrait } from "./parts/Portrait.tsx";
import { afterCrashes, COPIES, HATS } from "./parts/preference.ts";
import { Hat, Wall } from "./parts/Props.tsx";
import { polar } from "./parts/Table.tsx";

const WIDE = { center: [232, 232], radius: 172, font: 20, chefs: [520, 60, 64] } as const;
const NARROW = { center: [136, 172], radius: 106, font: 13, chefs: [292, 40, 48] } as const;

/** Returns a virtual node's position from 0 to 1. The pizza's own position is 0. */
const positionOf = (hat: number) => (hat + 1) / (HATS.length + 1);

function explain({ survivor, stray, doubled }: ReturnType<typeof afterCrashes>): string {
  if (survivor) return `Two crashes, and\ns${survivor} still has it!`;
  return doubled
    ? `s${doubled}’s hats all\ncrash together.`
    : `s${stray} is too far along.\nc1 never asks it.`;
}

function Picture({ width, height }: PictureProps<null>) {
  const [picks, setPicks] = useState<readonly number[]>([]);
  const { center, radius, font, chefs } = width > 500 ? WIDE : NARROW;
  const result = picks.length === COPIES ? afterCrashes(HATS, picks) : null;
  const isSolved = result?.survivor !== undefined;
  const isDown = (server: number) => result?.crashed.includes(server) ?? false;
  const toggle = (hat: number) =>
    setPicks(picks.includes(hat) ? picks.filter((one) => one !== hat) : [...picks, hat]);
  return (
    <>
      <Wall width={width} height={height} />
      <ExampleTag x={6} y={17} anchor="start" size={13} />
      <At x={center[0]} y={center[1]}>
        <circle
          r={radius}
          strokeWidth={0.5 * font}
          style={{ fill: SCENERY.paper, stroke: SCENERY.wood }}
        />
        <Arrow
          from={polar(0, 0.66 * radius)}
          to={polar(0.13, 0.66 * radius)}
          bend={0.4 * font}
          hue="ink"
          width={0.2 * font}
        />
        <Food name="pizza" y={-radius} size={2.8 * font} />
        <Text y={-radius - 2 * font} text="pizza’s hash" size={Math.max(13, 0.8 * font)} />
        <g aria-live="polite">
          <Text
            y={result ? -font : 0}
            text={result ? explain(result) : `Copies to place: ${COPIES - picks.length}`}
            hue={result ? (isSolved ? "good" : "bad") : "ink"}
            size={font}
          />
        </g>
        {HATS.map((server, hat) => {
          const [x, y] = polar(positionOf(hat), radius);
          const seat = (
            <>
              <circle
                r={1.75 * font}
                strokeWidth={picks.includes(hat) ? 5 : 2}
                style={{
                  fill: isDown(server) ? SCENERY.stone : SCENERY.paper,
                  stroke: color(isDown(server) ? "gray" : hueOf(server)),
                }}
              />
              {picks.includes(hat) ? (
                <Food name="pizza" y={-0.3 * font} size={2 * font} />
              ) : (
                <At y={1.1 * font}>
                  <Hat hue={isDown(server) ? "gray" : hueOf(server)} size={2.3 * font} />
                </At>
              )}
              <Chip
                y={1.4 * font}
                text={`s${server}`}
                hue={isDown(server) ? "gray" : hueOf(server)}
                look="solid"
                size={Math.max(13, 0.8 * font)}
              />
              {isDown(server) && <Mark kind="cross" x={1.3 * font} y={-1.3 * font} size={font} />}
            </>
          );
          return (
            <At key={hat} x={x} y={y}>
              {result ? (
                seat
              ) : (
                <Pressable
                  label={`Hat ${hat + 1}: ${"ABCD"[server - 1]}`}
                  onPress={() => toggle(hat)}
                >
                  {seat}
                </Pressable>
              )}
            </At>
          );
        })}
        {result && !isSolved && (
          <At y={2.4 * font}>
            <Button label="Try again" onPress={() => setPicks([])} width={7 * font} height={38}>
              <Text text="Try again" size={font} hue="blue" />
            </Button>
          </At>
        )}
      </At>
      {[1, 2, 3, 4].map((server, i) => (
        <At key={server} x={chefs[0]} y={chefs[1] + 1.2 * chefs[2] * i}>
          <At opacity={isDown(server) ? 0.5 : 1}>
            <Portrait
              server={server}
              size={2.1 * font}
              mood={isDown(server) ? "asleep" : "happy"}
            />
          </At>
          <Chip
            x={1.4 * font}
            y={-0.9 * font}
            anchor="start"
            text={isDown(server) ? "down" : `s${server}`}
            hue={isDown(server) ? "bad" : hueOf(server)}
            look="solid"
            size={Math.max(13, 0.8 * font)}
          />
          {picks
            .filter((hat) => HATS[hat] === server)
            .map((hat, n) => (
              <At
                key={hat}
                x={(2 + 1.3 * n) * font}
                y={0.8 * font}
                opacity={isDown(server) ? 0.35 : 1}
              >
                <Food name="pizza" size={1.6 * font} />
              </At>
            ))}
        </At>
      ))}
      <At x={width - 2.4 * font} y={height - 2.6 * font}>
        <Person
          id="c1"
          size={3.8 * font}
          mood={result ? (isSolved ? "happy" : "sad") : "neutral"}
        />
        <Bubble
          x={-1.8 * font}
          y={0.7 * font}
          side="left"
          text={result ? (isSolved ? "Pizza night!" : "Cereal it is.") : "Keep it safe!"}
          size={font}
        />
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
    `An example. Clockwise from the pizza, the virtual nodes belong to ${HATS.map((server) => `s${server}`).join(", ")}.`,
  Picture,
} satisfies Drawing<null>;
