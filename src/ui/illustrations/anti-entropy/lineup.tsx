/** A game of finding one wrong row by hashing groups of rows. The wrong row always hides in the larger group. */
import { useState } from "react";
import {
  At,
  Chip,
  color,
  ExampleTag,
  Panel,
  Person,
  SCENERY,
  Scenery,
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
  /** A's hash and B's, for each group so far. */
  readonly pairs: readonly (readonly [string, string])[];
}

const START: Search = { from: 0, cut: 3, to: LOOKS.length, pairs: [] };

/** Makes up a three-digit hash for a group of rows, which depends on whether one of them is wrong. */
const hashOf = (from: number, to: number, isWrong: boolean): string =>
  (0x100 + ((from * 911 + to * 2473 + (isWrong ? 1709 : 0)) % 0xf00)).toString(16);

function compare({ from, cut, to, pairs }: Search): Search {
  // Even splits alternate between the two sides, which leads to Fay.
  const isMatch = cut - from === to - cut ? pairs.length % 2 === 1 : cut - from < to - cut;
  const first = isMatch ? cut : from;
  const pair = [hashOf(from, cut, false), hashOf(from, cut, !isMatch)] as const;
  return { from: first, cut: first + 1, to: isMatch ? to : cut, pairs: [...pairs, pair] };
}

function reportOn({ from, to, pairs }: Search): { text: string; hue: Hue } {
  if (to - from === 1)
    return { text: "It’s Fay! Halving the suspects\nalways works: 16, 8, 4, 2, 1.", hue: "good" };
  if (pairs.length === BUDGET)
    return {
      text: `Out of hashes, with ${to - from} suspects left.\nWhich split needs no luck?`,
      hue: "bad",
    };
  const last = pairs.at(-1);
  if (last === undefined)
    return {
      text: `A and B disagree on one of these ${to - from} rows.\nDrag the dot to pick a group to check.`,
      hue: "gray",
    };
  const news =
    last[0] === last[1]
      ? "Same hash, so that group is fine."
      : "Different hash, so it’s in that group.";
  return { text: `${news}\n${to - from} suspects`, hue: "gray" };
}

function Picture({ width, height }: PictureProps<null>) {
  const [search, setSearch] = useState(START);
  const { from, cut, to, pairs } = search;
  const isOver = pairs.length === BUDGET;
  const [font, pitch] = [width > 500 ? 20 : 14, (width - 48) / LOOKS.length];
  const xOf = (row: number) => 24 + row * pitch;
  const action = isOver
    ? "Start a new case"
    : `Compare a hash of ${cut - from} row${cut - from > 1 ? "s" : ""}`;
  const stops = Array.from({ length: to - from - 1 }, (_, i) => from + 1 + i);
  return (
    <>
      <Scenery width={width} height={height} rx={14} fill={SCENERY.wall} />
      <ExampleTag x={width / 2} y={18} size={13} />
      <Chip x={width / 2} y={0.18 * height} size={font} {...reportOn(search)} />
      {!isOver && (
        <path
          d={`M${xOf(from)} ${0.63 * height} H${xOf(cut)}`}
          strokeWidth={6}
          style={{ stroke: color("blue") }}
        />
      )}
      {!isOver && (
        <Panel
          x={xOf(from)}
          y={0.275 * height}
          width={(cut - from) * pitch}
          height={0.325 * height}
          hue="blue"
        />
      )}
      {LOOKS.map((look, i) => {
        const isSuspect = i >= from && i < to;
        return (
          <At
            key={i}
            x={xOf(i + 0.5)}
            y={height * (0.365 + 0.15 * (i % 2))}
            opacity={isSuspect ? 1 : to - from === 1 && Math.abs(i - from) === 1 ? 0 : 0.2}
            scale={isSuspect && to - from === 1 ? 1.8 : 1}
          >
            <Person
              look={look}
              size={1.08 * pitch}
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
      <At x={width / 2} y={0.765 * height}>
        <Button
          label={action}
          width={260}
          height={44}
          onPress={() => setSearch(isOver ? START : compare(search))}
        >
          <Text text={action} size={17} />
        </Button>
      </At>
      {Array.from({ length: BUDGET }, (_, i) => pairs[i]).map((pair, i) => (
        <Chip
          key={i}
          x={width * (0.185 + 0.21 * i)}
          y={0.915 * height}
          width={0.19 * width}
          size={0.93 * font}
          {...(pair
            ? ({
                text: `n1: ${pair[0]}\nn2: ${pair[1]}`,
                hue: pair[0] === pair[1] ? "good" : "bad",
              } as const)
            : ({ text: `Try ${i + 1}\nA = B?`, look: "open" } as const))}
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
