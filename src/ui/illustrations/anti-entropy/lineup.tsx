/** A game of finding one wrong row by hashing groups of rows. The wrong row always hides in the larger group. */
import { useState } from "react";
import type { Roster } from "../../../protocols/anti-entropy/trees.ts";
import {
  At,
  Chip,
  color,
  ExampleTag,
  Head,
  Panel,
  SCENERY,
  Scenery,
  Text,
  tint,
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

/** One comparison: the rows from `from` up to `to`, and A's and B's hashes of them. */
interface Try {
  readonly from: number;
  readonly to: number;
  readonly hashes: readonly [string, string];
}

interface Search {
  /** The first suspect, the first one after the hashed group, and the row after the last suspect. */
  readonly from: number;
  readonly cut: number;
  readonly to: number;
  readonly tries: readonly Try[];
}

const START: Search = { from: 0, cut: 3, to: LOOKS.length, tries: [] };

/** Makes up a three-digit hash for a group of rows, which depends on whether one of them is wrong. */
const hashOf = (from: number, to: number, isWrong: boolean): string =>
  (0x100 + ((from * 911 + to * 2473 + (isWrong ? 1709 : 0)) % 0xf00)).toString(16);

function compare({ from, cut, to, tries }: Search): Search {
  // Even splits alternate between the two sides, which leads to Fay.
  const isMatch = cut - from === to - cut ? tries.length % 2 === 1 : cut - from < to - cut;
  const first = isMatch ? cut : from;
  const hashes = [hashOf(from, cut, false), hashOf(from, cut, !isMatch)] as const;
  return {
    from: first,
    cut: first + 1,
    to: isMatch ? to : cut,
    tries: [...tries, { from, to: cut, hashes }],
  };
}

function reportOn({ from, to, tries }: Search): { text: string; hue: Hue } {
  if (to - from === 1)
    return { text: "It’s Fay! Halving the suspects\nalways works: 16, 8, 4, 2, 1.", hue: "good" };
  if (tries.length === BUDGET)
    return {
      text: `Out of tries, with ${to - from} suspects left.\nWhich split needs no luck?`,
      hue: "bad",
    };
  const last = tries.at(-1)?.hashes;
  if (last === undefined)
    return {
      text: `A and B disagree on one of these ${to - from} rows.\nDrag the dot to pick a group to check.`,
      hue: "gray",
    };
  const news =
    last[0] === last[1]
      ? "Same hash, so that group is fine."
      : "Different hash, so it’s in that group.";
  return { text: `${news}\n${to - from} suspects are left.`, hue: "gray" };
}

interface BarProps {
  readonly attempt: Try;
  readonly xOf: (row: number) => number;
  readonly height: number;
  readonly isWide: boolean;
}

/** Draws a comparison as a bar under the rows that it covered. Its label goes beside it if the bar is short. */
function Bar({ attempt: { from, to, hashes }, xOf, height, isWide }: BarProps) {
  const [left, right] = [xOf(from), xOf(to)];
  const [word, hue] =
    hashes[0] === hashes[1] ? (["Same", "good"] as const) : (["Different", "bad"] as const);
  const place =
    right - left > (isWide ? 230 : 75)
      ? { x: (left + right) / 2 }
      : from + to < LOOKS.length
        ? ({ x: right + 8, anchor: "start" } as const)
        : ({ x: left - 8, anchor: "end" } as const);
  return (
    <>
      <rect
        x={left}
        y={-height / 2}
        width={right - left}
        height={height}
        rx={6}
        strokeWidth={2}
        style={{ fill: tint(hue, 0.3), stroke: color(hue) }}
      />
      <Text
        {...place}
        text={isWide ? `${word} (n1: ${hashes[0]}, n2: ${hashes[1]})` : word}
        size={isWide ? 16 : 13}
      />
    </>
  );
}

const WIDE = { font: 20, report: 52, top: 100, card: 84, track: 204, bars: 244, rise: 37 };
const NARROW = { font: 14, report: 30, top: 56, card: 47, track: 171, bars: 197, rise: 22 };

function Picture({ facts, width, height }: PictureProps<Roster>) {
  const [search, setSearch] = useState(START);
  const { from, cut, to, tries } = search;
  const [isOver, isSolved, isWide] = [tries.length === BUDGET, to - from === 1, width > 500];
  const { font, report, top, card, track, bars, rise } = isWide ? WIDE : NARROW;
  const pitch = (width - 40) / LOOKS.length;
  const xOf = (row: number) => 20 + row * pitch;
  // A phone has room for the names only if the cards alternate between two lines.
  const cardWidth = (isWide ? pitch : 2 * pitch) - 3;
  const action = isOver
    ? "Start over"
    : `Compare a hash of ${cut - from} row${cut - from > 1 ? "s" : ""}`;
  const stops = Array.from({ length: to - from - 1 }, (_, i) => from + 1 + i);
  return (
    <>
      <Scenery width={width} height={height} rx={14} fill={SCENERY.wall} />
      <ExampleTag x={isWide ? 44 : 36} y={height - 20} size={13} />
      <Chip x={width / 2} y={report} size={font} {...reportOn(search)} />
      {facts.names.map((name, i) => {
        const isSuspect = i >= from && i < to;
        const hue = !isSuspect
          ? undefined
          : isSolved
            ? "bad"
            : !isOver && i < cut
              ? "blue"
              : undefined;
        return (
          <At
            key={name}
            x={xOf(i + 0.5)}
            y={top + (isWide ? 0 : (card + 3) * (i % 2))}
            opacity={isSuspect ? 1 : 0.35}
          >
            <Panel x={-cardWidth / 2} y={0} width={cardWidth} height={card} hue={hue} />
            <Head
              look={LOOKS[i] ?? 0}
              y={0.39 * card}
              size={isWide ? 30 : 23}
              mood={!isSuspect ? "happy" : isSolved ? "sad" : "neutral"}
            />
            <Text y={card - (isWide ? 17 : 9)} text={name} size={isWide ? 14 : 13} />
          </At>
        );
      })}
      {Array.from({ length: BUDGET }, (_, i) => tries[i]).map((attempt, i) => (
        <At key={i} y={bars + rise * i}>
          {attempt ? (
            <Bar attempt={attempt} xOf={xOf} height={rise - 4} isWide={isWide} />
          ) : (
            <>
              <rect
                x={xOf(0)}
                y={2 - rise / 2}
                width={width - 40}
                height={rise - 4}
                rx={6}
                style={{ fill: tint("gray", 0.1) }}
              />
              <Text x={width / 2} text={`Try ${i + 1}`} hue="gray" size={isWide ? 16 : 13} />
            </>
          )}
        </At>
      ))}
      {!isOver && (
        <path
          d={`M${xOf(from)} ${track} H${xOf(cut)}`}
          strokeWidth={6}
          style={{ stroke: color("blue") }}
        />
      )}
      {!isOver && stops.length > 1 && (
        <Thumb
          at={(row) => [xOf(row), track]}
          dial={createDial(
            "Rows to hash",
            stops,
            [cut, (row) => setSearch((now) => ({ ...now, cut: row }))],
            (row) => `${row - from}`,
          )}
        />
      )}
      <At x={width / 2} y={height - (isWide ? 42 : 28)}>
        <Button
          label={action}
          width={isWide ? 260 : 220}
          height={44}
          onPress={() => setSearch(isOver ? START : compare(search))}
        >
          <Text text={action} size={isWide ? 17 : 15} />
        </Button>
      </At>
      <Cheer when={isSolved} />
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
} satisfies Drawing<Roster>;
