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
import {
  answer,
  BLACKOUT,
  hasForgotten,
  ORDERS,
  rewind,
  START,
  type Game,
} from "./parts/orders.ts";
import { Awning, PRICE, Street, Ticket } from "./parts/props.tsx";

const COMPLAINTS = { twice: "You charged me twice!", taken: "That seat belongs to another order!" };

/** Says what has just happened at the booth. */
function newsOf(game: Game): string {
  const { turn, sold, resent } = game;
  if (turn === 0) return "";
  if (turn === BLACKOUT)
    return hasForgotten(game) ? "Blackout! List lost." : "Blackout! List saved.";
  // The previous sale would seem to be the one that the customer is complaining about.
  if (game.mistake) return "";
  return resent === null
    ? `Order ${sold.at(-1)} paid $${PRICE}.`
    : `Order ${resent}: a free resend.`;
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
  const says = order?.says ?? "Four numbers, four seats. Exactly once!";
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
  const button = { width: booth - 20, height: 0.105 * height };
  const isOver = game.turn === ORDERS.length;
  const isLost = hasForgotten(game);
  const { action, next } = isOver
    ? { action: "Play again", next: START }
    : isLost && game.mistake
      ? { action: "Go back one order", next: rewind(game) }
      : { action: "Sell a new ticket", next: answer(game, null) };
  return (
    <>
      <Street width={width} height={height} />
      {game.turn === BLACKOUT && (
        <rect
          width={width}
          height={height}
          rx={12}
          opacity={0.75}
          style={{ fill: SCENERY.night }}
        />
      )}
      <Cheer when={isOver} />
      <ExampleTag x={8} y={18} anchor="start" size={13} />
      {!isOver && (
        <Emblem
          name={game.turn === BLACKOUT ? "high-voltage" : "cloud-with-lightning"}
          x={0.41 * width}
          y={0.1 * height}
          size={(2.6 + 0.25 * game.turn) * text}
        />
      )}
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
        <At y={0.185 * height}>
          {game.turn < BLACKOUT && !game.isOnDisk ? (
            <>
              <Text x={10 - booth / 2} anchor="start" text="In memory" size={text} />
              <At x={0.225 * booth}>
                <Button
                  label="Use the disk"
                  width={0.48 * booth}
                  height={0.105 * height}
                  onPress={() => setGame({ ...game, isOnDisk: true })}
                >
                  <Text text="Use the disk" size={Math.max(13, 0.9 * text)} hue="blue" />
                </Button>
              </At>
            </>
          ) : (
            <Text
              text={isLost ? "Your memory is empty" : "On disk: slower, but safe"}
              size={text}
            />
          )}
        </At>
        {isLost && <Emblem name="person-shrugging" y={0.47 * height} size={0.32 * height} />}
        {!isLost &&
          [1, 2, 3]
            .slice(game.sold.length - 1)
            .map((i) => (
              <rect
                key={i}
                x={-button.width / 2}
                y={height * (0.3 + 0.12 * i) - button.height / 2}
                {...button}
                rx={10}
                strokeDasharray="5 6"
                opacity={0.4}
                style={{ fill: "none", stroke: EDGE }}
              />
            ))}
        {(isLost ? [] : game.sold).map((number, i) => {
          const label = `Order ${number}: seat F${7 + i}`;
          const entry = (
            <>
              <Text
                x={20 - booth / 2}
                anchor="start"
                text={`${width > 500 ? "Order " : ""}${number}: seat F${7 + i}`}
                size={text}
              />
              {isOver ? (
                <Ticket x={0.36 * booth} size={0.13 * booth} />
              ) : (
                <Text x={booth / 2 - 20} anchor="end" text="Resend" size={text} hue="blue" />
              )}
            </>
          );
          return (
            <At key={number} y={height * (0.3 + 0.12 * i)}>
              {isOver ? (
                entry
              ) : (
                <Button
                  label={`${label}, resend`}
                  {...button}
                  onPress={() => setGame(answer(game, number))}
                >
                  {entry}
                </Button>
              )}
            </At>
          );
        })}
        <g aria-live="polite">
          <Text y={0.775 * height} text={newsOf(game)} size={text} />
        </g>
        <At y={0.89 * height}>
          <Button label={action} {...button} onPress={() => setGame(next)}>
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
    "In this example, five numbered requests arrive in turn. You can sell a new ticket or resend an old one, and keep your list in memory or on disk.",
  Picture,
} satisfies Drawing<null>;
