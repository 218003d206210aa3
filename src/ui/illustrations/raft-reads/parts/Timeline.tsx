/** A timeline that starts with the last heartbeat, and shows how the lease and the gap depend on the promise. */
import type { Handover } from "../../../../lessons/raft-reads/illustrations.ts";
import { Chip, color, Crown, Handle, SCENERY, Text, tint, type Hue } from "../../kit/index.ts";

/** The timeline's length, in simulated µs. */
const SPAN = 7.2e6;

const seconds = (micros: number) => `${(micros / 1e6).toFixed(1)} s`;

interface TimelineProps {
  readonly handover: Handover;
  readonly width: number;
  readonly height: number;
  readonly time: number;
}

export function Timeline({
  handover: { lease, promise, successor },
  width,
  height,
  time,
}: TimelineProps) {
  if (!lease || !promise) return null;
  const isWide = width > 500;
  const [left, size, thickness] = isWide ? [92, 16, 32] : [66, 13, 22];
  const [upper, lower] = [0.28 * height, 0.7 * height];
  const origin = promise.ends - promise.length;
  const xOf = (at: number) => left + ((width - left - 12) * (at - origin)) / SPAN;
  const gapEnds = Math.max(lease.ends, successor?.elected ?? time);
  const bar = (from: number, to: number, y: number, hue: Hue, texts: readonly string[]) => {
    const length = xOf(to) - xOf(from);
    const text = texts.find((one) => 0.52 * size * one.length < length);
    return (
      <>
        <rect
          x={xOf(from)}
          y={y - thickness / 2}
          width={Math.max(0, length)}
          height={thickness}
          rx={4}
          strokeWidth={1.5}
          style={{ fill: tint(hue, 0.35), stroke: color(hue) }}
        />
        {text && <Text x={xOf(from) + length / 2} y={y} text={text} size={size} />}
      </>
    );
  };
  const [held, gap] = [seconds(lease.length), seconds(gapEnds - lease.ends)];
  return (
    <>
      <path
        d={`M0 ${height} V10 q0 -10 10 -10 H${width - 10} q10 0 10 10 V${height} Z`}
        style={{ fill: SCENERY.paper }}
      />
      <Text
        x={left - 6}
        y={upper}
        anchor="end"
        text={lease.length > 0 ? "lease" : "no lease"}
        hue="orange"
        size={size}
      />
      <Text
        x={left - 6}
        y={lower}
        anchor="end"
        text={lease.length > 0 ? "promise" : "timeout"}
        hue="blue"
        size={size}
      />
      {bar(origin, lease.ends, upper, "orange", [held])}
      {bar(lease.ends, gapEnds, upper, "gray", [`outage: ${gap}`, "outage", gap])}
      {bar(origin, promise.ends, lower, "blue", [])}
      <Text
        x={xOf(promise.ends) + 17}
        y={lower}
        anchor="start"
        text={seconds(promise.length)}
        size={size}
      />
      {successor && (
        <>
          <Crown x={xOf(gapEnds) + 0.6 * thickness} y={upper} size={thickness} />
          <Chip
            x={xOf(gapEnds) + 1.2 * thickness}
            y={upper}
            anchor="start"
            text={successor.id}
            hue="orange"
            size={size}
          />
        </>
      )}
      <Handle
        setting="set election-timeout"
        at={(timeout) => [xOf(origin + timeout), lower]}
        isBare
      />
    </>
  );
}
