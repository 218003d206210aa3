/** This picture shows a reply that carries a replica's time, and the estimate from adding half of the round trip. The learner can then make the two directions unequal. */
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
import { estimate, TENTH } from "./parts/estimate.ts";
import { Face } from "./parts/Face.tsx";
import { readingOf, readout } from "./parts/Shop.tsx";

type Props = PictureProps<RoundTrip>;

const halfOf = ({ sent, received }: RoundTrip): number =>
  sent === null || received === null ? 0 : Math.round((received - sent) / 2 / TENTH) * TENTH;

const verdictOf = (error: number): string =>
  error === 0
    ? "guess: exact"
    : `guess: ${readout(Math.abs(error))} ${error < 0 ? "slow" : "fast"}`;

/** Draws the estimate as a sum, with each term in its color from the diagram. */
function Sum({ facts, width, answer, guess, error }: Props & ReturnType<typeof estimate>) {
  const isWide = width > 500;
  const half = halfOf(facts);
  const terms: readonly { value: number; note: string; hue: Hue; sign?: string }[] = [
    { value: answer, note: "the reply", hue: "purple", sign: "+" },
    { value: half, note: "half the trip", hue: "orange", sign: "=" },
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

function Picture(props: Props) {
  const { facts, width, height, time, messages } = props;
  const { answered, received } = facts;
  const { nodeOf } = useEnvironment();
  const isWide = width > 500;
  const [size, icon] = isWide ? [18, 72] : [13, 46];
  const [upper, lower, board] = [0.22 * height, 0.56 * height, 0.76 * height];
  const [left, right] = [0.36 * width, 0.85 * width];
  const [chosen, setChosen] = useState<number | null>(null);
  const half = halfOf(facts);
  // There is no trip to divide until the reply arrives, or if A’s clock was set back meanwhile.
  const outward = half > 0 ? (chosen ?? half) : half;
  const result = estimate((answered ?? 0) - half, 2 * half, outward);
  const xOf = (delay: number) => left + ((right - left) * delay) / (2 * half);
  const middle = half > 0 ? xOf(outward) : (left + right) / 2;
  const delays = Array.from({ length: (2 * half) / TENTH + 1 }, (_, i) => i * TENTH);
  const progressOf = (from: string, to: string) =>
    messages.find((one) => one.from === from && one.to === to)?.progress ?? 0;
  const out = answered === null ? progressOf("n1", "n2") : 1;
  const back = received === null ? progressOf("n2", "n1") : 1;
  const readingAt = (id: string) => readingOf(nodeOf(id)?.clock, time);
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
            <Face radius={icon / 2} reading={readingAt(id)} from={time} hue="orange" />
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
              x={(left + middle) / 2}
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
          <Arrow
            from={[middle, upper]}
            to={[right, lower]}
            progress={back}
            hue="purple"
            width={4}
          />
          <Bubble
            x={middle}
            y={upper - 16}
            text={`It’s ${readout(result.answer)}.`}
            hue="purple"
            size={size + 3}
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
            x={(middle + right) / 2}
            y={(upper + lower) / 2}
            text={`reply\n${readout(2 * half - outward)}`}
            hue="purple"
            size={size}
          />
          <At y={0.63 * height}>
            <path
              d={`M${left} -7 v14 m0 -7 H${right} m0 -7 v14`}
              strokeWidth={4}
              style={{ fill: "none", stroke: color("orange") }}
            />
            <Chip
              x={(left + right) / 2}
              text={`round trip: ${readout(2 * half)}`}
              hue="orange"
              size={size}
            />
          </At>
          {outward !== half && <ExampleTag x={width - 6} y={board - 14} anchor="end" size={13} />}
          <At y={0.85 * height}>
            <Sum {...props} {...result} />
          </At>
          <Thumb
            dial={createDial("The request’s delay", delays, [outward, setChosen], readout)}
            at={(delay) => [xOf(delay), upper]}
          />
          {Math.abs(result.error) === half && (
            <Text
              x={result.error < 0 ? 0.76 * width : 0.47 * width}
              y={upper - 2.4 * size}
              text={
                result.error < 0
                  ? "Worst case, and\nA can’t tell!"
                  : "That’s fast.\nTry the other way."
              }
              hue={result.error < 0 ? "good" : "warning"}
              size={size}
            />
          )}
          <Cheer when={result.error === -half} />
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
