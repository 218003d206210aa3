/** An example that defines linearizability. The learner slides a read past a write, and sees which answers are allowed. */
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
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Landmark } from "../raft-replication/parts/Skyline.tsx";

/** The picture's height before scaling. */
const HEIGHT = 330;
/** The places for the middle of the read, and half of each request's length. The write's middle is at 0. */
const STOPS = [-3, -2, -1, 0, 1, 2, 3];
const HALF = { write: 1.5, read: 1 };
const REACH = HALF.write + HALF.read;

function relationOf(place: number): string {
  if (Math.abs(place) < REACH) return "The read overlaps the write";
  return place < 0
    ? "The read ends before the write starts"
    : "The read starts after the write ends";
}

function Answer({ city, isAllowed }: { city: string; isAllowed: boolean }) {
  const hue = isAllowed ? "good" : "bad";
  return (
    <>
      <Panel x={-80} y={-36} width={160} height={72} hue={hue} />
      <Landmark city={city} x={-48} y={0} size={46} />
      <Text x={26} y={-12} text={city} size={22} />
      <Text x={26} y={15} text={isAllowed ? "allowed" : "not allowed"} hue={hue} />
      <Mark kind={isAllowed ? "check" : "cross"} x={74} y={-32} size={24} />
    </>
  );
}

function Picture({ width: fullWidth, height }: PictureProps<null>) {
  const [place, setPlace] = useState(3);
  const scale = height / HEIGHT;
  const width = fullWidth / scale;
  const unit = (width - 72) / 8;
  const xOf = (at: number) => 62 + (at + 4) * unit;
  const dial = createDial("When Bob reads", STOPS, [place, setPlace], (at) =>
    Math.abs(at) < REACH ? "during" : at < 0 ? "before" : "after",
  );
  return (
    <g transform={`scale(${scale})`}>
      <Scenery width={width} height={HEIGHT} rx={8} fill={SCENERY.wall} />
      <ExampleTag x={8} y={17} anchor="start" />
      <rect
        x={xOf(-HALF.write)}
        y={66}
        width={2 * HALF.write * unit}
        height={118}
        style={{ fill: tint("green", 0.22) }}
      />
      <Person id="c1" x={32} y={64} size={52} mood="happy" />
      <Person id="c2" x={32} y={130} size={52} mood="neutral" />
      <Chip
        x={xOf(0)}
        y={66}
        width={2 * HALF.write * unit}
        text={"c1 books\nOslo"}
        hue="green"
        look="solid"
      />
      <Chip
        x={xOf(place)}
        y={126}
        width={2 * HALF.read * unit}
        text={"c2\nreads"}
        hue="purple"
        look="solid"
      />
      <Text x={32} y={184} text="time" hue="gray" />
      <Arrow from={[xOf(-4), 184]} to={[xOf(4), 184]} />
      <Text x={width / 2} y={214} text={relationOf(place)} size={17} />
      <At x={width / 2 - 90} y={280}>
        <Answer city="Rome" isAllowed={place < REACH} />
      </At>
      <At x={width / 2 + 90} y={280}>
        <Answer city="Oslo" isAllowed={place > -REACH} />
      </At>
      <Thumb dial={dial} at={(at) => [xOf(at), 160]} />
      <Cheer when={Math.abs(place) < REACH} />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example: a read before the write must return Rome, and a read after it must return Oslo. A read that overlaps it can return either.",
  Picture,
} satisfies Drawing<null>;
