/** A clock climbs a hill whose height is its reading, and plants a flag for each write. */
import type { Readings, Stamped } from "../../../protocols/hybrid-logical-clocks/readings.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  Handle,
  hueOf,
  Mark,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { readingOf } from "./parts/Shop.tsx";

type Props = PictureProps<Readings>;

/** The seconds that fit across the picture and up it. */
const RANGES = { stepping: [3, 6], slewing: [8, 9.5], plateau: [6, 7], freeze: [6, 8.5] } as const;
/** These times match runs/4-challenge.txt. */
const TYPO_AT = 1.1e6;
const TARGETS = [
  { at: 2.3e6, isFrozen: true },
  { at: 3.8e6, isFrozen: true },
  { at: 4.8e6, isFrozen: false },
];
const OFFSETS = Array.from({ length: 11 }, (_, i) => i * 500_000);
const SAMPLES = 240;

function heightAt({ clocks, memories }: Readings, time: number): number {
  const wall = readingOf(
    clocks.findLast(({ since }) => since <= time),
    time,
  );
  return Math.max(wall, memories.findLast(({ at }) => at <= time)?.reading ?? 0);
}

function layoutOf({ facts, width, height }: Props) {
  const [across, up] = RANGES[facts.topic];
  const size = width > 500 ? 19 : 13;
  const [left, floor] = [2.6 * size, height - 3 * size];
  const place = (at: number, reading: number): Point => [
    left + ((width - left - 2 * size) * at) / across / 1e6,
    floor - (floor - 10) * Math.max(0, Math.min(1, reading / up / 1e6)),
  ];
  return { across, up, size, left, floor, place };
}

function Axes(props: Props) {
  const { across, up, size, left, floor, place } = layoutOf(props);
  const ticks = { size: Math.max(13, size - 4), hue: "gray" } as const;
  return (
    <>
      <rect y={floor} width={props.width} height={3 * size} style={{ fill: SCENERY.paper }} />
      <path
        d={`M${left} ${floor} L${place(across * 1e6, across * 1e6).join(" ")}`}
        strokeWidth={2.5}
        strokeDasharray="3 8"
        style={{ stroke: EDGE }}
      />
      {Array.from({ length: across + 1 }, (_, i) => (
        <Text key={i} x={place(i * 1e6, 0)[0]} y={floor + 0.8 * size} text={`${i} s`} {...ticks} />
      ))}
      {[2, 4, 6]
        .filter((i) => i < up)
        .map((i) => (
          <Text key={i} x={left / 2} y={place(0, i * 1e6)[1]} text={`${i} s`} {...ticks} />
        ))}
      <Text x={8} y={size} anchor="start" text="↑ what the clock says" size={size} />
      <Text x={8} y={floor + 2.2 * size} anchor="start" text="true time →" size={size} />
      <Text
        x={props.width - 8}
        y={floor + 2.2 * size}
        anchor="end"
        text="dotted line: a perfect clock"
        {...ticks}
      />
    </>
  );
}

/** Returns a flagpole's height in ems. The exercise's four flags alternate between the sides so that they don't collide. */
function riseOf({ topic }: Readings, index: number): number {
  if (index % 2 === 0) return 2.6;
  return { stepping: 2.6, slewing: 4.8, plateau: 5.6, freeze: -1.9 }[topic];
}

function Flag({
  write,
  rise,
  size,
}: {
  readonly write: Stamped;
  readonly rise: number;
  readonly size: number;
}) {
  const hue = write.isLost ? "bad" : hueOf(write.value);
  return (
    <>
      <path d={`M0 0 V${-rise}`} strokeWidth={3} style={{ stroke: color(hue) }} />
      <circle r={size / 2.6} strokeWidth={2} style={{ fill: color(hue), stroke: SURFACE }} />
      <Chip
        y={-rise}
        text={`${write.value}${write.isLost ? " lost!" : ""}\n${write.stamp}`}
        hue={hue}
        look="solid"
        size={size}
      />
    </>
  );
}

