/** The learner sets the difficulty between forks and long waits, and sets it again after more miners join. */
import { useState } from "react";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  Envelope,
  ExampleTag,
  Explained,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { DELAY, DIFFICULTIES, paceOf, WINS } from "./parts/pace.ts";
import { Cube } from "./parts/Props.tsx";

const HUES = ["blue", "orange", "purple", "lime", "cyan", "indigo"] as const;
/** The hash power after the gold rush, as a multiple of the original. */
const RUSH = 4;

type Area = Record<"width" | "height", number>;

/** Draws the blocks in the order of their discovery, with the stale ones underneath. */
function Blocks({ finds, interval, width, height }: Area & ReturnType<typeof paceOf>) {
  const size = width > 500 ? 48 : 24;
  const xOf = (at: number) => size + (at * (width - 2.7 * size)) / WINS.at(-1)!;
  const [top, bottom] = [0.29 * height, 0.46 * height];
  return (
    <>
      {finds
        .filter(({ isStale }) => !isStale)
        .map(({ at }) => {
          const arrival = xOf(at + DELAY / interval);
          const y = top - 0.95 * size - (width > 500 ? 0 : 6);
          return (
            <g key={at}>
              <path
                d={`M${xOf(at)} ${top} V${y} H${Math.min(width - 4, arrival)}`}
                strokeWidth={3}
                style={{ fill: "none", stroke: color("blue") }}
              />
              {arrival < width - 14 && (
                <At x={arrival - 0.2 * size} y={y} scale={width > 500 ? 1 : 0.7}>
                  <Explained as="Envelope: the moment that a block reaches the other miners">
                    <Envelope hue="blue" />
                  </Explained>
                </At>
              )}
            </g>
          );
        })}
      {finds.map(({ at, parentAt, isStale }) => (
        <path
          key={at}
          d={`M${xOf(parentAt)} ${top} L${xOf(at)} ${isStale ? bottom : top}`}
          strokeWidth={3}
          strokeDasharray={isStale ? "5 6" : undefined}
          style={{ fill: "none", stroke: EDGE }}
        />
      ))}
      <At x={xOf(0)} y={top}>
        <Cube size={size} hue="gray" text="0" />
      </At>
      {finds.map((find, i) => (
        <At key={find.at} x={xOf(find.at)} y={find.isStale ? bottom : top}>
          <Cube
            size={size}
            hue={HUES[i]!}
            text={String(find.height)}
            state={find.isStale ? "gone" : undefined}
          />
        </At>
      ))}
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [difficulty, setDifficulty] = useState(1);
  const [power, setPower] = useState(1);
  const pace = paceOf(difficulty, power);
  const { interval, wasted, isSlow, isBalanced } = pace;
  const isWide = width > 500;
  const [size, body] = isWide ? [19, 100] : [13, 56];
  const street = 0.69 * height;
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Scenery y={0.54 * height} width={width} height={0.46 * height} rx={12} fill={SCENERY.sand} />
      <Text
        x={14}
        y={0.085 * height}
        anchor="start"
        size={size}
        text={`On average, a block is found every ${interval} s.\nIt takes ${DELAY} s to reach the other miners.`}
      />
      <ExampleTag x={width - 8} y={0.085 * height} anchor="end" size={13} />
      <Blocks {...pace} width={width} height={height} />
      <Person
        id="Adam"
        x={10 + body / 2}
        y={street}
        size={body}
        mood={wasted > 0 ? "sad" : "happy"}
      />
      {Array.from({ length: power }, (_, i) => (
        <Emblem
          key={i}
          name="pick"
          x={body * (1.35 + 0.34 * i)}
          y={street + 0.3 * body + 12}
          size={0.36 * body}
        />
      ))}
      <Bubble
        x={10 + body}
        y={street - 12}
        side="right"
        size={size}
        hue={wasted > 0 ? "bad" : "good"}
        text={
          wasted > 0
            ? `Forks cost us\n${wasted} of ${WINS.length} coins!`
            : `No forks in\nthese ${WINS.length} blocks!`
        }
      />
      <Person
        id="Alice"
        x={width - 10 - body / 2}
        y={street}
        size={body}
        mood={isSlow ? "sad" : "happy"}
      />
      <Bubble
        x={width - 10 - body}
        y={street - 12}
        side="left"
        size={size}
        hue={isSlow ? "bad" : "good"}
        text={isSlow ? `${interval} s to pay?\nI’ll walk.` : "Paying is\nquick!"}
      />
      {["Miner", "Customer"].map((text, i) => (
        <Text
          key={text}
          x={i === 0 ? 10 + body / 2 : width - 10 - body / 2}
          y={street + body / 2 + 13}
          text={text}
          size={isWide ? 15 : 13}
          weight={500}
        />
      ))}
      <Text x={14} y={0.91 * height} anchor="start" size={size} text={`Difficulty ${difficulty}`} />
      <Thumb
        dial={createDial("Difficulty", DIFFICULTIES, [difficulty, setDifficulty], (k) => `${k}×`)}
        at={(k) => [width * (0.31 + 0.07 * DIFFICULTIES.indexOf(k)), 0.91 * height]}
      />
      {isBalanced && (
        <At x={width / 2} y={0.455 * height}>
          {power === 1 ? (
            <Button
              label="Start a gold rush"
              width={22 * size}
              height={44}
              onPress={() => setPower(RUSH)}
            >
              <Text text={`Start a gold rush: ${RUSH}× the hash power`} size={size} />
            </Button>
          ) : (
            <Chip
              text={`${RUSH}× the hash power needs ${RUSH}× the difficulty.`}
              hue="good"
              look="solid"
              size={size}
            />
          )}
        </At>
      )}
      <Cheer when={isBalanced && power === RUSH} />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "A low difficulty causes forks, and a high one keeps customers waiting. More hash power needs a higher difficulty.",
  Picture,
} satisfies Drawing<null>;
