/** A puzzle about timestamp ordering, in which each doctor takes a number before signing off. */
import { useState } from "react";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  ExampleTag,
  Explained,
  Head,
  Mark,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { HUES } from "./parts/Schedule.tsx";
import { ticketsAfter, type Ticket, type Turns } from "./parts/turns.ts";

const DOCTORS = ["Ann", "Bob"];
const STATES = {
  new: { action: "Read rows", mood: "neutral", line: null },
  ready: { action: "Sign off", mood: "neutral", line: "Two on call.\nI can leave!" },
  stays: { action: null, mood: "neutral", line: "Only me?\nI’ll stay." },
  off: { action: null, mood: "happy", line: "Good\nnight!" },
  aborted: { action: null, mood: "sad", line: "But I was\nhere first!" },
} as const;

const WIDE = { font: 19, person: 112, doctor: 84, board: [250, 96, 190], floor: 290 } as const;
const NARROW = { font: 13, person: 58, doctor: 46, board: [140, 72, 124], floor: 204 } as const;

/** Explains how the attempt ended, or returns null while Bob can still be aborted. */
function verdictOn([ann, bob]: readonly Ticket[]): string | null {
  if (bob!.state === "aborted")
    return "#2 already read Bob’s row, so it’s too late\nfor #1 to change it. Bob aborts!";
  if (ann!.state === "aborted") return "Wrong doctor! Ann aborted.\nWhich number did she have?";
  if (bob!.state === "stays") return "They took turns, so no one aborted.\nMake them overlap.";
  if (bob!.state !== "off") return null;
  return bob!.number === 1
    ? "Bob got away before #2 read his row.\nWhat has to happen first?"
    : "Bob got away: no higher number read his row.\nWhich number should he take?";
}

/** Draws a paper ticket with a notch in each end, in proportion to the font size. */
function Stub({
  number,
  hue,
  font,
}: {
  readonly number: number;
  readonly hue: Hue;
  readonly font: number;
}) {
  return (
    <>
      <path
        d="M-20 -13 h40 v8 a5 5 0 0 0 0 10 v8 h-40 v-8 a5 5 0 0 0 0 -10 Z"
        transform={`scale(${font / 14})`}
        strokeWidth={1.8}
        style={{ fill: tint(hue, 0.3), stroke: color(hue) }}
      />
      <Text text={`#${number}`} size={font} weight={800} />
    </>
  );
}

