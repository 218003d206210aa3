/** The learner grows the group, and Bob has to carry a timestamp with one entry for each member. */
import {
  At,
  Bubble,
  color,
  ExampleTag,
  Head,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { useNamedDial } from "../kit/use-dial.ts";
import { Balloon, hueFor } from "./parts/Messages.tsx";

const SIZES = [3, 10, 30, 100, 300, 1000];
const FRIENDS = ["ann", "bob", "cat"];
const HUES = FRIENDS.map(hueFor);
/** A group up to this size has room for each member's face. */
const MAX_FACES = 30;
/** A row with faces is this many cells high. */
const FACE_ROW = 1.7;

const format = (count: number): string => count.toLocaleString("en-US");

/** Draws one cell for each entry, in rows that grow downward from the origin. */
function Entries({ count, columns, cell }: Readonly<Record<"count" | "columns" | "cell", number>>) {
  const squareOf = (i: number) =>
    `M${((i % columns) - columns / 2 + 0.07) * cell} ${Math.floor(i / columns) * cell} h${0.86 * cell} v${0.86 * cell} h${-0.86 * cell} Z`;
  const cells = Array.from({ length: count }, (_, i) => i);
  return HUES.map((hue, k) => (
    <path
      key={hue}
      d={cells
        .filter((i) => i % HUES.length === k)
        .map(squareOf)
        .join(" ")}
      style={{ fill: tint(hue, 0.6) }}
    />
  ));
}

/** Draws each member's face above their entry. Only Ann and Bob have written so far. */
function Members({ count, columns, cell }: Parameters<typeof Entries>[0]) {
  return Array.from({ length: count }, (_, i) => (
    <At
      key={i}
      x={((i % columns) - (columns - 1) / 2) * cell}
      y={Math.floor(i / columns) * FACE_ROW * cell}
    >
      <Head id={FRIENDS[i] ?? ""} look={i} mood="neutral" y={0.45 * cell} size={0.7 * cell} />
      <rect
        x={-0.43 * cell}
        y={0.92 * cell}
        width={0.86 * cell}
        height={0.7 * cell}
        rx={4}
        style={{ fill: tint(HUES[i % HUES.length]!, 0.45) }}
      />
      <Text y={1.27 * cell} text={i < 2 ? "1" : "0"} size={Math.max(13, 0.5 * cell)} />
    </At>
  ));
}

function Picture({ width, height }: PictureProps<null>) {
  const dial = useNamedDial("Members", SIZES.map(format), 0);
  const step = dial.value;
  const count = SIZES[step]!;
  const [font, scale] = width > 500 ? [21, 1] : [13, 0.55];
  const columns = [3, 5, 10, 14, 23, 40][step]!;
  const cell = scale * [72, 50, 36, 26, 17, 10][step]!;
  const hasFaces = count <= MAX_FACES;
  const balloon = {
    width: columns * cell + 24 * scale,
    height: Math.ceil(count / columns) * cell * (hasFaces ? FACE_ROW : 1) + 2.2 * font + 12,
  };
  const floor = 0.8 * height;
  const xOf = (stop: number) => width * (0.31 + 0.12 * stop);
  const track = 0.87 * height;
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.sky }} />
      <Scenery y={floor} width={width} height={height - floor} fill={SCENERY.sand} />
      <ExampleTag x={8} y={18} anchor="start" size={13} />
      <At x={0.15 * width} y={floor}>
        <Person
          id="bob"
          y={-80 * scale}
          size={160 * scale}
          shirt={hueFor("bob")}
          mood={count < 30 ? "happy" : count < 300 ? "worried" : "sad"}
        />
        <Bubble
          y={-166 * scale}
          text={
            count < 30
              ? "Nice and\nlight."
              : count < 300
                ? "This is\ngetting heavy."
                : "I only wrote\ntwo words!"
          }
          size={font}
        />
      </At>
      <At x={0.65 * width} y={floor - 8 - balloon.height / 2}>
        <Balloon {...balloon} hue={hueFor("bob")} side={-1} />
        <Text y={1.1 * font - balloon.height / 2} text="Buy now!" size={font} />
        <At y={2.2 * font - balloon.height / 2}>
          {hasFaces ? (
            <Members count={count} columns={columns} cell={cell} />
          ) : (
            <Entries count={count} columns={columns} cell={cell} />
          )}
        </At>
        <Text
          y={-balloon.height / 2 - 0.8 * font}
          text={`2 words and ${format(count)} numbers`}
          size={font}
        />
      </At>
      <Text x={0.14 * width} y={0.9 * height} text="Members" size={font} />
      <path
        d={`M${xOf(0)} ${track} H${xOf(SIZES.length - 1)}`}
        strokeWidth={10}
        style={{ stroke: tint("blue", 0.35) }}
      />
      <path
        d={`M${xOf(0)} ${track} H${xOf(step)}`}
        strokeWidth={10}
        style={{ stroke: color("blue") }}
      />
      {SIZES.map((size, stop) => (
        <Text
          key={size}
          x={xOf(stop)}
          y={0.96 * height}
          text={format(size)}
          size={Math.min(17, font)}
        />
      ))}
      <Thumb dial={dial} at={(stop) => [xOf(stop), track]} isBare />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "In this example, you grow the group from 3 members to 1,000. The timestamp on “Buy now!” grows from 3 numbers to 1,000.",
  Picture,
} satisfies Drawing<null>;