/** Draws the exercise's goal for each of Bob's prices, and the handle for A's clock. */
function Targets(props: Props) {
  const { size, floor, place } = layoutOf(props);
  const offset = useEnvironment().dialFor("clock n1", OFFSETS)?.value;
  const handleAt = (ahead: number): Point => place(TYPO_AT, TYPO_AT + ahead);
  const [handleX, handleY] = handleAt(offset ?? 0);
  return (
    <>
      {TARGETS.map(({ at, isFrozen }) => {
        const write = props.facts.writes.find((one) => one.at === at);
        const wasFrozen = write !== undefined && write.reading > at;
        return (
          <At key={at} x={place(at, 0)[0]} y={floor - size}>
            {write ? (
              <Mark
                y={-1.7 * size}
                size={1.5 * size}
                kind={wasFrozen === isFrozen ? "check" : "cross"}
              />
            ) : (
              <>
                <path
                  d={`M0 0 V${5 * size - floor}`}
                  strokeWidth={2}
                  strokeOpacity={0.3}
                  style={{ stroke: EDGE }}
                />
                <Emblem y={5 * size - floor} name={isFrozen ? "ice" : "sun"} size={3 * size} />
              </>
            )}
            <Chip
              text={isFrozen ? "stuck" : "free"}
              hue={isFrozen ? "blue" : "orange"}
              size={size}
            />
          </At>
        );
      })}
      <Text x={place(1.5e6, 0)[0]} y={floor - 0.8 * size} text="Goal:" size={size} />
      {props.time < TYPO_AT && (
        <Chip
          x={handleX + 18}
          y={handleY}
          anchor="start"
          text="A’s clock"
          hue="purple"
          size={size}
        />
      )}
      {/* The handle stays after the typo, so that the learner can try again after a miss. */}
      <Handle setting="clock n1" stops={OFFSETS} at={handleAt} isBare={props.time >= TYPO_AT} />
    </>
  );
}

/** Draws a level line from the first write's flag, and the second write's author, who compares the two. */
function Comparison(props: Props) {
  const { size, floor, place } = layoutOf(props);
  const [typo, fix] = props.facts.writes;
  const isLevel = props.facts.topic === "plateau";
  const victory = isLevel ? "Same time, but\nmy counter wins!" : "My fix looks newer,\nso it wins!";
  return (
    <>
      {typo && fix && !isLevel && (
        <path
          d={`M${place(typo.at, typo.reading).join(" ")} H${place(fix.at, 0)[0]} V${place(0, fix.reading)[1]}`}
          strokeWidth={2}
          style={{ fill: "none", stroke: color(hueOf(typo.value)) }}
        />
      )}
      {fix && isLevel && (
        <Text
          x={place(2.15e6, 0)[0]}
          y={place(0, fix.reading)[1] + 1.1 * size}
          text="Time is stuck."
          size={size}
        />
      )}
      <At x={0.81 * props.width} y={floor - 2.7 * size}>
        <Person
          id={isLevel ? "c2" : "c1"}
          size={5.6 * size}
          mood={fix ? (fix.isLost ? "sad" : "happy") : "neutral"}
        />
        {fix && (
          <Bubble
            x={-2.3 * size}
            side="left"
            text={fix.isLost ? "My fix looks older\nthan my typo!" : victory}
            hue={fix.isLost ? "bad" : "good"}
            size={size}
          />
        )}
      </At>
    </>
  );
}

function Picture(props: Props) {
  const { facts, width, height, time } = props;
  const { across, size, left, floor, place } = layoutOf(props);
  const now = Math.min(time, across * 1e6);
  const ridge = Array.from({ length: SAMPLES + 1 }, (_, i) =>
    Math.min(now, (across * 1e6 * i) / SAMPLES),
  ).map((at) => place(at, heightAt(facts, at)));
  const [x, y] = ridge.at(-1)!;
  const hasLoss = facts.writes.some(({ isLost }) => isLost);
  const frozen = facts.memories.map(
    ({ at, reading }) => `M${place(at, reading).join(" ")} H${place(Math.min(now, reading), 0)[0]}`,
  );
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <polygon
        points={[[left, floor], ...ridge, [x, floor]].join(" ")}
        style={{ fill: hasLoss ? tint("bad", 0.25) : SCENERY.grass }}
      />
      <polyline
        points={ridge.join(" ")}
        strokeWidth={5}
        style={{ fill: "none", stroke: color(hasLoss ? "bad" : "green") }}
      />
      <path d={frozen.join(" ")} strokeWidth={11} style={{ stroke: color("cyan") }} />
      <Axes {...props} />
      {facts.topic !== "freeze" && <Comparison {...props} />}
      {/* In the exercise, B's climber would look like part of the handle for A's clock. */}
      {(facts.topic !== "freeze" || time >= TYPO_AT) && (
        <Emblem name="alarm-clock" x={x} y={y - 1.5 * size} size={3.2 * size} />
      )}
      {facts.writes.slice(0, 4).map((write, i) => {
        const [flagX, flagY] = place(write.at, write.reading);
        return (
          <At key={i} x={flagX} y={flagY}>
            <Flag write={write} size={size} rise={riseOf(facts, i) * size} />
          </At>
        );
      })}
      {facts.topic === "freeze" && <Targets {...props} />}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    [
      "The hill’s height is the clock’s reading over time.",
      ...facts.writes.map(
        ({ value, stamp, isLost }) => `${value} is stamped ${stamp}${isLost ? " and lost" : ""}.`,
      ),
    ].join(" "),
  Picture,
} satisfies Drawing<Readings>;
