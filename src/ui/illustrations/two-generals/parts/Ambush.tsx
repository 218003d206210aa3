/** The enemy's plan in the final challenge: a timeline with a row for each unlocked round, and a slider for each general's trips. */
import type { Valley } from "../../../../protocols/two-generals/valley.ts";
import {
  At,
  color,
  EDGE,
  Emblem,
  Explained,
  Handle,
  Panel,
  SCENERY,
  shade,
  SURFACE,
  Text,
  useEnvironment,
  type PictureProps,
} from "../../kit/index.ts";

/** The length of the timeline, in simulated µs. It covers the longest night in final-challenge.md, which is 5 s. */
const SPAN = 5_600_000;
/** When the road closes, for each option of the last question in final-challenge.md. */
const CLOSINGS = [undefined, 2_000_000, 3_200_000, 4_000_000, 4_800_000];
/** When each round's night ends in final-challenge.md. Round n has n acks. */
const DAWNS = [2_500_000, 3_500_000, 6_000_000];
/** The longest trip that final-challenge.md offers. */
const LONGEST = 1_600_000;
/** The distance between rows on a laptop, for one, two, and three rounds. */
const PITCHES = [52, 42, 26];
/** The seconds that the time axis labels. */
const SECONDS = [1, 2, 3, 4, 5, 6];
/** Each general's trips have the color of that general's shirt. */
const HUES = ["cyan", "indigo"] as const;

type Trips = NonNullable<Valley["trips"]>;

interface RoundProps {
  readonly round: number;
  readonly trips: Trips;
  readonly pitch: number;
  readonly dusk: number;
  readonly closes: number | undefined;
  readonly xOf: (at: number) => number;
}

/** Draws the trips that start in one round, up to its dawn. The row is centered on y = 0. */
function Round({ round, trips, pitch, dusk, closes, xOf }: RoundProps) {
  const dawn = DAWNS[round]!;
  const deadline = Math.min(dawn, closes ?? dawn);
  const startOf = (i: number) => dusk + Math.ceil(i / 2) * trips[0] + Math.floor(i / 2) * trips[1];
  const sent = [...Array(round + 2).keys()].filter((i) => startOf(i) < deadline);
  const half = pitch / 2;
  const bar = Math.min(half - 2.5, 15);
  const right = xOf(dusk + SPAN);
  return (
    <>
      <rect
        x={xOf(dawn)}
        y={1.5 - half}
        width={right - xOf(dawn)}
        height={pitch - 3}
        style={{ fill: SCENERY.dawn }}
      />
      {sent.map((i) => {
        const x = xOf(startOf(i));
        const length = xOf(startOf(i + 1)) - x;
        const isLate = startOf(i + 1) > deadline;
        // The label goes in the longest stretch that no line crosses.
        const lines = [deadline, dawn].map(xOf).filter((at) => x < at && at < x + length);
        const edges = [x, ...lines, x + length];
        const [from, to] = edges
          .slice(1)
          .map((edge, j) => [edges[j]!, edge] as const)
          .reduce((one, other) => (other[1] - other[0] > one[1] - one[0] ? other : one));
        const [name, short] = i === 0 ? ["plan", "P"] : [`ack ${i}`, String(i)];
        return (
          <g key={i}>
            <Explained as={isLate && "Red trip: this message doesn’t arrive in time"}>
              <rect
                x={x}
                y={-bar}
                width={length - 1}
                height={2 * bar}
                rx={5}
                style={{ fill: shade(isLate ? "bad" : HUES[i % 2]!) }}
              />
            </Explained>
            <Text
              x={(from + to) / 2}
              text={to - from > 38 ? name : short}
              size={to - from > 60 && pitch > 40 ? 17 : 13}
              fill={SURFACE}
            />
          </g>
        );
      })}
      {deadline < dawn && (
        <path
          d={`M${xOf(deadline)} ${-half} v${pitch}`}
          strokeWidth={3}
          style={{ stroke: color("bad") }}
        />
      )}
      <At x={xOf(dawn)}>
        <Explained as="Dawn: the deadline for every message">
          <g strokeWidth={1.2} style={{ fill: "var(--star)", stroke: EDGE }}>
            <rect x={-1.5} y={0.5 - half} width={3} height={pitch - 1} />
            <circle r={right < 500 ? 3.5 : 6.5} />
          </g>
        </Explained>
        {startOf(sent.length) <= dawn && right - xOf(dawn) > 50 && (
          <Text x={11} anchor="start" text="dawn" size={pitch > 40 ? 17 : 13} />
        )}
      </At>
    </>
  );
}