/** Draws a take-a-number machine, with the next ticket hanging out of it. */
function Dispenser({ next, font }: { readonly next: number; readonly font: number }) {
  return (
    <Explained as="Ticket: a timestamp, which is the transaction’s place in line">
      <g transform={`scale(${font / 14})`} strokeWidth={1.8} style={{ stroke: EDGE }}>
        <path d="M-26 -6 v-10 a26 22 0 0 1 52 0 v10 Z" style={{ fill: color("bad") }} />
        <circle cy={-21} r={6} style={{ fill: SURFACE }} />
      </g>
      <At y={0.5 * font}>
        <Stub number={next} hue="gray" font={font} />
      </At>
    </Explained>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [turns, setTurns] = useState<Turns>([]);
  const { font, person, doctor, board, floor } = width > 500 ? WIDE : NARROW;
  const [wide, top, tall] = board;
  const tickets = ticketsAfter(turns);
  const latest = Math.max(...tickets.map(({ number }) => number));
  const readerHue = HUES[tickets.findIndex(({ number }) => number === latest)]!;
  const isWon = tickets[1]!.state === "aborted";
  const verdict = verdictOn(tickets);
  const rowAt = (side: number) => top + tall * (0.25 + 0.5 * side);
  const level = top + 0.62 * tall;
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.wall} />
      <Scenery y={floor} width={width} height={height - floor} fill={SCENERY.wood} />
      <Cheer when={isWon} />
      <At x={width / 2} y={top - 1.9 * font}>
        <Dispenser next={latest + 1} font={font} />
      </At>
      <rect
        x={(width - wide) / 2}
        y={top}
        width={wide}
        height={tall}
        rx={10}
        strokeWidth={4}
        style={{ fill: SURFACE, stroke: SCENERY.metal }}
      />
      <path
        d={`M${(width - wide) / 2} ${top + tall / 2} h${wide}`}
        strokeWidth={2}
        style={{ stroke: SCENERY.metal }}
      />
      {tickets.map(({ number, state }, side) => {
        const [name, hue] = [DOCTORS[side]!, HUES[side]!];
        const id = name.toLowerCase();
        const { action, mood, line } = STATES[state];
        const sign = side === 0 ? -1 : 1;
        const x = width / 2 + sign * (width / 2 - doctor);
        const [hand, edge] = [x - sign * 0.45 * person, width / 2 + (sign * wide) / 2];
        const hasWritten = state === "off" || state === "aborted";
        return (
          <g key={id}>
            <At x={width / 2} y={rowAt(side)}>
              <Head
                id={id}
                x={-0.33 * wide}
                size={2.3 * font}
                mood={state === "off" ? "asleep" : "neutral"}
              />
              <Text
                x={0.14 * wide}
                y={latest ? -1.1 * font : 0}
                text={`${name}: ${state === "off" ? "off" : "on"} call`}
                size={font}
              />
              {latest > 0 && (
                <At x={0.34 * wide} y={0.8 * font}>
                  <Text
                    x={-1.7 * font}
                    anchor="end"
                    text="read by"
                    size={Math.max(13, font - 3)}
                    weight={500}
                  />
                  <Explained as="Read timestamp: the highest number that has read this row">
                    <Stub number={latest} hue={readerHue} font={font} />
                  </Explained>
                </At>
              )}
            </At>
            {!hasWritten &&
              turns.at(-1) === side &&
              [0, 1].map((row) => (
                <Arrow
                  key={row}
                  from={[edge + sign * 4, rowAt(row)]}
                  to={[hand, level + 16 * row - 8]}
                  hue={hue}
                  width={3}
                />
              ))}
            {hasWritten && (
              <>
                <Arrow
                  from={[hand, level]}
                  to={[edge + sign * 1.6 * font, rowAt(side)]}
                  hue={hue}
                  width={font / 4}
                />
                <Mark
                  kind={state === "off" ? "check" : "cross"}
                  x={edge + sign * 0.6 * font}
                  y={rowAt(side)}
                  size={1.6 * font}
                />
              </>
            )}
            <At x={x} y={level}>
              <Person id={id} shirt={hue} mood={mood} size={person} />
              {number > 0 && (
                <At y={0.38 * person} rotate={8 * sign}>
                  <Stub number={number} hue={hue} font={1.2 * font} />
                </At>
              )}
              {line && <Bubble y={-person / 2 - 4} shift={-6 * sign} text={line} size={font} />}
            </At>
            <At x={x - 8 * sign} y={floor + 1.2 * font + 14}>
              {action && !verdict ? (
                <Button
                  label={`${name}: ${action}`}
                  width={7 * font}
                  height={46}
                  onPress={() => setTurns([...turns, side])}
                >
                  <Text text={action} size={font + 1} />
                </Button>
              ) : (
                hasWritten && (
                  <Chip
                    text={state === "off" ? "committed" : "aborted"}
                    hue={hue}
                    look="solid"
                    size={font}
                  />
                )
              )}
            </At>
          </g>
        );
      })}
      <g aria-live="polite">
        <Chip
          x={width / 2}
          y={height - 2.7 * font}
          text={verdict ?? "Whose step runs next?"}
          hue={verdict ? (isWon ? "good" : "bad") : "gray"}
          look={verdict ? "solid" : "soft"}
          size={font}
        />
      </g>
      <ExampleTag x={width - 8} y={18} anchor="end" size={13} />
      {turns.length > 0 && (
        <At x={width / 2} y={floor + 1.2 * font + 14}>
          <Button label="Start over" width={7 * font} height={46} onPress={() => setTurns([])}>
            <Text text="Start over" size={font} />
          </Button>
        </At>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "A puzzle: each doctor takes the next number and reads both rows, and then signs off. A write aborts if a higher number already read its row. You pick who goes next.",
  Picture,
} satisfies Drawing<null>;
