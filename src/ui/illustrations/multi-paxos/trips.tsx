/** The learner sends the leader's round trips, one truck each, to book every passenger before takeoff. */
import { useState } from "react";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  At,
  Bubble,
  Chip,
  ExampleTag,
  Machine,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import {
  adoptedWith,
  isOver,
  isWon,
  newsOf,
  PASSENGERS,
  send,
  START,
  TRIPS,
} from "./parts/boarding.ts";
import { commandHue } from "./parts/hues.ts";
import { CarryOn } from "./parts/Luggage.tsx";
import { ServerFace } from "./parts/ServerFace.tsx";
import { Plane } from "./parts/Terminal.tsx";
import { Chassis } from "./parts/Truck.tsx";

/** The number of trucks on each of the two roads. */
const PER_ROAD = TRIPS / 2;

/** The shirt color of the passenger who appears only here. */
const HUES: Readonly<Record<string, Hue>> = { Cy: "green" };

interface TripProps {
  readonly name: string | null;
  /** The passenger whose booking rides along, because a new leader is proposing it again. */
  readonly adopted: string | null;
  readonly isLost: boolean;
}

/** Draws a phase 2 trip with a passenger's booking, or an empty phase 1 trip. */
function Trip({ name, adopted, isLost }: TripProps) {
  const hue = name === null ? "orange" : (HUES[name] ?? commandHue(name));
  return (
    <At x={-7}>
      <Chassis hue={hue} heading={1} cab={14} />
      <Text y={-18} text={name === null ? "phase 1" : "phase 2"} size={13} fill={SURFACE} />
      {name === null ? (
        <Bubble y={-30} text="May I?" hue={hue} size={13} />
      ) : (
        <>
          {adopted ? (
            <Person id={adopted} mood="happy" x={-20} y={-45} size={34} />
          ) : (
            <At x={-20} y={-35}>
              <CarryOn hue={hue} />
            </At>
          )}
          <Person id={name} mood={isLost ? "sad" : "happy"} x={11} y={-45} size={34} />
        </>
      )}
    </At>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [boarding, setBoarding] = useState(START);
  const { trips, seated, leader, hasPromises, bumped } = boarding;
  const isWide = width > 500;
  const [size, sky, pitch, top] = isWide ? [18, 116, 98, 178] : [13, 76, 76, 118];
  const isLost = isOver(boarding) && !isWon(boarding);
  const desk = (top + 2 * pitch + height) / 2;
  const next = PASSENGERS[seated.length];
  const adopted = adoptedWith(boarding, next);
  const cargo = adopted ? `${adopted} + ${next}` : `book ${next}`;
  const face = isWide ? 74 : 40;
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Scenery width={width} height={sky} rx={12} fill={SCENERY.sky} />
      {PASSENGERS.map(
        (name, i) =>
          !seated.includes(name) && (
            <At key={name} x={8 + (i + 0.5) * (face + 6)} y={sky / 2 - 8}>
              <Person id={name} size={face} mood={isLost ? "sad" : "neutral"} />
              <Text y={face / 2 + 10} text={name} size={13} />
            </At>
          ),
      )}
      <At x={0.74 * width} y={0.58 * sky} scale={isWide ? 1.15 : 0.66}>
        <Plane
          isFlying={trips.length === TRIPS}
          aboard={seated.map((id, i) => ({ id, x: 46 - 33 * i }))}
        />
      </At>
      <ExampleTag x={width - 6} y={14} anchor="end" size={13} />
      <Text
        x={width / 2}
        y={(sky + top) / 2 + 2}
        text={newsOf(boarding)}
        size={size}
        hue={isLost ? "bad" : isWon(boarding) ? "good" : hasPromises ? "ink" : "purple"}
      />
      {[1, 2].map((row) => (
        <rect
          key={row}
          y={top + row * pitch - 22}
          width={width}
          height={20}
          style={{ fill: SCENERY.metal }}
        />
      ))}
      {Array.from({ length: TRIPS }, (_, i) => (
        <At
          key={i}
          x={(width * ((i % PER_ROAD) + 0.5)) / PER_ROAD}
          y={top + pitch * (Math.floor(i / PER_ROAD) + 1) - 8}
          scale={isWide ? 1.35 : 1}
        >
          {i < trips.length ? (
            <Trip
              name={trips[i] ?? null}
              adopted={adoptedWith(boarding, trips[i])}
              isLost={bumped !== null && trips[i] === bumped}
            />
          ) : (
            <Chip
              y={-30}
              text={i === TRIPS - 1 ? "last trip" : `trip ${i + 1}`}
              look="open"
              size={13}
            />
          )}
        </At>
      ))}
      <At x={isWide ? 70 : 34} y={desk + 3}>
        <Machine
          id={leader}
          width={isWide ? 84 : 52}
          height={isWide ? 54 : 46}
          isLeader={hasPromises}
        >
          <ServerFace state={hasPromises ? "leader" : "candidate"} scale={isWide ? 1 : 0.7} />
        </Machine>
      </At>
      {isOver(boarding) ? (
        <At x={0.58 * width} y={desk + 3}>
          <Button
            label="Start over"
            width={0.37 * width}
            height={46}
            onPress={() => setBoarding(START)}
          >
            <Text text="Start over" size={size} />
          </Button>
        </At>
      ) : (
        ([1, 2] as const).map((phase) => (
          <At key={phase} x={width * (0.4 * phase - 0.015)} y={desk + 3}>
            <Button
              label={`Run phase ${phase}`}
              width={0.37 * width}
              height={46}
              onPress={() => setBoarding(send(boarding, phase))}
            >
              <Text text={phase === 1 ? "Phase 1: ask" : `Phase 2: ${cargo}`} size={size} />
            </Button>
          </At>
        ))
      )}
      <Cheer when={isWon(boarding)} />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Four passengers need seats, and the plane leaves after six round trips. Each trip runs phase 1 or phase 2.",
  Picture,
} satisfies Drawing<null>;
