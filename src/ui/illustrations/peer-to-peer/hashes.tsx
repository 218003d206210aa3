/** A puzzle: the learner checks each arriving chunk's hash against the publisher's list. */
import { useState } from "react";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  ExampleTag,
  hueOf,
  Mark,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Chunk } from "./parts/Chunk.tsx";
import {
  DELIVERIES,
  hashOf,
  gameAfter,
  isGenuine,
  ORIGINALS,
  publishedHashOf,
} from "./parts/deliveries.ts";
import { numbersTo } from "./parts/layout.ts";

type Game = ReturnType<typeof gameAfter>;

const MOODS = { playing: "neutral", solved: "happy", ruined: "sad", wasted: "worried" } as const;
const NEEDED = Object.keys(ORIGINALS).map(Number);

function verdictOn({ state, delivery: { chunk, contents } }: Game): string {
  if (state === "solved") return "Game on! Alice only had to trust the list.";
  if (state === "wasted") return "That one was fine. Its hash matches!";
  const genuine = NEEDED.find((number) => ORIGINALS[number] === contents);
  return `${genuine ? `That was really chunk ${genuine}` : "Malware"}! Chunk ${chunk}’s hash is ${publishedHashOf(chunk)}.`;
}

/** Confirms the last choice, which was right. */
const progressOf = (choices: readonly boolean[]): string =>
  DELIVERIES[choices.length - 1]?.lesson ?? "Is this the hash on the list?";

/** Draws a slot for each delivery, and fills it with what the delivery turned out to be. */
function Tally({ passed, size }: { readonly passed: number; readonly size: number }) {
  return DELIVERIES.map((delivery, i) => (
    <At key={i} x={1.2 * size * ((i % 3) - 1)} y={1.2 * size * (Math.floor(i / 3) - 0.5)}>
      {i >= passed ? (
        <circle
          r={0.45 * size}
          strokeWidth={1.5}
          strokeDasharray="3 3"
          style={{ fill: "none", stroke: color("gray") }}
        />
      ) : isGenuine(delivery) ? (
        <Mark kind="check" size={size} />
      ) : (
        <Emblem name="wastebasket" size={size} />
      )}
    </At>
  ));
}

/** Draws Alice's screen, whose origin is its center. */
function Screen({ game: { state, kept }, piece }: { readonly game: Game; readonly piece: number }) {
  return (
    <>
      <path d={`M-8 ${1.25 * piece} h16 l8 ${0.3 * piece} h-32 Z`} style={{ fill: EDGE }} />
      <rect
        x={-2.3 * piece}
        y={-1.25 * piece}
        width={4.6 * piece}
        height={2.5 * piece}
        rx={9}
        strokeWidth={5}
        style={{ fill: SCENERY.paper, stroke: state === "ruined" ? color("bad") : EDGE }}
      />
      {state === "ruined" ? (
        <Emblem name="skull" size={2 * piece} />
      ) : (
        numbersTo(8).map((number, i) => (
          <Chunk
            key={number}
            number={number}
            x={((i % 4) - 1.5) * piece}
            y={(Math.floor(i / 4) - 0.55) * piece}
            size={piece}
            look={NEEDED.includes(number) && !kept.includes(number) ? "missing" : "held"}
          />
        ))
      )}
      {state === "solved" && <Mark kind="check" x={2.3 * piece} y={-1.25 * piece} />}
    </>
  );
}

