/** A game of finding one wrong row by hashing groups of rows. The wrong row always hides in the larger group. */
import { useState } from "react";
import {
  At,
  Chip,
  ExampleTag,
  Panel,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Button } from "../kit/Button.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { LOOKS } from "./parts/Customer.tsx";

const BUDGET = 4;

interface Search {
  /** The first suspect, the first one after the hashed group, and the row after the last suspect. */
  readonly from: number;
  readonly cut: number;
  readonly to: number;
  /** Whether each hash so far matched. */
  readonly matches: readonly boolean[];
}

const START: Search = { from: 0, cut: 3, to: LOOKS.length, matches: [] };

function compare({ from, cut, to, matches }: Search): Search {
  // Even splits alternate between the two sides, which leads to Fay.
  const isMatch = cut - from === to - cut ? matches.length % 2 === 1 : cut - from < to - cut;
  const first = isMatch ? cut : from;
  return { from: first, cut: first + 1, to: isMatch ? to : cut, matches: [...matches, isMatch] };
}

function reportOn({ from, to, matches }: Search): { text: string; hue: Hue } {
  if (to - from === 1)
    return { text: "It’s Fay! Halving the suspects\nalways works: 16, 8, 4, 2, 1.", hue: "good" };
  if (matches.length === BUDGET)
    return {
      text: `Out of hashes, with ${to - from} suspects left.\nWhich split needs no luck?`,
      hue: "bad",
    };
  const news =
    matches.length === 0
      ? "Exactly one row differs at B."
      : matches.at(-1)
        ? "Same hash, so that group is fine."
        : "Different hash, so it’s in that group.";
  return { text: `${news}\n${to - from} suspects`, hue: "gray" };
}

function Picture({ width, height }: PictureProps<null>) {
  const [search, setSearch] = useState(START);
  const { from, cut, to, matches } = search;
  const isOver = matches.length === BUDGET;
  const [font, pitch] = [width > 500 ? 20 : 14, (width - 32) / LOOKS.length];
  const xOf = (row: number) => 16 + row * pitch;
  const action = isOver
    ? "Play again"
    : `Compare a hash of ${cut - from} row${cut - from > 1 ? "s" : ""}`;
  const stops = Array.from({ length: to - from - 1 }, (_, i) => from + 1 + i);
  return (
    <>
      <rect width={width} height={height} rx={14} style={{ fill: SCENERY.wall }} />
      <ExampleTag x={width / 2} y={18} size={13} />
      <Chip x={width / 2} y={0.18 * height} size={font} {...reportOn(search)} />
      {!isOver && (
        <Panel
          x={xOf(from)}
          y={0.3 * height}
          width={(cut - from) * pitch}
          height={0.33 * height}
          hue="blue"
        />
      )}
      {LOOKS.map((look, i) => {
        const isSuspect = i >= from && i < to;
        return (
          <At
            key={i}
            x={xOf(i + 0.5)}
            y={height * (0.39 + 0.14 * (i % 2))}
            opacity={isSuspect ? 1 : 0.2}
            scale={isSuspect && to - from === 1 ? 1.8 : 1}
          >
            <Person
              look={look}
              size={1.4 * pitch}
              mood={isSuspect && to - from > 1 ? "neutral" : "happy"}
            />
          </At>
        );
      })}
      {!isOver && stops.length > 1 && (
        <Thumb
          at={(row) => [xOf(row), 0.63 * height]}
          dial={createDial(
            "Rows to hash",
            stops,
            [cut, (row) => setSearch((now) => ({ ...now, cut: row }))],
            (row) => `${row - from}`,
          )}
        />
      )}
      <At x={width / 2} y={0.78 * height}>
        <Button
          label={action}
          width={260}
          height={44}
          onPress={() => setSearch(isOver ? START : compare(search))}
        >
          <Text text={action} size={17} />
        </Button>
      </At>
      {Array.from({ length: BUDGET }, (_, i) => (
        <Chip
          key={i}
          x={width * (0.185 + 0.21 * i)}
          y={0.93 * height}
          width={0.19 * width}
          size={font}
          {...(i < matches.length
            ? ({ text: matches[i] ? "same" : "differs", hue: matches[i] ? "good" : "bad" } as const)
            : ({ text: `hash ${i + 1}`, look: "open" } as const))}
        />
      ))}
      <Cheer when={to - from === 1} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example with 16 rows, one of which differs. Hashing half of the suspects each time finds it in four tries.",
  Picture,
} satisfies Drawing<null>;
