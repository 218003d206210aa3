/** An example that defines linearizability. The learner slides two reads along a write, and sees which answers are allowed. */
import { useState } from "react";
import {
  Arrow,
  At,
  Chip,
  ExampleTag,
  Mark,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Landmark } from "../raft-replication/parts/Skyline.tsx";
import { answersAt, HALF } from "./parts/allowed.ts";

/** The picture's height before scaling. */
const HEIGHT = 330;
/** The places for the middle of a read, with their names. */
const PLACES = new Map([
  [-3.25, "before"],
  [-1.25, "early"],
  [0, "midway"],
  [1.25, "late"],
  [3.25, "after"],
]);
const STOPS = [...PLACES.keys()];
const DURING = STOPS.slice(1, -1);
const ROWS = { write: 62, bob: 112, fan: 178, axis: 228 };

function Answer({ city, isAllowed }: { city: string; isAllowed: boolean }) {
  const hue = isAllowed ? "good" : "bad";
  return (
    <>
      <Panel x={-80} y={-28} width={160} height={56} hue={hue} />
      <Landmark city={city} x={-48} y={0} size={42} />
      <Text x={26} y={-11} text={city} size={20} />
      <Text x={26} y={13} text={isAllowed ? "allowed" : "not allowed"} hue={hue} />
      <Mark kind={isAllowed ? "check" : "cross"} x={74} y={-22} size={22} />
    </>
  );
}

function Picture({ width: fullWidth, height }: PictureProps<null>) {
  const [bob, setBob] = useState(3.25);
  /** The fan joins for the second round. */
  const [fan, setFan] = useState<number | null>(null);
  const scale = height / HEIGHT;
  const width = fullWidth / scale;
  const unit = (width - 72) / 8;
  const xOf = (at: number) => 62 + (at + 4) * unit;
  const nameOf = (at: number) => PLACES.get(at)!;
  const { rome, oslo, reason } = answersAt(bob, fan);
  const isSolved = DURING.includes(bob) && !rome;
  const read = (at: number, y: number, text: string, hue: Hue) => (
    <Chip x={xOf(at)} y={y} width={2 * HALF.read * unit} text={text} hue={hue} look="solid" />
  );
  return (
    <g transform={`scale(${scale})`}>
      <Scenery width={width} height={HEIGHT} rx={8} fill={SCENERY.paper} />
      <ExampleTag x={width - 6} y={24} anchor="end" size={13} />
      <Text
        x={62}
        y={24}
        anchor="start"
        text={
          fan === null
            ? "1. Drag Bob’s read so that\neither answer is allowed."
            : "2. Drag both reads to rule out\nRome for Bob during the write."
        }
        hue={isSolved ? "good" : "ink"}
        size={15}
      />
      <rect
        x={xOf(-HALF.write)}
        y={ROWS.write}
        width={2 * HALF.write * unit}
        height={ROWS.axis - ROWS.write}
        style={{ fill: tint("green", 0.22) }}
      />
      {["Rome", "Oslo"].map((city, i) => (
        <At key={city} x={xOf(6 * i - 3)} y={ROWS.write}>
          <Landmark city={city} x={-21} y={0} size={26} />
          <Text x={-5} anchor="start" text={city} />
        </At>
      ))}
      <Person id="c1" x={32} y={ROWS.write} size={48} mood="happy" />
      <Person id="c2" x={32} y={ROWS.bob + 4} size={48} mood="neutral" />
      <Chip
        x={xOf(0)}
        y={ROWS.write}
        width={2 * HALF.write * unit}
        text="c1 books Oslo"
        hue="green"
        look="solid"
      />
      {read(bob, ROWS.bob, "c2\nreads", "purple")}
      <Text x={32} y={ROWS.axis} text="time" hue="gray" />
      <Arrow from={[xOf(-4), ROWS.axis]} to={[xOf(4), ROWS.axis]} />
      <Text x={width / 2} y={249} text={reason} size={16} />
      <At x={width / 2 - 90} y={297}>
        <Answer city="Rome" isAllowed={rome} />
      </At>
      <At x={width / 2 + 90} y={297}>
        <Answer city="Oslo" isAllowed={oslo} />
      </At>
      <Thumb
        dial={createDial("When Bob reads", STOPS, [bob, setBob], nameOf)}
        at={(at) => [xOf(at), ROWS.bob + 32]}
      />
      {fan !== null ? (
        <>
          <Person look={6} x={32} y={ROWS.fan} size={48} mood="happy" />
          {read(fan, ROWS.fan, "reads\nOslo", "green")}
          <Thumb
            dial={createDial("When the fan reads", DURING, [fan, setFan], nameOf)}
            at={(at) => [xOf(at), ROWS.fan + 32]}
          />
        </>
      ) : (
        rome &&
        oslo && (
          <At x={xOf(0)} y={ROWS.fan + 14}>
            <Button label="Add a fan’s read" width={140} height={38} onPress={() => setFan(1.25)}>
              <Text text="Add a fan’s read" />
            </Button>
          </At>
        )
      )}
      <Cheer when={isSolved} />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example: a read before the write must return Rome, and a read after it must return Oslo. A read that overlaps it can return either, unless another read has already returned Oslo.",
  Picture,
} satisfies Drawing<null>;
