/** A game in which the learner is a box office that remembers order numbers. */
import { useState } from "react";
import {
  At,
  Bubble,
  Chip,
  EDGE,
  Emblem,
  ExampleTag,
  Mark,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Button } from "../kit/Button.tsx";
import { Awning, Street, Ticket } from "./parts/props.tsx";

const ORDERS = [
  { id: "c2", number: 42, says: "One ticket, please!" },
  { id: "c1", number: 41, says: "One ticket, please!" },
  { id: "c3", number: 43, says: "This is my second try!" },
  { id: "c1", number: 44, says: "One ticket, please!" },
  { id: "c2", number: 42, says: "Hello? One ticket!" },
];

interface Game {
  readonly turn: number;
  /** The order that each sold seat belongs to. */
  readonly sold: readonly number[];
  readonly mistake: "twice" | "taken" | null;
}

const START: Game = { turn: 0, sold: [41], mistake: null };
const COMPLAINTS = { twice: "You charged me twice!", taken: "That seat belongs to another order!" };

/** Answers the current order with an earlier order's ticket, or with a new one if `resent` is null. */
function answer(game: Game, resent: number | null): Game {
  const { number } = ORDERS[game.turn]!;
  if (resent === null && game.sold.includes(number)) return { ...game, mistake: "twice" };
  if (resent !== null && resent !== number) return { ...game, mistake: "taken" };
  return {
    turn: game.turn + 1,
    sold: resent === null ? [...game.sold, number] : game.sold,
    mistake: null,
  };
}

function Customer({
  game: { turn, mistake },
  size,
  text,
}: {
  readonly game: Game;
  readonly size: number;
  readonly text: number;
}) {
  const order = ORDERS[turn];
  const says = order?.says ?? "Four orders, four seats. Exactly once!";
  return (
    <g aria-live="polite">
      <Person id={order?.id ?? "c1"} size={size} mood={mistake ? "sad" : "happy"} />
      <Bubble
        y={-0.54 * size}
        text={mistake ? COMPLAINTS[mistake] : says}
        max={1.3 * size}
        size={text}
        hue={mistake ? "bad" : undefined}
      />
      {order ? (
        <Chip
          y={0.6 * size}
          text={`Order ${order.number}`}
          hue="blue"
          look="solid"
          size={1.4 * text}
        />
      ) : (
        <Emblem name="popcorn" x={0.4 * size} y={0.3 * size} size={0.6 * size} />
      )}
      {mistake === "twice" &&
        [-1, 1].map((side) => (
          <Ticket key={side} x={0.45 * side * size} y={0.3 * size} size={0.45 * size} />
        ))}
    </g>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [game, setGame] = useState(START);
  const [booth, text] = [0.48 * width, width > 500 ? 20 : 13];
  const button = { width: booth - 20, height: 0.11 * height };
  const isOver = game.turn === ORDERS.length;
  const action = isOver ? "Play again" : "Sell a new ticket";
  return (
    <>
      <Street width={width} height={height} />
      <Cheer when={isOver} />
      <ExampleTag x={8} y={18} anchor="start" size={13} />
      <At x={0.24 * width} y={0.56 * height}>
        <Customer game={game} size={0.27 * width} text={text} />
      </At>
      {ORDERS.map((_, i) => (
        <Mark
          key={i}
          kind={i < game.turn ? "check" : "unknown"}
          x={width * (0.1 + 0.07 * i)}
          y={0.94 * height}
          size={1.5 * text}
        />
      ))}
      <At x={0.73 * width}>
        <rect
          x={-booth / 2}
          y={14}
          width={booth}
          height={height - 24}
          rx={6}
          strokeWidth={2}
          style={{ fill: SCENERY.velvet, stroke: EDGE }}
        />
        <At y={10}>
          <Awning width={booth + 10} drop={18} />
        </At>
        <Text y={0.18 * height} text="Orders you’ve filled" size={text} />
        {game.sold.map((number, i) => {
          const label = `Order ${number}: ${isOver ? "seat" : "resend"} F${7 + i}`;
          const entry = (
            <>
              <Ticket x={-0.36 * booth} size={0.13 * booth} />
              <Text x={0.07 * booth} text={label} size={text} />
            </>
          );
          return (
            <At key={number} y={height * (0.29 + 0.13 * i)}>
              {isOver ? (
                entry
              ) : (
                <Button label={label} {...button} onPress={() => setGame(answer(game, number))}>
                  {entry}
                </Button>
              )}
            </At>
          );
        })}
        <At y={0.88 * height}>
          <Button
            label={action}
            {...button}
            onPress={() => setGame(isOver ? START : answer(game, null))}
          >
            <Text text={action} size={1.2 * text} hue="blue" />
          </Button>
        </At>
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
    "In this example, five numbered requests arrive in turn. You can sell a new ticket or resend an old one.",
  Picture,
} satisfies Drawing<null>;
