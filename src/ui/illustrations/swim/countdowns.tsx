/** Each silent player drifts along a timeline until they speak up or the suspicion timeout expires. */
import type { Outage, Outages } from "../../../protocols/swim/outages.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Handle,
  Person,
  SCENERY,
  Scenery,
  Text,
  Timer,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Tube } from "./parts/Tube.tsx";

const SECOND = 1_000_000;
/** The length of the time axis, in seconds. */
const SPAN = 20;
const MARGIN = 22;
/** The exercise, which has the only tall picture, asks for a verdict by this time. */
const DEADLINE = 18 * SECOND;
/** When the exercise's two countdowns start. Its list of events in lesson.md checks these times. */
const STARTS = [2.775 * SECOND, 4.003 * SECOND];
/** The toy's goals count a verdict after this time as slow. */
const SLOW_AFTER = 15 * SECOND;
/** The rows of a track, as fractions of its height. */
const ROWS = { player: 0.25, silence: 0.54, timeout: 0.73, label: 0.9 };
/** Ice is lighter than the water in both themes. */
const ICE = `light-dark(${SCENERY.paper}, ${tint("cyan", 0.45)})`;
const SETTING = "set multiplier";

const seconds = (micros: number): string => `${+(micros / SECOND).toFixed(1)} s`;

const spanOf = (micros: number, isForChild: boolean): string =>
  isForChild ? `${Math.round(micros / SECOND)} seconds` : seconds(micros);

interface Scale {
  readonly width: number;
  /** The height of one player's track. */
  readonly track: number;
  readonly font: number;
  readonly xOf: (time: number) => number;
}

interface TimeoutProps extends Scale {
  readonly from: number;
  readonly to: number;
  /** The time that the countdown has reached, or null once there is a verdict. */
  readonly now: number | null;
  readonly note?: string;
}

/** Draws the timeout as a pool rope with one float per second. */
function Timeout({ from, to, now, note = "", track, font, xOf }: TimeoutProps) {
  const { isForChild } = useEnvironment();
  const y = ROWS.timeout * track;
  const second = xOf(SECOND) - xOf(0);
  return (
    <>
      <path
        d={`M${xOf(from)} ${y} H${xOf(to)} V${ROWS.silence * track + 0.07 * track}`}
        strokeWidth={3}
        style={{ fill: "none", stroke: color("orange") }}
      />
      {Array.from({ length: Math.round((to - from) / SECOND) }, (_, i) => (
        <rect
          key={i}
          x={xOf(from) + i * second + 1}
          y={y - 7}
          width={second - 2}
          height={14}
          rx={6}
          style={{ fill: color("orange") }}
        />
      ))}
      {now !== null && <Timer x={xOf(now)} y={y} size={24} left={(to - now) / (to - from)} />}
      <Text
        x={xOf(from)}
        y={ROWS.label * track}
        anchor="start"
        size={font}
        text={`${isForChild ? "" : "timeout: "}${spanOf(to - from, isForChild)}${note}`}
      />
    </>
  );
}

interface TrackProps extends Scale {
  readonly outage: Outage;
  readonly time: number;
  readonly hasDeadline: boolean;
}

function Track({ outage, time, hasDeadline, ...scale }: TrackProps) {
  const { isForChild } = useEnvironment();
  const { width, track, font, xOf } = scale;
  const { member, kind, from, to, countdown, verdict } = outage;
  const isCrashed = kind === "crashed";
  const isMistake = !isCrashed && verdict?.isOut === true;
  const isOverdue = hasDeadline && time >= DEADLINE && isCrashed && !verdict;
  const isSlow = !hasDeadline && verdict !== null && verdict.at > SLOW_AFTER;
  const mood = isCrashed ? "asleep" : isMistake ? "sad" : verdict ? "happy" : "worried";
  const [x, size] = [xOf(verdict?.at ?? time), 0.4 * track];
  const side = x > 0.55 * width ? -1 : 1;
  const [silence, mistake, rescue] = isForChild
    ? [isCrashed ? "asleep" : "daydream", "Oops, crossed off!", "Still playing!"]
    : [`${member} ${isCrashed ? "crashed" : "is frozen"}`, "Kicked out: −$20", "Stays in!"];
  const result = !verdict
    ? "Still in: too slow!"
    : isMistake
      ? mistake
      : !verdict.isOut
        ? rescue
        : isForChild
          ? `Took ${spanOf(verdict.at - from, true)}`
          : `Out at ${seconds(verdict.at)}`;
  return (
    <>
      <rect
        x={xOf(from)}
        y={(ROWS.silence - 0.07) * track}
        width={Math.max(4, xOf(to ?? time) - xOf(from))}
        height={0.14 * track}
        rx={6}
        style={{ fill: isCrashed ? SCENERY.wall : ICE }}
      />
      <Text x={xOf(from) + 8} y={ROWS.silence * track} anchor="start" text={silence} size={font} />
      {countdown && (
        <Timeout {...scale} {...countdown} now={verdict ? null : Math.min(time, countdown.to)} />
      )}
      <g transform={`translate(${x} ${ROWS.player * track})`}>
        <Person id={member} size={size} mood={mood} />
        {!isForChild && <Tube size={size} isFlat={isCrashed || isMistake} />}
        {(verdict || isOverdue) && (
          <Chip
            x={side * 0.62 * size}
            y={-4}
            anchor={side > 0 ? "start" : "end"}
            text={result}
            hue={isMistake || isOverdue ? "bad" : isSlow ? "warning" : "good"}
            look="solid"
            size={font + 2}
          />
        )}
      </g>
    </>
  );
}

