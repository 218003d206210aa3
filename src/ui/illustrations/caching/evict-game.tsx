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
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Button } from "../kit/Button.tsx";
import { Chalkboard, Dish, Hall } from "./parts/Props.tsx";
import { DISHES, GOAL, ROUNDS, serve, type Game } from "./parts/serve.ts";

const VERDICTS = {
  repeats: { won: "You matched\nLRU!", lost: "LRU did\nbetter." },
  loop: { won: "You beat\nLRU!", lost: "Who comes\nback last?" },
};

/** Draws the reads so far, and hides the ones to come. */
function History({ game, width }: { readonly game: Game; readonly width: number }) {
  const step = (width - 24) / game.reads.length;
  return game.reads.map((day, i) => (
    <At key={i} x={12 + step * (i + 0.5)}>
      {i > game.next ? (
        <Mark kind="unknown" size={0.5 * step} />
      ) : (
        <Dish dish={DISHES[day]} size={0.95 * step} />
      )}
      {i >= game.misses[0]! && i <= game.next && (
        <Explained
          as={
            game.misses.includes(i)
              ? "Miss: the menu wasn’t in the cache"
              : "Hit: the menu was in the cache"
          }
        >
          <Mark kind={game.misses.includes(i) ? "cross" : "check"} y={0.5 * step + 10} />
        </Explained>
      )}
    </At>
  ));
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
  const request = isGood ? `What’s for\nlunch ${wanted}?` : `You just\nerased ${wanted}!`;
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
        text={wanted ? request : verdict}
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
  const board = { x: 0.025 * width, y: 12, width: 0.67 * width, height: 0.48 * height };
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
        y={0.62 * height}
        anchor="start"
        text={isLoop ? "Round 2: the reads go in a loop" : "Round 1: the reads, oldest first"}
        size={text}
        hue="gray"
      />
      <Cheer when={isWon && isLoop} />
      <ExampleTag x={width - 12} y={0.62 * height} anchor="end" size={13} />
      <At y={0.73 * height}>
        <History game={game} width={width} />
      </At>
      <g aria-live="polite">
        <Chip
          x={14}
          y={height - 28}
          anchor="start"
          text={`Your misses: ${game.misses.length} (goal: ${GOAL})`}
          size={text + 2}
          hue={game.misses.length > GOAL ? "bad" : "good"}
        />
      </g>
      <At x={width - 64} y={height - 28}>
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
