/** An example in which the learner divides the books among three leaves that have different speeds. */
import { useState } from "react";
import {
  At,
  Bubble,
  color,
  Emblem,
  ExampleTag,
  Person,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Room, shardHue } from "./parts/props.tsx";

/** The milliseconds that each leaf spends on a book. */
const LEAVES = [
  { name: "Fast leaf", emblem: "rocket", pace: 20 },
  { name: "Medium leaf", emblem: "bicycle", pace: 30 },
  { name: "Slow leaf", emblem: "turtle", pace: 60 },
];
const BOOKS = Array.from({ length: 24 }, (_, i) => i);
/** The longest wait that meets the goal, and the longest that fits at the usual scale, in milliseconds. */
const [GOAL, LENGTH] = [260, 500];

interface LeafRowProps {
  readonly leaf: number;
  readonly books: number;
  readonly scale: number;
  readonly isLast: boolean;
  readonly size: number;
}

/** Draws a block for the time that a leaf spends on each of its books. A block that misses the goal is red. */
function LeafRow({ leaf, books, scale, isLast, size }: LeafRowProps) {
  const { name, emblem, pace } = LEAVES[leaf]!;
  const hue = shardHue(leaf + 1);
  return (
    <>
      <Emblem name={emblem} x={-8.8 * size} size={2.4 * size} />
      <Text
        x={-8}
        anchor="end"
        text={`${name}\n${books} × ${pace} ms`}
        hue={hue}
        size={Math.min(size, 17)}
      />
      {BOOKS.slice(0, books).map((i) => (
        <rect
          key={i}
          x={i * pace * scale}
          y={-size}
          width={pace * scale - 1.5}
          height={2 * size}
          rx={3}
          style={{ fill: tint((i + 1) * pace > GOAL ? "bad" : hue, isLast ? 1 : 0.4) }}
        />
      ))}
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [dividers, setDividers] = useState([8, 16]);
  const size = width > 500 ? 19 : 13;
  const edges = [0, ...dividers.toSorted((a, b) => a - b), BOOKS.length];
  const counts = LEAVES.map((_, i) => edges[i + 1]! - edges[i]!);
  const times = LEAVES.map(({ pace }, i) => pace * counts[i]!);
  const wait = Math.max(...times);
  const isWon = wait <= GOAL;
  const [left, shelf, spine] = [11 * size, 0.88 * height, (width - 32) / BOOKS.length];
  const scale = (width - left - 12) / Math.max(LENGTH, wait);
  return (
    <>
      <Room width={width} height={height} />
      <ExampleTag x={width - 6} y={26} anchor="end" size={13} />
      <At x={3 * size} y={0.13 * height}>
        <Person id="c1" mood={isWon ? "happy" : "worried"} size={5 * size} />
        <Bubble
          x={2.2 * size}
          y={-size}
          side="right"
          text={`${wait} ms. ${isWon ? "Ooh, cats!" : "Any faster?"}`}
          hue={isWon ? "good" : "warning"}
          size={size}
        />
        {isWon && <Emblem name="grinning-cat" x={14.5 * size} y={-0.5 * size} size={3.4 * size} />}
      </At>
      {counts.map((books, leaf) => (
        <At key={leaf} x={left} y={(0.35 + 0.12 * leaf) * height}>
          <LeafRow {...{ leaf, books, scale, size }} isLast={times[leaf] === wait} />
        </At>
      ))}
      <At x={left + GOAL * scale} y={0.28 * height}>
        <path d={`M0 0 V${0.37 * height}`} strokeWidth={4} style={{ stroke: color("good") }} />
        <Text y={-size} text={`Goal: ${GOAL} ms`} hue="good" size={size} />
      </At>
      {BOOKS.map((i) => {
        const tall = (0.13 + 0.01 * ((i * 3) % 5)) * height;
        const hue = shardHue(edges.findIndex((edge) => edge > i));
        return (
          <rect
            key={i}
            x={17 + i * spine}
            y={shelf - tall}
            width={spine - 2}
            height={tall}
            rx={3}
            style={{ fill: color(hue) }}
          />
        );
      })}
      <rect x={8} y={shelf} width={width - 16} height={14} rx={4} style={{ fill: SCENERY.wood }} />
      {dividers.map((value, i) => (
        <Thumb
          key={i}
          dial={createDial(`Divider ${i + 1}`, BOOKS.slice(1), [
            value,
            (book) => setDividers((old) => old.with(i, book)),
          ])}
          at={(book) => [16 + book * spine, shelf + 7]}
          isBare
        />
      ))}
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
    `An example: three leaves take ${LEAVES.map(({ pace }) => pace).join(", ")} ms per book. Divide ${BOOKS.length} books so that all three finish within ${GOAL} ms.`,
  Picture,
} satisfies Drawing<null>;
