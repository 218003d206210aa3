/** A puzzle in which the learner bets on how many periods news needs to reach 1,000 players. */
import { useEffect, useState } from "react";
import {
  At,
  Chip,
  color,
  ExampleTag,
  FAINT,
  Head,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Room } from "./parts/Room.tsx";
import { BETS, ENOUGH, knowersAfter, PLAYERS } from "./parts/spread.ts";

/** How long each period stays on the screen, in wall ms. */
const FRAME = 170;
const GOLDEN_ANGLE = Math.PI * (3 - Math.sqrt(5));
/** The crowd stands in a sunflower spiral with a radius of 100, around Amy. */
const DOTS = Array.from({ length: PLAYERS - 1 }, (_, i) => {
  const radius = 100 * Math.sqrt((i + 40) / (PLAYERS + 40));
  return `M${radius * Math.cos(i * GOLDEN_ANGLE)} ${radius * Math.sin(i * GOLDEN_ANGLE)}h0.01`;
});

function Crowd({ knowers }: { readonly knowers: number }) {
  return (
    <>
      <path d={DOTS.join("")} strokeWidth={3} strokeLinecap="round" style={{ stroke: FAINT }} />
      <path
        d={DOTS.slice(0, knowers - 1).join("")}
        strokeWidth={5}
        strokeLinecap="round"
        style={{ stroke: color("orange") }}
      />
      <Head id="n1" size={28} mood={knowers === PLAYERS ? "happy" : "neutral"} />
    </>
  );
}

function verdictOn(bet: number): string {
  if (bet < ENOUGH)
    return `Too few! ${PLAYERS - knowersAfter(bet).together} players still trust Finn.`;
  return bet > ENOUGH
    ? "Everyone knew long before that. Bet lower!"
    : "Yes! Ten doublings pass 1,000.";
}

function Picture({ width, height }: PictureProps<unknown>) {
  const [bet, setBet] = useState(100);
  const [period, setPeriod] = useState(0);
  const isSpreading = period > 0 && period < bet;
  useEffect(() => {
    if (!isSpreading) return undefined;
    // Once everyone in the second crowd knows, the remaining periods pass in one step.
    const timer = setTimeout(() => setPeriod(period < ENOUGH ? period + 1 : bet), FRAME);
    return () => clearTimeout(timer);
  }, [isSpreading, period, bet]);
  const changeBet = (value: number) => {
    setBet(value);
    setPeriod(0);
  };
  const [size, scale] = width > 500 ? [20, 1.15] : [13, 0.66];
  const { alone, together } = knowersAfter(period);
  const crowds = [
    { title: "Only Amy tells", knowers: alone },
    { title: "Everyone passes it on", knowers: together },
  ];
  const isWon = period === bet && bet === ENOUGH;
  return (
    <>
      <Room width={width} height={height} />
      <ExampleTag x={width / 2} y={28} size={13} />
      <Cheer when={isWon} />
      {crowds.map(({ title, knowers }, i) => (
        <At key={title} x={width * (0.27 + 0.46 * i)} y={0.425 * height}>
          <Text y={-100 * scale - 18} text={title} size={size} />
          <At scale={scale}>
            <Crowd knowers={knowers} />
          </At>
          <Chip
            y={100 * scale + size + 2}
            size={size}
            hue={knowers === PLAYERS ? "good" : "warning"}
            text={knowers === PLAYERS ? "All 1,000 know!" : `${knowers} of 1,000`}
          />
        </At>
      ))}
      <At x={width / 2} y={height - 72}>
        {period === 0 && (
          <Button
            label="Spread the news"
            width={11 * size}
            height={36}
            onPress={() => setPeriod(1)}
          >
            <Text text="Spread the news" size={size} />
          </Button>
        )}
        {isSpreading && <Text text={`Period ${period}`} size={size} />}
        <g aria-live="polite">
          {period === bet && (
            <Chip text={verdictOn(bet)} hue={isWon ? "good" : "bad"} look="solid" size={size} />
          )}
        </g>
      </At>
      <Text x={24} y={height - 32} anchor="start" text={`Bet: ${bet} periods`} size={size} />
      <Thumb
        at={(value) => [width * (0.43 + 0.058 * BETS.indexOf(value)), height - 32]}
        dial={createDial("Periods", BETS, [bet, changeBet])}
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example with 1,000 players. In one crowd, only Amy tells one player per period. In the other, everyone who knows does.",
  Picture,
} satisfies Drawing<unknown>;
