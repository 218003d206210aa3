/** A puzzle in which the learner picks four lost updates, to make the repair as cheap or as costly as possible. */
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
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button, Pressable } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { LOOKS } from "./parts/Customer.tsx";
import { Plate } from "./parts/Plate.tsx";
import { hashesCompared, indexesAt, isSent, LEVELS, verdictAt } from "./parts/search.ts";

const PICKS = 4;
const ROUNDS = [
  {
    hashes: 7,
    task: "Goal: find them by comparing only 7 hashes.",
    won: "Four neighbors take no more hashes than one!",
    lost: "Too many. Can they share more of a path?",
    next: "Round 2",
  },
  {
    hashes: 15,
    task: "Goal: make the repair compare all 15 hashes.",
    won: "Scattered changes leave nothing to skip!",
    lost: "Some hashes were skipped. Why those?",
    next: "Play again",
  },
] as const;

const WIDE = { first: 104, last: 306, card: [41, 82], size: 19, branch: 4 } as const;
const NARROW = { first: 84, last: 222, card: [43, 38], size: 14, branch: 2.5 } as const;

function Picture({ facts: { names }, width, height }: PictureProps<Roster>) {
  const [{ round, picks }, setGame] = useState({ round: 0, picks: [] as readonly number[] });
  const isWide = width > 500;
  const { first, last, card, size, branch } = isWide ? WIDE : NARROW;
  const goal = ROUNDS[round]!;
  // The repair runs only after the last pick, so the learner has to predict it.
  const hasRun = picks.length === PICKS;
  const counts = hashesCompared(picks);
  const total = counts.reduce((sum, count) => sum + count);
  const isWon = hasRun && total === goal.hashes;
  const action = isWon ? goal.next : "Try again";
  const forks = LEVELS.flatMap((level) =>
    indexesAt(level).map((index) => {
      const verdict = hasRun ? verdictAt(picks, level, index) : null;
      return { level, index, verdict, isSkipped: hasRun && verdict === null } as const;
    }),
  );
  const place = (level: number, index: number) => ({
    x: (width * (index + 0.5)) / (1 << level),
    y: first + ((last - first) * level) / 3,
  });
  const toggle = (row: number) =>
    setGame({
      round,
      picks: picks.includes(row)
        ? picks.filter((one) => one !== row)
        : [...(hasRun ? [] : picks), row],
    });
  const top = last + (isWide ? 44 : 26);

  return (
    <>
      <Scenery width={width} height={height} rx={14} fill={SCENERY.sky} />
      <Scenery y={top - 8} width={width} height={height - top + 8} rx={14} fill={SCENERY.wood} />
      <g aria-live="polite">
        <Chip
          x={width / 2}
          y={isWide ? 38 : 28}
          text={
            hasRun
              ? `${counts.join(" + ")} = ${total} hashes\n${isWon ? goal.won : goal.lost}`
              : `Pick ${PICKS - picks.length} ${picks.length > 0 ? "more" : "customers"} whose updates B misses.\n${goal.task}`
          }
          hue={hasRun ? (isWon ? "good" : "bad") : "blue"}
          size={size}
        />
      </g>
      <ExampleTag x={6} y={first - 12} anchor="start" size={13} />
      {forks.slice(1).map(({ level, index, verdict, isSkipped }) => {
        const [from, to] = [place(level - 1, index >> 1), place(level, index)];
        return (
          <path
            key={`${level} ${index}`}
            d={`M${from.x} ${from.y} Q${to.x} ${from.y} ${to.x} ${to.y} V${level === 3 ? top : to.y}`}
            strokeWidth={branch * (4.5 - level)}
            opacity={isSkipped ? 0.3 : 1}
            style={{ fill: "none", stroke: verdict === "bad" ? color("bad") : SCENERY.wood }}
          />
        );
      })}
      {forks.map(({ level, index, ...fork }) => (
        <At key={`${level} ${index}`} {...place(level, index)}>
          <Plate
            fork={{ ...fork, hashes: fork.verdict === "bad" ? ["differ"] : [] }}
            isLeaf={level === 3}
            isWide={isWide}
          />
        </At>
      ))}
      {names.map((name, row) => {
        const isPicked = picks.includes(row);
        return (
          <At
            key={name}
            x={place(3, row >> 1).x + (isWide ? card[0] * ((row % 2) - 0.5) : 0)}
            y={top + (isWide ? 0 : (card[1] + 1) * (row % 2))}
            opacity={hasRun && !isSent(picks, row) ? 0.55 : 1}
          >
            <Pressable label={`${name}${isPicked ? " (lost)" : ""}`} onPress={() => toggle(row)}>
              <Panel
                x={-card[0] / 2}
                y={0}
                width={card[0]}
                height={card[1]}
                hue={isPicked ? "bad" : "blue"}
              />
              <Text y={isWide ? 13 : isPicked ? 11 : 19} text={name} size={13} weight={800} />
              {isWide && (
                <Head look={LOOKS[row]!} mood={isPicked ? "sad" : "happy"} y={42} size={28} />
              )}
              {isPicked && <Text y={card[1] - 11} text="lost" hue="bad" size={13} />}
            </Pressable>
          </At>
        );
      })}
      {isWide && !hasRun && (
        <Text
          x={width / 2}
          y={first + 64}
          text={"Each ? is a hash that A and B\nmight have to compare."}
          size={16}
          weight={500}
        />
      )}
      {hasRun && (
        <At x={isWide ? width / 2 : width - 52} y={isWide ? first + 64 : first - 12}>
          <Button
            label={action}
            width={isWide ? 150 : 92}
            height={isWide ? 44 : 32}
            onPress={() =>
              setGame({ round: isWon ? (round + 1) % ROUNDS.length : round, picks: [] })
            }
          >
            <Text text={action} hue="blue" size={size} />
          </Button>
        </At>
      )}
      <Cheer when={isWon && round === ROUNDS.length - 1} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { names } }) =>
    `An example tree with two rows per leaf, in this order: ${names.join(", ")}. Pick four rows that differ, and see how many hashes a repair compares.`,
  Picture,
} satisfies Drawing<Roster>;
