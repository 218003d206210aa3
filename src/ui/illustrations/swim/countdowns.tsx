/** A timeline for each silent player, on which the suspicion timeout burns down like a fuse. */
import type { Outage, Outages } from "../../../protocols/swim/outages.ts";
import {
  At,
  Chip,
  color,
  FAINT,
  Handle,
  Mark,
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
import { Mustache } from "./parts/Mustache.tsx";

const SECOND = 1_000_000;
/** The length of the time axis, in seconds. */
const SPAN = 20;
const LEFT = 70;
/** The exercise, which has the only tall picture, asks for a verdict by this time. */
const DEADLINE = 18 * SECOND;
/** When the exercise's two countdowns start. Its list of events in lesson.md checks these times. */
const STARTS = [2.775 * SECOND, 4.003 * SECOND];
/** A shorter bar has its label beside it. */
const LABEL_ROOM = 60;
const SETTING = "set multiplier";

const seconds = (micros: number): string => `${+(micros / SECOND).toFixed(1)} s`;

interface TrackProps {
  readonly outage: Outage;
  readonly time: number;
  readonly width: number;
  /** The distance between the track's three rows. */
  readonly row: number;
  readonly xOf: (time: number) => number;
  readonly isPastDeadline: boolean;
}

function Track({ outage, time, width, row, xOf, isPastDeadline }: TrackProps) {
  const { isForChild, dialFor } = useEnvironment();
  const { member, kind, from, to, countdown, verdict } = outage;
  const isMistake = kind === "paused" && verdict?.isOut === true;
  const isOverdue = isPastDeadline && kind === "crashed" && !verdict;
  const burned = countdown ? Math.min(verdict?.at ?? time, countdown.to) : 0;
  const mood = kind === "crashed" ? "asleep" : isMistake ? "sad" : verdict ? "happy" : "worried";
  // The mark moves up to make room for the handle, and on a phone, for the child's longer label.
  const markY = !dialFor(SETTING) ? 0 : isForChild && width < 500 ? -1.55 * row : -row;
  const size = Math.min(76, 1.7 * row);
  const spanOf = (micros: number) =>
    isForChild ? `${Math.round(micros / SECOND)} seconds` : seconds(micros);
  const silence = Math.max(4, xOf(to ?? time) - xOf(from));
  const result = !verdict
    ? "Still in: too slow!"
    : isMistake
      ? isForChild
        ? "Oops, crossed off!"
        : "Kicked out: −$20"
      : verdict.isOut
        ? width > 500 && !isForChild
          ? `Out at ${seconds(verdict.at)}, ${seconds(verdict.at - from)} after crashing`
          : `Took ${spanOf(verdict.at - from)}`
        : isForChild
          ? "Still playing!"
          : "Stays in the game";
  return (
    <g>
      <Person id={member} x={LEFT / 2} y={-8} size={size} mood={mood} />
      {isMistake && to !== null && !isForChild && (
        <At x={LEFT / 2} y={-8}>
          <Mustache y={-0.1 * size} scale={size / 70} />
        </At>
      )}
      <Text x={LEFT / 2} y={Math.min(38, 0.8 * row) + 4} text={member} />
      <rect
        x={xOf(from)}
        y={-1.35 * row}
        width={silence}
        height={0.7 * row}
        rx={6}
        style={{ fill: kind === "paused" ? SCENERY.water : SCENERY.metal }}
      />
      {to === null && kind === "crashed" && (
        <rect
          x={xOf(from)}
          y={-1.35 * row}
          width={Math.max(0, width - 22 - xOf(from))}
          height={0.7 * row}
          rx={6}
          strokeDasharray="5 6"
          strokeWidth={1.5}
          style={{ fill: "none", stroke: FAINT }}
        />
      )}
      <Text
        x={xOf(from) + 8 + (kind === "paused" && silence < LABEL_ROOM ? silence : 0)}
        y={-row}
        anchor="start"
        text={kind === "paused" ? "frozen" : "crashed"}
      />
      {countdown && (
        <g>
          <path
            d={`M${xOf(countdown.from)} 0 H${xOf(countdown.to)}`}
            strokeWidth={12}
            strokeLinecap="butt"
            style={{ stroke: color("orange") }}
          />
          <path
            d={`M${xOf(countdown.from)} 0 H${xOf(burned)}`}
            strokeWidth={12}
            strokeLinecap="butt"
            style={{ stroke: tint("orange", 0.55) }}
          />
          <path
            d={`M${xOf(countdown.to)} ${-0.6 * row} V${0.35 * row}`}
            strokeWidth={3}
            style={{ stroke: color("orange") }}
          />
          {verdict ? (
            <Mark x={xOf(verdict.at)} y={markY} kind={isMistake ? "cross" : "check"} size={26} />
          ) : (
            <Timer
              x={xOf(burned)}
              size={24}
              left={(countdown.to - burned) / (countdown.to - countdown.from)}
            />
          )}
          <Text
            x={xOf(countdown.from) - 12}
            y={0.8 * row}
            anchor="start"
            hue="orange"
            size={width > 500 ? 17 : 13}
            text={`${isForChild ? "" : "timeout: "}${spanOf(countdown.to - countdown.from)}`}
          />
        </g>
      )}
      {(verdict || isOverdue) && (
        <Chip
          x={width > 500 ? xOf(DEADLINE) - 12 : width - 10}
          y={0.8 * row}
          anchor="end"
          text={result}
          hue={isMistake || isOverdue ? "bad" : "good"}
          look="solid"
          size={width > 500 ? 15 : 13}
        />
      )}
    </g>
  );
}

function Picture({ facts, time, width, height }: PictureProps<Outages>) {
  const xOf = (at: number) => LEFT + (width - LEFT - 22) * Math.min(1, at / SECOND / SPAN);
  const isTall = height > 250;
  const track = (height - 26) / (isTall ? 2 : 1);
  const outages = facts.outages.slice(isTall ? -2 : -1);
  const { dialFor, isForChild } = useEnvironment();
  const hasHandle = dialFor(SETTING) !== null;
  const [row, top] = [0.27 * track, 0.53 * track];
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
      <Scenery width={width} height={height} rx={14} fill={SCENERY.night} />
      {(isTall ? [0, 1] : [0]).map((i) => (
        <rect
          key={i}
          x={3}
          y={track * i + 6}
          width={width - 6}
          height={track - 14}
          rx={12}
          style={{ fill: SCENERY.paper }}
        />
      ))}
      {Array.from({ length: SPAN / 5 + 1 }, (_, i) => (
        <At key={i} x={xOf(5 * i * SECOND)} y={height - 12}>
          <path d="M0 -18 v7" strokeWidth={2} style={{ stroke: FAINT }} />
          <Text text={`${5 * i}${isForChild ? "" : " s"}`} size={13} />
        </At>
      ))}
      <path
        d={`M${LEFT} ${height - 30} H${xOf(time)}`}
        strokeWidth={3}
        style={{ stroke: color("gray") }}
      />
      {isTall && (
        <path
          d={`M${xOf(DEADLINE)} 12 V${height - 30}`}
          strokeWidth={2.5}
          strokeDasharray="7 7"
          style={{ stroke: color("gray") }}
        />
      )}
      {outages.length === 0 && (
        <Text x={LEFT} y={top - row} anchor="start" text="No one is silent yet." size={16} />
      )}
      {waiting.map((i) => (
        <At key={i} y={track * i}>
          <path
            d={`M${xOf(startOf(i))} ${top} H${xOf(startOf(i) + facts.timeout)}`}
            strokeWidth={12}
            strokeLinecap="butt"
            style={{ stroke: color("orange") }}
          />
          <Timer x={xOf(startOf(i))} y={top} left={1} size={24} />
          <Text
            x={xOf(startOf(i)) - 12}
            y={top + 0.8 * row}
            anchor="start"
            hue="orange"
            text={`timeout: ${seconds(facts.timeout)}, not started`}
            size={width > 500 ? 17 : 13}
          />
        </At>
      ))}
      {outages.map((outage, i) => (
        <At key={outage.member} y={top + track * i}>
          <Track
            outage={outage}
            time={time}
            width={width}
            row={row}
            xOf={xOf}
            isPastDeadline={isTall && time >= DEADLINE}
          />
        </At>
      ))}
      {isTall && (
        <Chip
          x={width - 12}
          y={track - 1}
          anchor="end"
          text={`Deadline: ${seconds(DEADLINE)}`}
          size={13}
        />
      )}
      <Handle setting={SETTING} at={(multiplier) => [xOf(start + multiplier * step), top]} />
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
