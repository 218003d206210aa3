/** A game in which the learner picks each menu to evict, first to match LRU and then to beat it. */
import { useState } from "react";
import {
  At,
  Bubble,
  Chip,
  Emblem,
  ExampleTag,
  Explained,
  Mark,
  Panel,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Button } from "../kit/Button.tsx";
import { Chalkboard, Dish, Hall } from "./parts/Props.tsx";
import { DISHES, GOAL, missesOfLru, ROUNDS, serve, type Game } from "./parts/serve.ts";

const NAMES = { Mon: "Monday", Tue: "Tuesday", Wed: "Wednesday", Thu: "Thursday", Fri: "Friday" };
const VERDICTS = {
  repeats: { won: "You matched\nLRU!", lost: "LRU did\nbetter." },
  loop: { won: "You beat\nLRU!", lost: "Who comes\nback last?" },
};

/** The history's center, its dishes' size, and the places of its days and its scores. */
const WIDE = { y: 305, dish: 38, days: 27, card: 36, tall: 60 };
const NARROW = { y: 221, dish: 21, days: 18, card: 24, tall: 41 };

interface ScoreProps {
  readonly name: string;
  readonly game: Game;
  readonly misses: readonly number[];
  readonly step: number;
  readonly size: number;
}

/** Draws one player's misses so far, with a mark under each read. */
function Score({ name, game: { reads, next }, misses, step, size }: ScoreProps) {
  const count = misses.filter((i) => i <= next).length;
  return (
    <>
      <Text
        x={size > 13 ? 10 : 2}
        anchor="start"
        text={`${name}: ${count} ${count === 1 ? "miss" : "misses"}`}
        size={size}
      />
      {reads.map(
        (_, i) =>
          i >= misses[0]! &&
          i <= next && (
            <Explained
              key={i}
              as={
                misses.includes(i)
                  ? "Miss: the menu wasn’t in the cache"
                  : "Hit: the menu was in the cache"
              }
            >
              <Mark
                kind={misses.includes(i) ? "cross" : "check"}
                x={step * (i + 0.5)}
                size={size + 4}
              />
            </Explained>
          ),
      )}
    </>
  );
}

/** Draws the reads so far above the learner's and LRU's scores, and hides the reads to come. */
function History({
  game,
  start,
  width,
  size,
}: Pick<ScoreProps, "game" | "size"> & { readonly start: Game; readonly width: number }) {
  const step = (width - 24) / game.reads.length;
  const row = { game, step, size };
  const isWide = width > 500;
  const { y, dish, days, card, tall } = isWide ? WIDE : NARROW;
  return (
    <At x={12} y={y}>
      <Panel x={-6} y={-dish / 2 - 4} width={width - 12} height={card + tall + 4 + dish / 2} />
      {game.reads.map((day, i) => (
        <At key={i} x={step * (i + 0.5)}>
          {i > game.next ? (
            <Mark kind="unknown" size={0.5 * step} />
          ) : (
            <>
              <Dish dish={DISHES[day]} size={dish} />
              <Text y={days} text={isWide ? day : day.slice(0, 2)} size={isWide ? 15 : 13} />
            </>
          )}
        </At>
      ))}
      <g aria-live="polite">
        <At y={card + 0.29 * tall}>
          <Score name="You" misses={game.misses} {...row} />
        </At>
        <At y={card + 0.71 * tall}>
          <Score name="LRU" misses={missesOfLru(start)} {...row} />
        </At>
      </g>
    </At>
  );
}

function Student({
  game,
  isLoop,
  size,
  text,
}: {
  readonly game: Game;
  readonly isLoop: boolean;
  readonly size: number;
  readonly text: number;
}) {
  const wanted = game.reads[game.next];
  const isGood = wanted ? wanted !== game.evicted : game.misses.length <= GOAL;
  const request = wanted && (isGood ? `${NAMES[wanted]}’s\nmenu?` : `You just\nerased ${wanted}!`);
  const verdict = VERDICTS[isLoop ? "loop" : "repeats"][isGood ? "won" : "lost"];
  const prop = { x: 0.42 * size, y: -0.3 * size, size: 0.8 * size };
  return (
    <>
      <Person
        look={game.next}
        x={-0.35 * size}
        y={-0.65 * size}
        size={1.3 * size}
        mood={isGood ? "happy" : "sad"}
      />
      <Bubble
        y={-1.35 * size}
        text={request ?? verdict}
        size={text}
        hue={isGood ? undefined : "bad"}
      />
      {wanted ? (
        <Dish dish={DISHES[wanted]} {...prop} />
      ) : (
        <Emblem name={isGood ? "trophy" : "snail"} {...prop} />
      )}
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [game, setGame] = useState(ROUNDS[0]);
  const isLoop = game.reads === ROUNDS[1].reads;
  const isWon = game.next === game.reads.length && game.misses.length <= GOAL;
  const action = isWon && !isLoop ? "Round 2" : "Start over";
  const board = { x: 0.025 * width, y: 12, width: 0.67 * width, height: 0.45 * height };
  const [size, text] = [0.135 * width, width > 500 ? 19 : 13];
  return (
    <>
      <Hall width={width} height={height} floor={board.height + 30} />
      <Chalkboard {...board} isDown={false}>
        {game.slots.map((day, i) => {
          const menu = (
            <>
              <Dish dish={DISHES[day]} y={-text} size={size} />
              <Text y={0.5 * size} text={day} size={text} />
            </>
          );
          return (
            <At key={i} x={0.31 * board.width * (i - 1)} y={8}>
              {game.next < game.reads.length ? (
                <Button
                  label={`Evict ${day}, last read ${game.next - game.reads.lastIndexOf(day, game.next)} back`}
                  width={1.35 * size}
                  height={0.68 * board.height}
                  onPress={() => setGame(serve(game, i))}
                >
                  {menu}
                </Button>
              ) : (
                menu
              )}
            </At>
          );
        })}
      </Chalkboard>
      <At x={0.85 * width} y={board.height + 26}>
        <Student game={game} isLoop={isLoop} size={size} text={text} />
      </At>
      <Chip
        x={14}
        y={0.575 * height}
        anchor="start"
        text={isLoop ? "Round 2: the reads go in a loop" : "Round 1: the reads, oldest first"}
        size={text}
        hue="gray"
      />
      <Cheer when={isWon && isLoop} />
      <ExampleTag x={width - 12} y={0.575 * height} anchor="end" size={13} />
      <History game={game} start={ROUNDS[isLoop ? 1 : 0]} width={width} size={text} />
      <Chip
        x={14}
        y={height - 24}
        anchor="start"
        text={`Goal: ${GOAL} misses or fewer`}
        size={text}
        hue={game.misses.length > GOAL ? "bad" : isWon ? "good" : "gray"}
      />
      <At x={width - 64} y={height - 24}>
        <Button
          label={action}
          width={104}
          height={36}
          onPress={() => setGame(ROUNDS[isLoop === isWon ? 0 : 1])}
        >
          <Text text={action} size={16} />
        </Button>
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    `A full cache has a button to evict each of its three menus. Each of two rounds allows ${GOAL} misses. In the second, the reads loop from Monday to Thursday.`,
  Picture,
} satisfies Drawing<null>;
