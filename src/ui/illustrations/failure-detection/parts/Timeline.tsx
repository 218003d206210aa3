/** Compares what Bo is really doing with what Amy hears and thinks. */
import type { Mountain, Phase } from "../../../../protocols/failure-detection/mountain.ts";
import {
  At,
  color,
  Emblem,
  Explained,
  Handle,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Hue,
} from "../../kit/index.ts";
import { Heart, Helicopter, MissingHeart, seconds } from "./Scenery.tsx";
import { isUpAt, outlastedIn, PERIOD } from "./verdicts.ts";

/** How much of the timeline stays ahead of the present, in µs. It leaves room for the default timeout. */
const AHEAD = 3.5e6;
/** The height of the row of seconds, which a short timeline leaves out. */
const AXIS = 16;
/** A timeout of this many µs fills its chart, unless the run has had a longer one. */
const TALLEST = 5.5e6;
/** A timeout that grows by more than this many µs gets a new label. */
const JUMP = 0.1e6;

const LOOKS: Readonly<Record<string, readonly [text: string, hue: Hue]>> = {
  up: ["running", "green"],
  paused: ["paused", "blue"],
  crashed: ["crashed", "gray"],
  trusts: ["he’s fine", "green"],
  suspects: ["he fell", "orange"],
};

/** Returns when heartbeats were due during the current timeout, leaving out the ones that are drawn as lost. */
function missedSince(last: number, time: number, { beats, timeout }: Mountain): number[] {
  const count = Math.floor(Math.min(timeout, time - last - PERIOD / 10) / PERIOD);
  return Array.from({ length: count }, (_, i) => last + (i + 1) * PERIOD).filter((due) =>
    beats.every(({ at }) => Math.abs(at - due) > PERIOD / 2),
  );
}

/** Returns the start and the end of each timeout that expired before the heartbeat at `last`. */
function expiredBefore(last: number, { beats, opinion }: Mountain) {
  return opinion.flatMap(({ from: end, state }) => {
    const start = beats.findLast(({ at, isLost }) => !isLost && at < end)?.at;
    return state === "suspects" && end < last && start !== undefined ? [[start, end] as const] : [];
  });
}

/** Splits the timeout's history wherever it jumps up, so that each stretch can have one label. */
function stretchesOf(timeouts: readonly Phase<number>[], time: number) {
  const starts = timeouts.filter(
    ({ state }, i) => i === 0 || state > timeouts[i - 1]!.state + JUMP,
  );
  return starts.map(({ from: since, state: first }, i) => {
    const until = starts[i + 1]?.from ?? time;
    return {
      since,
      until,
      first,
      latest: timeouts.findLast(({ from }) => from < until)?.state ?? first,
    };
  });
}

interface TimelineProps {
  readonly facts: Mountain;
  readonly width: number;
  readonly height: number;
  readonly time: number;
  /** Shows only the heartbeats that arrived, and the silence since then. */
  readonly isBlind: boolean;
}