/** Draws a slider for each general whose trips the learner can change, on the grass in front of the city. */
function Sliders({ facts: { trips, generals }, width, height }: PictureProps<Valley>) {
  const { dialFor } = useEnvironment();
  const sliders = generals
    .map((id, i) => ({ id, i, setting: `latency ${id}>${generals[1 - i]}` }))
    .filter(({ setting }) => dialFor(setting))
    .toReversed();
  const [margin, label, pitch, size] = width < 500 ? [6, 136, 25, 13] : [140, 168, 34, 16];
  const length = width - 2 * margin - label - 24;
  const xOf = (trip: number) => label + (length * trip) / LONGEST;
  return (
    <At x={margin} y={(width < 500 ? 0.545 : 0.6) * height}>
      <Panel x={0} y={0} width={width - 2 * margin} height={sliders.length * pitch + 4} />
      {sliders.map(({ id, i, setting }, row) => {
        const y = 2 + pitch * (row + 0.5);
        return (
          <g key={id}>
            <Text
              x={10}
              y={y}
              anchor="start"
              text={`${id}’s trips: ${trips![i]! / 1e6} s`}
              size={size}
            />
            <path
              d={`M${label} ${y} H${xOf(trips![i]!)}`}
              strokeWidth={10}
              style={{ stroke: shade(HUES[i]!) }}
            />
            <Handle setting={setting} at={(trip) => [xOf(trip), y]} />
          </g>
        );
      })}
    </At>
  );
}

export function Ambush(props: PictureProps<Valley>) {
  const { facts, width, time } = props;
  const { trips, dusk, dawn } = facts;
  const { dialFor, plan, isPlanning } = useEnvironment();
  if (!trips || !plan) return null;
  const closes = CLOSINGS[plan[2]!];
  const hasRoadblock = closes !== undefined || dialFor("roadblock") !== null;
  // In final-challenge.md, round 2 unlocks Alice's trips, and round 3 unlocks the roadblock.
  const unlocked = hasRoadblock ? DAWNS.length : dialFor("latency g1>g2") ? 2 : 1;
  const dawns = DAWNS.filter((at, round) => round < unlocked || at <= dawn);
  const pitch = width < 500 ? 23 : PITCHES[dawns.length - 1]!;
  const top = 11.5 + pitch / 2;
  const road = top + pitch * dawns.length;
  const axis = road + (hasRoadblock ? 12 : 0.5 - pitch / 2);
  const [left, size] = width < 500 ? [68, 13] : [116, 16];
  const xOf = (at: number) => left + (width - left - 12) * Math.min(1, (at - dusk) / SPAN);
  return (
    <>
      <Panel x={6} y={6} width={width - 12} height={axis + 14} />
      {SECONDS.map((second) => (
        <At key={second} x={xOf(second * 1e6)} y={axis}>
          <path d="M0 0 v3" strokeWidth={1.5} style={{ stroke: color("gray") }} />
          <Text y={11} text={`${second} s`} hue="gray" size={13} />
        </At>
      ))}
      {hasRoadblock && (
        <Text
          x={14}
          y={road}
          anchor="start"
          text={
            width < 500 ? "Road" : `Road: ${closes === undefined ? "open" : `${closes / 1e6} s`}`
          }
          hue="gray"
          size={size}
        />
      )}
      {closes === undefined ? (
        hasRoadblock && <Emblem name="construction" x={left + 38} y={road} size={24} />
      ) : (
        <>
          <path
            d={`M${width - 14} ${road} H${xOf(closes)} v${-pitch / 2}`}
            strokeWidth={3}
            style={{ fill: "none", stroke: color("bad") }}
          />
          <Emblem name="construction" x={xOf(closes) - (isPlanning ? 28 : 0)} y={road} size={24} />
        </>
      )}
      {dawns.map((at, round) => (
        <At key={at} y={top + pitch * round} opacity={isPlanning || at === dawn ? 1 : 0.35}>
          <Text x={14} anchor="start" text={`Round ${round + 1}`} size={size} />
          <Round {...{ round, trips, pitch, dusk, closes, xOf }} />
          {!isPlanning && at === dawn && time > dusk && (
            <path
              d={`M${left} ${pitch / 2 - 0.5} H${xOf(Math.min(time, dawn))}`}
              strokeWidth={3}
              style={{ stroke: color("orange") }}
            />
          )}
        </At>
      ))}
      <Handle
        setting="roadblock"
        at={(option) => [option === 0 ? left + 10 : xOf(CLOSINGS[option]!), road]}
        isBare
      />
      {isPlanning && <Sliders {...props} />}
    </>
  );
}
