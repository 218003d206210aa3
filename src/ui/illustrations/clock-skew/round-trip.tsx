/** This picture shows a replica asking a server for the time, and then adding half of the round trip to the answer. */
import type { RoundTrip } from "../../../protocols/hybrid-logical-clocks/round-trip.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  ExampleTag,
  color,
  Emblem,
  FAINT,
  SCENERY,
  Text,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { readout } from "./parts/Shop.tsx";

type Props = PictureProps<RoundTrip>;

const halfOf = ({ asked, received }: RoundTrip): number => (received - asked) / 2;

/** Draws the estimate as a sum, with each term in its color from the diagram. */
function Sum({ facts, width }: Props) {
  const isWide = width > 500;
  const half = halfOf(facts);
  const terms: readonly { value: number; note: string; hue: Hue; sign?: string }[] = [
    { value: facts.answered, note: "the answer", hue: "purple", sign: "+" },
    { value: half, note: "half the trip", hue: "orange", sign: "=" },
    { value: facts.answered + half, note: `± ${readout(half)}`, hue: "good" },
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
  const { facts, width, height, time } = props;
  const { asked, answered, received } = facts;
  const isWide = width > 500;
  const [size, icon] = isWide ? [18, 76] : [13, 46];
  const [server, replica, board] = [0.18 * height, 0.56 * height, 0.76 * height];
  const [left, right] = [0.26 * width, 0.92 * width];
  const middle = (left + right) / 2;
  const back = (time - answered) / (received - answered);
  const parties = [
    { name: "Time server", emblem: "alarm-clock", y: server },
    { name: "Replica n1", emblem: "convenience-store", y: replica },
  ] as const;
  const spans = [
    { from: middle, y: replica, hue: "orange", text: `half: ${readout(halfOf(facts))}` },
    { from: left, y: 0.68 * height, hue: "blue", text: `round trip: ${readout(received - asked)}` },
  ] as const;
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.sky }} />
      <rect y={board} width={width} height={height - board} style={{ fill: SCENERY.paper }} />
      {parties.map(({ name, emblem, y }) => (
        <At key={name} y={y}>
          <path d={`M${0.21 * width} 0 H${width - 12}`} strokeWidth={3} style={{ stroke: FAINT }} />
          <Emblem name={emblem} x={0.12 * width} y={-8} size={icon} />
          <Text x={0.12 * width} y={icon / 2 + 6} text={name} size={size} />
        </At>
      ))}
      {time > asked && (
        <>
          <Arrow
            from={[left, replica]}
            to={[middle, server]}
            progress={Math.min(1, (time - asked) / (answered - asked))}
            hue="blue"
            width={4}
          />
          <Chip
            x={(left + middle) / 2}
            y={(server + replica) / 2}
            text="What time is it?"
            hue="blue"
            size={size}
          />
        </>
      )}
      {time > answered && (
        <>
          <Arrow
            from={[middle, server]}
            to={[right, replica]}
            progress={back}
            hue="purple"
            width={4}
          />
          <Bubble
            x={middle}
            y={server - 6}
            text={`It’s ${readout(answered)}.`}
            hue="purple"
            size={size + 3}
          />
        </>
      )}
      {time < received && (
        <Text
          x={width / 2}
          y={(board + height) / 2}
          text={`true time: ${readout(time)}`}
          size={isWide ? 28 : 19}
        />
      )}
      {time > answered && time < received && (
        <Chip
          x={middle + back * (right - middle)}
          y={server + back * (replica - server) + size}
          text={readout(answered)}
          hue="purple"
          look="solid"
          size={size}
        />
      )}
      {time >= received && (
        <>
          <path
            d={`M${middle} ${server + 12} V${replica}`}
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
            <Sum {...props} />
          </At>
        </>
      )}
      <ExampleTag x={width - 8} y={2 * size} anchor="end" size={size} isStacked />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `This is an example, not this run. The server answers ${readout(facts.answered)}. Adding half the round trip, ${readout(halfOf(facts))}, gives ${readout(facts.answered + halfOf(facts))}.`,
  Picture,
} satisfies Drawing<RoundTrip>;