function Picture({ facts, time, width, height }: PictureProps<Outages>) {
  const xOf = (at: number) => MARGIN + (width - 2 * MARGIN) * Math.min(1, at / SECOND / SPAN);
  const isTall = height > 250;
  const shore = height - 26;
  const track = shore / (isTall ? 2 : 1);
  const scale = { width, track, xOf, font: width > 500 ? 16 : 13 };
  const outages = facts.outages.slice(isTall ? -2 : -1);
  const { dialFor, isForChild } = useEnvironment();
  const hasHandle = dialFor(SETTING) !== null;
  // Until someone is suspected, the timeout is drawn from its known start, or else from now.
  const startOf = (i: number) => Math.max(time, isTall ? STARTS[i]! : 0);
  const start = outages[0]?.countdown?.from ?? startOf(0);
  const waiting =
    outages.length === 0
      ? [0]
      : outages.flatMap(({ countdown }, i) => (hasHandle && !countdown ? [i] : []));
  const step = facts.timeout / facts.multiplier;
  return (
    <g>
      <Scenery
        width={width}
        height={height}
        rx={12}
        fill={isForChild ? SCENERY.night : SCENERY.water}
      />
      <path
        d={`M0 ${shore} H${width} V${height - 12} q0 12 -12 12 H12 q-12 0 -12 -12 Z`}
        style={{ fill: SCENERY.sand }}
      />
      {Array.from({ length: SPAN / 5 + 1 }, (_, i) => (
        <At key={i} x={xOf(5 * i * SECOND)} y={shore}>
          <path d="M0 0 v4" strokeWidth={2} style={{ stroke: EDGE }} />
          <Text y={14} text={`${5 * i}${isForChild ? "" : " s"}`} size={13} />
        </At>
      ))}
      {isTall && (
        <>
          <path d={`M0 ${track} H${width}`} strokeWidth={3} style={{ stroke: SCENERY.sand }} />
          <path
            d={`M${xOf(DEADLINE)} 12 V${shore}`}
            strokeWidth={2.5}
            strokeDasharray="7 7"
            style={{ stroke: color("gray") }}
          />
          <Chip
            x={width - 6}
            y={(1 + ROWS.label) * track}
            anchor="end"
            text={`Deadline: ${seconds(DEADLINE)}`}
            size={13}
          />
        </>
      )}
      {outages.length === 0 && (
        <Text x={MARGIN} y={0.4 * track} anchor="start" text="No one is silent yet." size={16} />
      )}
      {waiting.map((i) => (
        <At key={i} y={track * i}>
          <Timeout
            {...scale}
            from={startOf(i)}
            to={startOf(i) + facts.timeout}
            now={startOf(i)}
            note=", not started"
          />
        </At>
      ))}
      {outages.map((outage, i) => (
        <At key={outage.member} y={track * i}>
          <Track {...scale} outage={outage} time={time} hasDeadline={isTall} />
        </At>
      ))}
      <Handle
        setting={SETTING}
        at={(multiplier) => [xOf(start + multiplier * step), ROWS.timeout * track]}
      />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) =>
    [
      `The timeout is ${seconds(facts.timeout)}.`,
      ...facts.outages.map(
        ({ member, kind, verdict }) =>
          `${member} ${kind}${verdict?.isOut ? " and was dropped" : ""}.`,
      ),
    ].join(" "),
  Picture,
} satisfies Drawing<Outages>;