export function Timeline({ facts, width, height, time, isBlind }: TimelineProps) {
  const { dialFor, isForChild, measure } = useEnvironment();
  const dial = dialFor("set detector");
  const isToy = dial?.isLive === true;
  const isNarrow = width < 500;
  const { shown, timeouts } = facts;
  // Bo never stops in the final challenge, so his row gives way to the timeout's chart.
  const firstRow = timeouts ? 1 : 0;
  const rows = ["n2 is", "n1 hears", "n1 thinks", ...(timeouts ? ["Timeout"] : [])].slice(firstRow);
  const axis = height > 100 && !isForChild ? AXIS : 0;
  const [left, size, row] = [
    isNarrow ? 80 : 96,
    isNarrow ? 13 : 15,
    (height - axis - 8) / (timeouts ? 5 : 3),
  ];
  // A toy keeps the timeout on Bo's silence, even after it ends, so that the handle holds still.
  const stop = (isToy && facts.truth.find(({ state }) => state !== "up")?.from) || Infinity;
  const last = facts.beats.findLast(({ at, isLost }) => !isLost && at <= stop)?.at ?? 0;
  const second = (1e6 * (width - left - 10)) / shown;
  const from = isToy ? 0 : Math.max(0, time + AHEAD - shown);
  const xOf = (at: number) =>
    left + (width - left - 10) * Math.max(0, Math.min(1, (at - from) / shown));
  const every = second > 40 ? 1 : second > 20 ? 2 : second > 10 ? 5 : 10;
  const ticks = Array.from(
    { length: axis && shown / 1e6 + 1 },
    (_, i) => Math.ceil(from / 1e6) + i,
  ).filter((tick) => tick % every === 0 && 1e6 * tick < from + shown - 3e5);
  const yOf = (i: number) => 4 + (i - firstRow + 0.5) * row;
  const half = Math.min(13, row / 2 - 2);
  const tallest = Math.max(TALLEST, ...(timeouts ?? []).map(({ state }) => state));
  const heightOf = (timeout: number) => ((3 * row - 2) * timeout) / tallest;
  const band = (phases: readonly Phase<string>[], y: number) =>
    phases.map(({ from: start, state }, i) => {
      const [x, end] = [xOf(start), xOf(Math.max(start, phases[i + 1]?.from ?? time))];
      const [text, usual] = LOOKS[state]!;
      const hue = state === "suspects" && !isBlind && isUpAt(start, facts) ? "bad" : usual;
      return (
        <g key={i}>
          <rect
            x={x}
            y={y - half}
            width={end - x}
            height={2 * half}
            rx={4}
            style={{ fill: tint(hue, 0.4) }}
          />
          {measure(text, size) + (isNarrow ? 2 : 4) < end - x ? (
            <Text x={(x + end) / 2} y={y} text={text} size={size} />
          ) : (
            (state === "suspects" || (isForChild && state === "paused")) &&
            end - x > 2 * half && (
              <At x={(x + end) / 2} y={y}>
                {isForChild ? (
                  <Emblem name={state === "paused" ? "cloud" : "zzz"} size={1.6 * half} />
                ) : (
                  <Helicopter size={Math.min(end - x - 6, 3 * half)} />
                )}
              </At>
            )
          )}
        </g>
      );
    });
  const deadline = isBlind ? time : last + facts.timeout;
  // A timeout that ends beyond the timeline runs off the edge of the picture.
  const [start, end] = [xOf(last), deadline > from + shown ? width + 4 : xOf(deadline)];
  const spanOf = (wait: number) => (isForChild ? `to ${Math.floor(wait / PERIOD)}` : seconds(wait));
  const span = spanOf(Math.max(0, deadline - last));
  const label = isBlind ? `${span} of silence` : `${isForChild ? "count" : "timeout"} ${span}`;
  const boxHue = isBlind ? "gray" : "orange";
  const toyLabel = isNarrow ? span : label;
  const isInside = measure(toyLabel, size) + 30 < end - start;
  // The label takes the first place near its box that is clear of lines and hearts.
  const obstacles = [end, xOf(time), ...facts.beats.map(({ at }) => xOf(at))];
  const placed = [end + (dial ? 18 : 10), xOf(time) + 12]
    .flatMap((x) =>
      (isForChild ? [label] : [label, span]).map((text) => ({
        x,
        text,
        right: x + measure(text, size) + 6,
      })),
    )
    .find(
      ({ x, right }) =>
        right < width && x < end + 80 && obstacles.every((at) => at < x - 9 || at > right),
    );
  // In a toy, the line for the present skips the row that holds the timeout's label.
  const skip = isToy ? `V${yOf(1) - half} m0 ${2 * half}` : "";
  const earlier = [
    ...expiredBefore(last, facts).map((gap) => ({ gap, isInTime: false })),
    ...(isToy ? [] : outlastedIn(facts)).map((gap) => ({ gap, isInTime: true })),
  ];
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.paper }} />
      {rows.map((text, i) => (
        <Text
          key={text}
          x={left - 8}
          y={yOf(text === "Timeout" ? 4.5 : i + firstRow)}
          anchor="end"
          text={text}
          size={size}
        />
      ))}
      {ticks.map((tick) => (
        <At key={tick} x={xOf(1e6 * tick)} y={height - axis}>
          <path d="M0 -5 v4" style={{ stroke: color("gray") }} />
          <Text y={6} text={`${tick} s`} size={13} hue="gray" />
        </At>
      ))}
      {isBlind ? (
        <Text x={left + 6} y={yOf(0)} text="?" size={size} hue="gray" />
      ) : (
        !timeouts && band(facts.truth, yOf(0))
      )}
      {band(facts.opinion, yOf(2))}
      {!isBlind &&
        earlier.map(({ gap: [since, until], isInTime }) => {
          const [x, length] = [xOf(since), xOf(until) - xOf(since)];
          const text = isInTime ? "in time" : spanOf(until - since);
          const hue = isInTime ? "green" : "orange";
          const hasRoom =
            measure(text, 13) + 28 < length &&
            facts.beats.every(({ at }) => at <= since || at >= until);
          return (
            length > 0 && (
              <g key={until}>
                <Explained
                  as={isInTime && "Close call: a long gap that the timeout outlasted"}
                  forChild={isInTime && "Green box: Amy waited long enough"}
                >
                  <rect
                    x={x}
                    y={yOf(1) - half}
                    width={length}
                    height={2 * half}
                    rx={4}
                    strokeDasharray={isInTime ? undefined : "5 3"}
                    style={{ fill: tint(hue, 0.08), stroke: color(hue) }}
                  />
                </Explained>
                {hasRoom && (
                  <Text
                    x={x + length / 2 + (isInTime ? 0 : 4)}
                    y={yOf(1)}
                    text={text}
                    size={13}
                    hue={hue}
                  />
                )}
              </g>
            )
          );
        })}
      {timeouts?.map(({ from: since, state }, i) => {
        const tall = heightOf(state);
        const until = Math.max(since, timeouts[i + 1]?.from ?? time);
        return (
          <rect
            key={i}
            x={xOf(since)}
            y={yOf(5.5) - tall}
            width={xOf(until) - xOf(since)}
            height={tall}
            shapeRendering="crispEdges"
            style={{ fill: tint("orange", 0.45) }}
          />
        );
      })}
      {stretchesOf(timeouts ?? [], time).map(({ since, until, first, latest }) => {
        const [a, b] = [seconds(first), seconds(latest)];
        const text = a === b ? a : `${a} → ${b}`;
        return (
          measure(text, 13) < xOf(until) - xOf(since) && (
            <Text
              key={since}
              x={(xOf(since) + xOf(until)) / 2}
              y={yOf(5.5) - 10}
              text={text}
              size={13}
            />
          )
        );
      })}
      <Explained
        as={
          isBlind
            ? "Silence: the time since the last heartbeat"
            : "Timeout: the next heartbeat must arrive inside this box"
        }
        forChild={!isBlind && "Box: how long Amy waits for the next knock"}
      >
        <rect
          x={start}
          y={yOf(1) - half}
          width={Math.max(0, end - start)}
          height={2 * half}
          rx={4}
          strokeWidth={2}
          strokeDasharray={isBlind ? undefined : "5 3"}
          style={{ fill: tint(boxHue, 0.12), stroke: color(boxHue) }}
        />
      </Explained>
      {isToy ? (
        <Text
          x={isInside ? start + 14 : end + 17}
          y={yOf(1)}
          anchor="start"
          text={toyLabel}
          size={size}
          hue="orange"
        />
      ) : (
        placed && (
          <Text
            x={placed.x}
            y={yOf(1)}
            anchor="start"
            text={placed.text}
            size={size}
            hue={boxHue}
          />
        )
      )}
      {!isToy &&
        !isBlind &&
        missedSince(last, time, facts)
          .filter((due) => due >= from)
          .map((due) => (
            <At key={due} x={xOf(due)} y={yOf(1)}>
              <Explained
                as="Missed heartbeat: one was due here, but none came"
                forChild="Empty heart: no knock came"
              >
                <MissingHeart size={Math.min(1.4 * half, second)} />
              </Explained>
            </At>
          ))}
      {facts.beats
        .filter(({ at, isLost }) => xOf(at) > left + 6 && !(isLost && isBlind))
        .map(({ at, isLost }, i) => (
          <At key={`${at} ${isLost ? i : ""}`} x={xOf(at)} y={yOf(1)}>
            <Explained
              as={
                isLost
                  ? "Lost heartbeat: sent, but Amy hears only silence"
                  : "Heartbeat: an “I’m alive” message"
              }
              forChild={
                isLost
                  ? "Broken heart: a knock that Amy didn’t hear"
                  : "Heart: a knock that Amy heard"
              }
            >
              <Heart size={Math.min(1.6 * half, 0.92 * second)} isLost={isLost} />
            </Explained>
          </At>
        ))}
      <path
        d={`M${xOf(time)} 3 ${skip} V${height - axis - 3}`}
        strokeWidth={2}
        style={{ stroke: color("ink") }}
      />
      <Handle setting="set detector" at={(timeout) => [xOf(last + timeout), yOf(1)]} isBare />
    </>
  );
}
