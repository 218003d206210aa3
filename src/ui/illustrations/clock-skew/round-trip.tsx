/** This picture shows a reply that carries a replica's time, and the estimate from adding half of the round trip. */
import type { RoundTrip } from "../../../protocols/hybrid-logical-clocks/round-trip.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  Emblem,
  FAINT,
  SCENERY,
  Text,
  useEnvironment,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { readingOf, readout } from "./parts/Shop.tsx";

type Props = PictureProps<RoundTrip>;

const halfOf = ({ sent, received }: RoundTrip): number =>
  sent === null || received === null ? 0 : (received - sent) / 2;

/** Draws the estimate as a sum, with each term in its color from the diagram. */
function Sum({ facts, width, answered }: Props & { readonly answered: number }) {
  const isWide = width > 500;
  const half = halfOf(facts);
  const terms: readonly { value: number; note: string; hue: Hue; sign?: string }[] = [
    { value: answered, note: "the reply", hue: "purple", sign: "+" },
    { value: half, note: "half the trip", hue: "orange", sign: "=" },
    { value: answered + half, note: `now, ± ${readout(half)}`, hue: "good" },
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
  const [size, icon] = isWide ? [18, 76] : [13, 46];
  const [upper, lower, board] = [0.18 * height, 0.56 * height, 0.76 * height];
  const [left, right] = [0.26 * width, 0.92 * width];
  const middle = (left + right) / 2;
  const progressOf = (from: string, to: string) =>
    messages.find((one) => one.from === from && one.to === to)?.progress ?? 0;
  const out = answered === null ? progressOf("n1", "n2") : 1;
  const back = received === null ? progressOf("n2", "n1") : 1;
  const parties = [
    { id: "n2", hue: "ink", y: upper },
    { id: "n1", hue: "orange", y: lower },
  ] as const;
  const spans = [
    { from: middle, y: lower, hue: "orange", text: `half: ${readout(halfOf(facts))}` },
    {
      from: left,
      y: 0.68 * height,
      hue: "blue",
      text: `round trip: ${readout(2 * halfOf(facts))}`,
    },
  ] as const;
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.sky }} />
      <rect y={board} width={width} height={height - board} style={{ fill: SCENERY.paper }} />
      {parties.map(({ id, hue, y }) => (
        <At key={id} y={y}>
          <path d={`M${0.21 * width} 0 H${width - 12}`} strokeWidth={3} style={{ stroke: FAINT }} />
          <Emblem name="convenience-store" x={0.12 * width} y={-8} size={icon} />
          <Chip
            x={0.12 * width}
            y={-icon / 2 - 4}
            text={readout(readingOf(nodeOf(id)?.clock, time))}
            hue={hue}
            look="solid"
            size={1.3 * size}
          />
          <Text x={0.12 * width} y={icon / 2 + 6} text={`Replica ${id}`} size={size} />
        </At>
      ))}
      {out > 0 && (
        <>
          <Arrow from={[left, lower]} to={[middle, upper]} progress={out} hue="blue" width={4} />
          <Chip
            x={(left + middle) / 2}
            y={(upper + lower) / 2}
            text="New price"
            hue="blue"
            size={size}
          />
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
            y={upper - 6}
            text={`Got it at ${readout(answered)}.`}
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
      {answered !== null && received !== null && (
        <>
          <path
            d={`M${middle} ${upper + 12} V${lower}`}
            strokeWidth={2}
            strokeDasharray="3 7"
            style={{ stroke: color("gray") }}
          />
          {spans.map(({ from, y, hue, text }) => (
            <At key={hue} y={y}>
              <path
                d={`M${from} -7 v14 m0 -7 H${right} m0 -7 v14`}
                strokeWidth={4}
                style={{ fill: "none", stroke: color(hue) }}
              />
              <Chip x={(from + right) / 2} text={text} hue={hue} size={size} />
            </At>
          ))}
          <At y={0.85 * height}>
            <Sum {...props} answered={answered} />
          </At>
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
