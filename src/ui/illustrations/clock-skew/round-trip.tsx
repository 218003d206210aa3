/**
 * This picture shows a reply that carries a replica's time, and the estimate from adding half of the round trip.
 * The learner can then stretch the trip and make its two directions unequal.
 */
import { useState } from "react";
import type { RoundTrip } from "../../../protocols/hybrid-logical-clocks/round-trip.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  ExampleTag,
  FAINT,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { estimate, checkGuess, TENTH } from "./parts/estimate.ts";
import { Face } from "./parts/Face.tsx";
import { readingOf, readout } from "./parts/Shop.tsx";

type Props = PictureProps<RoundTrip>;

const HINTS = {
  exact: null,
  fast: "That’s fast. What makes an answer old?",
  "not slow enough": "Slow, but not slow enough.",
  "short trip": "That’s the worst case for this trip.",
  "too slow": "Too slow! Even out the two ways a bit.",
  solved: "A longer trip allows a bigger error!",
};

const halfOf = ({ sent, received }: RoundTrip): number =>
  sent === null || received === null ? 0 : Math.round((received - sent) / 2 / TENTH) * TENTH;

const verdictOf = (error: number): string =>
  error === 0
    ? "guess: exact"
    : `guess: ${readout(Math.abs(error))} ${error < 0 ? "slow" : "fast"}`;

/** Draws the estimate as a sum, with each term in its color from the diagram. */
function Sum({ width, answer, guess, error }: { width: number } & ReturnType<typeof estimate>) {
  const isWide = width > 500;
  const terms: readonly { value: number; note: string; hue: Hue; sign?: string }[] = [
    { value: answer, note: "B’s answer", hue: "purple", sign: "+" },
    { value: guess - answer, note: "half the trip", hue: "orange", sign: "=" },
    { value: guess, note: verdictOf(error), hue: error === 0 ? "good" : "bad" },
  ];
  return terms.map(({ value, note, hue, sign }, i) => (
    <At key={hue} x={width * (0.2 + 0.3 * i)}>
      <Chip text={readout(value)} hue={hue} look="solid" size={isWide ? 28 : 19} />
      <Text y={isWide ? 38 : 29} text={note} hue={hue} size={isWide ? 17 : 13} />
      {sign && <Text x={0.15 * width} text={sign} size={isWide ? 32 : 20} />}
    </At>
  ));
}