function HashList({ width, font }: { readonly width: number; readonly font: number }) {
  return (
    <>
      <Panel x={-0.38 * width} y={0} width={0.76 * width} height={4.7 * font} hue="orange" />
      <Text y={font} text="The publisher’s list of hashes" size={font} />
      {NEEDED.map((chunk, i) => (
        <At key={chunk} x={0.24 * width * (i - 1)} y={3 * font}>
          <Chunk number={chunk} x={-1.9 * font} size={1.8 * font} />
          <Text x={-0.2 * font} anchor="start" text={publishedHashOf(chunk)} size={font + 2} />
        </At>
      ))}
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [choices, setChoices] = useState<readonly boolean[]>([]);
  const game = gameAfter(choices);
  const { state, delivery } = game;
  const isWide = width > 500;
  const [font, person, piece] = isWide ? [20, 100, 36] : [13, 58, 24];
  const [left, middle, right] = [0.14 * width, 0.45 * width, 0.81 * width];
  const floor = 0.8 * height;
  const [level, row] = [floor - person / 2 - 1.3 * font, (floor + height) / 2];
  const sky = 0.47 * height;
  const buttons =
    state === "playing"
      ? [true, false].map((isKept) => ({
          label: isKept ? "Keep" : "Discard",
          emblem: isKept ? "inbox-tray" : "wastebasket",
          next: [...choices, isKept],
        }))
      : [{ label: "Start over", emblem: "video-game", next: [] }];
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <Scenery y={floor} width={width} height={height - floor} rx={12} fill={SCENERY.sand} />
      <At x={width / 2} y={10}>
        <HashList width={width} font={font} />
      </At>
      {delivery.sender === "Stranger" ? (
        <Emblem name="ghost" x={left} y={level} size={person} />
      ) : (
        <Person
          id={delivery.sender}
          x={left}
          y={level}
          size={person}
          mood={state === "playing" ? "happy" : MOODS[state]}
        />
      )}
      <Text x={left} y={floor - 0.6 * font} text={delivery.sender} size={font} />
      <Person id="Alice" x={right} y={level} size={person} mood={MOODS[state]} />
      <Text x={right} y={floor - 0.6 * font} text="Alice" size={font} />
      <At x={right} y={level - person / 2 - 1.6 * piece}>
        <Screen game={game} piece={piece} />
      </At>
      {state !== "solved" && (
        <>
          <Bubble x={left} y={level - person / 2 - 4} text={delivery.says} size={font} />
          <Arrow
            from={[left + 0.6 * person + 12, sky + piece]}
            to={[right - 2.6 * piece, sky + 0.4 * piece]}
            bend={0.6 * piece}
            hue={hueOf(delivery.chunk)}
            width={piece / 7}
          />
          <Chunk number={delivery.chunk} x={middle} y={sky} size={2 * piece} />
          <Text
            x={middle}
            y={floor - 3.8 * font}
            text="Alice computes its hash:"
            size={isWide ? 17 : 13}
          />
          <Chip
            x={middle}
            y={floor - 1.8 * font}
            text={hashOf(delivery.contents)}
            hue={state === "ruined" ? "bad" : state === "wasted" ? "good" : "gray"}
            size={1.4 * font}
          />
        </>
      )}
      {state === "solved" && (
        <Emblem name="video-game" x={middle} y={sky + piece} size={3 * piece} />
      )}
      {state === "playing" ? (
        <Text
          y={floor + 0.9 * font}
          x={width / 2}
          text={progressOf(choices)}
          size={isWide ? 17 : 13}
        />
      ) : (
        <Text
          y={floor + 0.9 * font}
          x={width / 2}
          text={verdictOn(game)}
          hue={state === "solved" ? "good" : "bad"}
          size={font}
        />
      )}
      <At x={isWide ? 80 : 33} y={row + (isWide ? 8 : 11)}>
        <Tally
          passed={choices.length - (state === "ruined" || state === "wasted" ? 1 : 0)}
          size={isWide ? 26 : 15}
        />
      </At>
      {buttons.map(({ label, emblem, next }, i) => (
        <At
          key={label}
          x={width / 2 + 9.4 * font * (i - (buttons.length - 1) / 2)}
          y={row + 0.8 * font}
        >
          <Button
            label={label}
            width={8.6 * font}
            height={isWide ? 44 : 36}
            onPress={() => setChoices(next)}
          >
            <Emblem name={emblem} x={-3.1 * font} size={1.4 * font} />
            <Text x={0.7 * font} text={label} size={font + 1} />
          </Button>
        </At>
      ))}
      <ExampleTag
        x={isWide ? width - 8 : middle}
        y={isWide ? height - 18 : 0.28 * height}
        anchor={isWide ? "end" : "middle"}
        size={13}
      />
      <Cheer when={state === "solved"} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    `Alice needs three chunks. The publisher’s hashes are ${NEEDED.map((chunk) => `${publishedHashOf(chunk)} for chunk ${chunk}`).join(", ")}.`,
  Picture,
} satisfies Drawing<null>;
