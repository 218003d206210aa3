/** The learner sizes a chain that must be quick on a normal day and survive a storm. */
import { useState } from "react";
import {
  Arrow,
  At,
  Chip,
  Emblem,
  ExampleTag,
  Panel,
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
import { Plane } from "./parts/Hall.tsx";
import { SmallBoard } from "./parts/SmallBoard.tsx";

const LENGTHS = [1, 2, 3, 4, 5, 6];
const CRASHES = 3;
const MAX_DELAYS = 5;

interface RowProps {
  readonly length: number;
  readonly crashes: number;
  readonly pitch: number;
}

/** Draws the chain to the right of the origin. The first `crashes` servers are down. */
function Row({ length, crashes, pitch }: RowProps) {
  const half = 0.33 * pitch;
  return LENGTHS.slice(0, length).map((n) => (
    <At key={n} x={n * pitch}>
      {crashes === 0 && (
        <>
          <Arrow from={[-pitch, 0]} to={[0, 0]} gap={half} hue="purple" />
          <Text x={-pitch / 2} y={-half - 6} text={`${n}`} hue="purple" size={15} />
        </>
      )}
      <At scale={Math.max(1, half / 18)}>
        <SmallBoard
          name={"ABCDEF".charAt(n - 1)}
          hue={n === 1 ? "orange" : n === length ? "purple" : "blue"}
          isDown={n <= crashes}
        />
      </At>
      {n <= crashes && <Emblem name="high-voltage" x={half} y={-0.8 * half} size={1.1 * half} />}
    </At>
  ));
}

function Picture({ width, height }: PictureProps<object>) {
  const [length, setLength] = useState(2);
  const [pitch, size] = [width / 7.6, width > 500 ? 20 : 14];
  const [left, top] = [0.6 * pitch, 0.23 * height];
  const [isQuick, isSafe] = [length + 1 <= MAX_DELAYS, length > CRASHES];
  const dial = createDial("Replicas", LENGTHS, [length, setLength], (n) => `n = ${n}`);
  return (
    <>
      <Scenery width={width} height={0.54 * height} rx={12} fill={SCENERY.wall} />
      <Scenery
        y={0.55 * height}
        width={width}
        height={0.45 * height}
        rx={12}
        fill={SCENERY.night}
      />
      <Text
        x={14}
        y={22}
        anchor="start"
        text={`Goal 1: at most ${MAX_DELAYS} delays`}
        size={size}
      />
      <ExampleTag x={width - 8} y={20} anchor="end" size={13} />
      <At x={left} y={top}>
        <Person id="c1" size={0.8 * pitch} mood={isQuick ? "happy" : "asleep"} />
        {LENGTHS.slice(length).map((n) => (
          <At key={n} x={n * pitch} opacity={0.4}>
            <Panel
              x={-0.3 * pitch}
              y={-0.35 * pitch}
              width={0.6 * pitch}
              height={0.7 * pitch}
              isDashed
            />
          </At>
        ))}
        <Row length={length} crashes={0} pitch={pitch} />
        <Arrow
          from={[length * pitch, 0.42 * pitch]}
          to={[0, 0.46 * pitch]}
          bend={24}
          hue="purple"
          label={`${length + 1}`}
        />
      </At>
      <Text
        x={14}
        y={0.61 * height}
        anchor="start"
        text={`Goal 2: survive ${CRASHES} crashes`}
        size={size}
      />
      <At x={left} y={0.76 * height}>
        <Person id="c2" size={0.8 * pitch} mood={isSafe ? "happy" : "sad"} />
        <Row length={length} crashes={CRASHES} pitch={pitch} />
        {isSafe && isQuick && (
          <At x={5.7 * pitch} y={-20} scale={pitch / 65} rotate={-14}>
            <Plane />
          </At>
        )}
      </At>
      <g aria-live="polite">
        <Chip
          x={width / 2}
          y={0.485 * height}
          text={`${length} + 1 = ${length + 1} delays: ${isQuick ? "fast enough" : "too slow"}`}
          hue={isQuick ? "good" : "bad"}
          look="solid"
          size={size}
        />
        <Chip
          x={width / 2}
          y={0.93 * height}
          text={
            isSafe
              ? `Gate 43 survives${isQuick ? ". Cleared for takeoff!" : ""}`
              : "No copy is left"
          }
          hue={isSafe ? "good" : "bad"}
          look="solid"
          size={size}
        />
      </g>
      <Cheer when={isQuick && isSafe} />
      <Thumb dial={dial} at={(n) => [left + (n + 0.33) * pitch + 14, top]} isBare />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    `The chain must finish a write in ${MAX_DELAYS} delays and survive ${CRASHES} crashes. Each replica adds one delay and one copy.`,
  Picture,
} satisfies Drawing<object>;