function Picture({ facts, width, height, time, messages }: Props) {
  const { answered, received } = facts;
  const { nodeOf } = useEnvironment();
  const isWide = width > 500;
  const [size, icon] = isWide ? [18, 72] : [13, 46];
  const [upper, lower, board] = [0.22 * height, 0.56 * height, 0.76 * height];
  const [left, right] = [(isWide ? 0.29 : 0.33) * width, 0.87 * width];
  const [chosen, setChosen] = useState<number | null>(null);
  const [stretched, setStretched] = useState<number | null>(null);
  const half = halfOf(facts);
  // There is no trip to divide until the reply arrives, or if A’s clock was set back meanwhile.
  const trip = half > 0 ? (stretched ?? 2 * half) : 0;
  const outward = Math.min(trip, chosen ?? half);
  const result = estimate((answered ?? 0) - Math.max(0, half), trip, outward);
  const verdict = checkGuess(result.error, trip, -1.5 * half);
  const hint = HINTS[verdict];
  // The real trip fills half of the line, which leaves room to stretch it.
  const xOf = (delay: number) => left + ((right - left) * delay) / (4 * half);
  const middle = half > 0 ? xOf(outward) : left + (right - left) / 4;
  const end = half > 0 ? xOf(trip) : (left + right) / 2;
  const delays = Array.from({ length: trip / TENTH + 1 }, (_, i) => i * TENTH);
  const trips = [2, 3, 4].map((times) => times * half);
  const progressOf = (from: string, to: string) =>
    messages.find((one) => one.from === from && one.to === to)?.progress ?? 0;
  const out = answered === null ? progressOf("n1", "n2") : 1;
  const back = received === null ? progressOf("n2", "n1") : 1;
  // A stretched trip ends later on both clocks.
  const extra = half > 0 ? trip - 2 * half : 0;
  const readingAt = (id: string) => readingOf(nodeOf(id)?.clock, time) + extra;
  const parties = [
    { id: "n2", hue: "ink", y: upper },
    { id: "n1", hue: "orange", y: lower },
  ] as const;
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <rect y={board} width={width} height={height - board} style={{ fill: SCENERY.paper }} />
      {parties.map(({ id, hue, y }) => (
        <At key={id} y={y}>
          <path d={`M${0.21 * width} 0 H${width - 12}`} strokeWidth={3} style={{ stroke: FAINT }} />
          <Text x={0.11 * width} y={-icon / 2 - size} text={`Replica ${id}`} size={size} />
          <At x={0.11 * width}>
            <Face radius={icon / 2} reading={readingAt(id)} from={time + extra} hue="orange" />
          </At>
          <Chip
            x={0.11 * width}
            y={icon / 2 + size}
            text={readout(readingAt(id))}
            hue={hue}
            look="solid"
            size={size}
          />
        </At>
      ))}
      {out > 0 && (
        <>
          <Arrow
            from={[left, lower]}
            to={[middle, upper]}
            progress={out}
            gap={12}
            hue="blue"
            width={4}
          />
          {received !== null && (
            <Chip
              x={(left + middle) / 2 - (outward > 0 ? 0.4 * size : 0)}
              y={(upper + lower) / 2}
              text={`request\n${readout(outward)}`}
              hue="blue"
              size={size}
            />
          )}
        </>
      )}
      {answered !== null && (
        <>
          <Arrow from={[middle, upper]} to={[end, lower]} progress={back} hue="purple" width={4} />
          <Bubble
            x={middle}
            y={upper - 16}
            text={`It’s ${readout(result.answer)}.`}
            hue="purple"
            size={isWide ? size + 3 : size}
          />
        </>
      )}
      {received === null && (
        <Text
          x={width / 2}
          y={(board + height) / 2}
          text="How old will the reply be?"
          size={size + 4}
        />
      )}
      {half > 0 && (
        <>
          <Chip
            x={(middle + end) / 2 + 0.6 * size}
            y={(upper + lower) / 2}
            text={`reply\n${readout(trip - outward)}`}
            hue="purple"
            size={size}
          />
          <At y={0.63 * height}>
            <path
              d={`M${left} -7 v14 m0 -7 H${end} m0 -7 v14`}
              strokeWidth={4}
              style={{ fill: "none", stroke: color("orange") }}
            />
            <Chip
              x={(left + end) / 2}
              text={`round trip: ${readout(trip)}`}
              hue="orange"
              size={size}
            />
          </At>
          {(outward !== half || extra > 0) && (
            <ExampleTag x={width - 6} y={13} anchor="end" size={13} />
          )}
          <At y={0.85 * height}>
            <Sum width={width} {...result} />
          </At>
          <Thumb
            dial={createDial("The request’s delay", delays, [outward, setChosen], readout)}
            at={(delay) => [xOf(delay), upper]}
          />
          <Thumb
            dial={createDial("The round trip", trips, [trip, setStretched], readout)}
            at={(delay) => [xOf(delay), lower]}
          />
          {hint && (
            <Text
              x={0.6 * width}
              y={0.715 * height}
              text={hint}
              hue={verdict === "solved" ? "good" : "bad"}
              size={size}
            />
          )}
          <Cheer when={verdict === "solved"} />
        </>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.answered === null || facts.received === null
      ? "n1 sends an update to n2 and waits for the reply."
      : `n2 answers ${readout(facts.answered)}. Adding half the round trip, ${readout(halfOf(facts))}, gives ${readout(facts.answered + halfOf(facts))}.`,
  Picture,
} satisfies Drawing<RoundTrip>;
