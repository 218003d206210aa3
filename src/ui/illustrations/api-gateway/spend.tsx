/** A game in which the learner spends a bucket's tokens for one minute. */
import { useState } from "react";
import {
  At,
  Bubble,
  Emblem,
  ExampleTag,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Button } from "../kit/Button.tsx";
import { Pail } from "./parts/Pail.tsx";

/** The bucket holds four tokens, and it earns one every 30 seconds, or twice in the game. */
const [SIZE, INTERVAL, WAITS] = [4, 30, 2];
const GOAL = SIZE + WAITS;
const START = { sent: 0, waits: 0 };

function Bucket({ tokens, spilled }: { readonly tokens: number; readonly spilled: boolean }) {
  return (
    <>
      <At y={4} scale={1.3}>
        <Pail />
      </At>
      {Array.from({ length: SIZE }, (_, i) => (
        <At
          key={i}
          x={i < tokens ? 44 * (i % 2) - 22 : 120}
          y={36 - 43 * Math.floor(i / 2)}
          opacity={i < tokens ? 1 : 0}
        >
          <Emblem name="coin" size={46} />
        </At>
      ))}
      <At x={spilled ? 80 : 0} y={spilled ? 38 : -56} opacity={spilled ? 1 : 0}>
        <Emblem name="coin" size={40} />
        <Mark kind="cross" x={14} y={-14} />
      </At>
    </>
  );
}

function mistakeAt(level: number): string | null {
  if (level < 0) return "429! My bucket\nwas empty.";
  return level > SIZE ? "My bucket was full,\nso I lost a token!" : null;
}

function Picture({ width, height }: PictureProps<null>) {
  const [game, setGame] = useState(START);
  const { waits } = game;
  const level = SIZE + waits - game.sent;
  const [tokens, spilled] = [Math.max(0, Math.min(SIZE, level)), level > SIZE];
  const sent = game.sent + Math.min(0, level);
  const [mistake, isWon] = [mistakeAt(level), sent === GOAL];
  const send = { label: "Send", next: { waits, sent: sent + 1 } };
  const wait =
    waits < WAITS ? [{ label: `Wait ${INTERVAL} s`, next: { sent, waits: waits + 1 } }] : [];
  const isOver = mistake !== null || isWon;
  const moves = isOver ? [{ label: "Start over", next: START }] : [send, ...wait];
  return (
    <>
      <Scenery width={width} height={height} rx={6} fill={SCENERY.wall} />
      <Cheer when={isWon} />
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
      <Text x={12} y={16} anchor="start" text={`Clock: ${INTERVAL * waits} of 60 s`} size={16} />
      <At x={76} y={116}>
        <Bucket tokens={tokens} spilled={spilled} />
      </At>
      <Person id="alice" x={0.7 * width} y={134} size={84} mood={mistake ? "sad" : "happy"} />
      <g aria-live="polite">
        <Bubble
          x={0.7 * width}
          y={88}
          text={
            mistake ??
            (isWon
              ? `All ${GOAL}! That’s the most\nthat a minute allows.`
              : `Tokens left: ${tokens}`)
          }
          hue={mistake ? "bad" : "good"}
        />
      </g>
      <At x={width / 2} y={206}>
        {Array.from({ length: GOAL }, (_, i) => (
          <At
            key={i}
            x={44 * (i - 2.5) + (isWon ? (i < SIZE ? -12 : 12) : 0)}
            opacity={i < sent ? 1 : 0.2}
          >
            <Emblem name="admission-tickets" size={40} />
          </At>
        ))}
        {isWon ? (
          <>
            <Text x={-56} y={28} text={`b = ${SIZE} saved`} size={13} />
            <Text x={100} y={28} text={`r · t = ${WAITS} earned`} size={13} />
          </>
        ) : (
          <Text y={28} text={`Requests that got through: ${sent} of ${GOAL}`} size={13} />
        )}
      </At>
      {moves.map(({ label, next }, i) => (
        <At key={i} x={width / 2 + (isOver ? 0 : 150 * (i - 0.5))} y={272}>
          <Button label={label} width={138} height={40} onPress={() => setGame(next)}>
            <Text text={label} size={16} />
          </Button>
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [480, 300],
    [360, 300],
  ],
  describe: () => "In this example, a full bucket holds 4 tokens and earns one every 30 seconds.",
  Picture,
} satisfies Drawing<null>;
