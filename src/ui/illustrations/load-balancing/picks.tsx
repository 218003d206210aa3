/** A rush of 25 customers is routed with stale counts. The learner decides how many servers are compared for each. */
import {
  At,
  Bubble,
  Chip,
  EDGE,
  ExampleTag,
  Explained,
  FAINT,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Pressable } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { useNamedDial } from "../kit/use-dial.ts";
import { Server, Usher } from "./parts/Checkout.tsx";
import { arrivalsOf } from "./parts/rush.ts";

const COUNTS = [4, 0, 8, 2, 6];
const [RUSH, LIMIT] = [25, 10];
const SETTINGS = [
  { name: "1", picks: 1, says: "One pick is just random.\nEven s3’s long line grows." },
  { name: "2", picks: 2, says: "Two picks favor short lines,\nbut s2 isn’t always a pick!" },
  { name: "3", picks: 3, says: "Three picks find s2 too\noften. That’s still a herd." },
  { name: "all", picks: Infinity, says: "s2 has the lowest sign,\nso everyone goes to s2!" },
];

function Picture({ width, height }: PictureProps<null>) {
  const names = SETTINGS.map(({ name }) => name);
  const dial = useNamedDial("Servers compared", names, 3);
  const { picks, says } = SETTINGS[dial.value]!;
  const arrivals = arrivalsOf(COUNTS, picks, RUSH);
  const lines = COUNTS.map((count, i) => count + arrivals[i]!);
  const isWon = Math.max(...lines) <= LIMIT;
  const [text, top] = width > 500 ? [18, 76] : [13, 58];
  const row = (height - top - 56) / lines.length;
  const size = 0.84 * row;
  const front = width - 2.4 * size;
  const yOf = (i: number) => top + row * (i + 0.5);
  const xOf = (i: number, place: number) =>
    front - (place * (front - 2.4 * size - 14)) / Math.max(13, lines[i]!);
  const stopX = (stop: number) => width * (0.44 + 0.16 * stop);
  // The rush is one list, so that its customers walk from line to line when the setting changes.
  const rush = arrivals.flatMap((count, i) =>
    Array.from({ length: count }, (_, n) => ({ i, place: COUNTS[i]! + n })),
  );
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <ExampleTag x={width - 8} y={top / 2} anchor="end" size={13} />
      <At x={0.6 * top} y={0.55 * top}>
        <Usher size={0.8 * top} isBlindfolded={picks === 1} mood={isWon ? "happy" : "worried"} />
        <Bubble
          x={0.34 * top}
          y={-3}
          side="right"
          text={says}
          hue={isWon ? "good" : "bad"}
          size={text}
        />
      </At>
      {lines.map((length, i) => (
        <At key={i} y={yOf(i)}>
          <rect
            x={8}
            y={2 - row / 2}
            width={width - 16}
            height={row - 4}
            rx={8}
            style={{
              fill: length > LIMIT ? tint("bad") : isWon ? tint("good") : SCENERY.paper,
              stroke: FAINT,
            }}
          />
          <At x={14 + 0.4 * size}>
            <Explained as="Stale count: the line before the rush">
              <circle r={0.4 * size} strokeWidth={2} style={{ fill: SURFACE, stroke: EDGE }} />
              <Text text={String(COUNTS[i])} size={text} />
            </Explained>
          </At>
          <Chip
            x={xOf(i, length - 1) - 0.45 * size}
            anchor="end"
            text={String(length)}
            hue={length > LIMIT ? "bad" : "gray"}
            size={text}
          />
          {Array.from({ length: COUNTS[i]! }, (_, place) => (
            <At key={place} x={xOf(i, place)}>
              <Explained as="Gray shirt: already in line">
                <Person look={place + 3 * i} shirt="gray" size={size} mood="neutral" />
              </Explained>
            </At>
          ))}
          <At x={width - 1.15 * row}>
            <Server id={`s${i + 1}`} size={size} isHidden={false} isSwamped={length > LIMIT} />
            <Text x={0.65 * row} text={`s${i + 1}`} size={text} />
          </At>
        </At>
      ))}
      {rush.map(({ i, place }, customer) => (
        <At key={customer} x={xOf(i, place)} y={yOf(i)}>
          <Explained as="Orange shirt: part of the rush">
            <Person
              look={customer}
              shirt="orange"
              size={size}
              mood={place < LIMIT ? "happy" : "sad"}
            />
          </Explained>
        </At>
      ))}
      <Text x={stopX(0) - 24} y={height - 39} anchor="end" text={dial.label} size={text} />
      {names.map((name, stop) => (
        <Pressable key={name} label={`Compare ${name}`} onPress={() => void dial.set(stop)}>
          <rect x={stopX(stop) - 22} y={height - 27} width={44} height={27} fillOpacity={0} />
          <Text
            x={stopX(stop)}
            y={height - 14}
            text={name}
            size={text}
            hue={stop === dial.value ? "blue" : "gray"}
          />
        </Pressable>
      ))}
      <Thumb dial={dial} at={(stop) => [stopX(stop), height - 39]} />
      <Cheer when={isWon} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "In this example, the longest line is 13 with one pick, 9 with two, 12 with three, and 25 when all servers are compared.",
  Picture,
} satisfies Drawing<null>;
