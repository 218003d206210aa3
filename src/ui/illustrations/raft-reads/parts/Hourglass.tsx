import type { Desk } from "../../../../lessons/raft-reads/illustrations.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  SCENERY,
  SURFACE,
  useEnvironment,
} from "../../kit/index.ts";

const LEASE = {
  as: "Lease: how much longer the leader will answer reads without a check",
  forChild: "Captain’s egg timer: time left to answer without asking",
} as const;
const PROMISE = {
  as: "Promise: how much longer this follower will refuse to vote",
  forChild: "Friend’s egg timer: time left on the promise",
} as const;

/** Draws a lease or a promise as an hourglass, with the time that it has left on its server’s own clock. */
export function Hourglass({
  desk: { role, timer, speed },
  time,
  isWide,
}: {
  desk: Desk;
  time: number;
  isWide: boolean;
}) {
  const { isForChild } = useEnvironment();
  const left = Math.max(0, (timer?.ends ?? 0) - time);
  const share = timer ? Math.min(1, left / timer.length) : 0;
  const isLeader = role === "leader";
  const hue = left === 0 ? "gray" : isLeader ? "orange" : "blue";
  const seconds = `${(Math.ceil((left * speed) / 1e7) / 10).toFixed(1)} s`;
  const text =
    left === 0
      ? isLeader
        ? "no lease"
        : "can vote"
      : `${isLeader ? (isForChild ? "lease" : "lease to answer") : "won’t vote"}${isForChild ? "" : `\n${seconds} left`}`;
  const clock =
    speed !== 100 && (isForChild && speed < 100 ? "(slow timer)" : `clock at ${speed}%`);
  const legend = isLeader ? LEASE : PROMISE;
  const brief = clock ? `${seconds}\n${speed}%` : seconds;
  const [upper, lower] = [Math.sqrt(share), Math.sqrt(1 - share)];
  const sand = { fill: color(isLeader ? "orange" : "blue") };
  return (
    <>
      <At x={isWide ? 0 : -20} y={isWide ? -18 : 2} scale={isWide ? 1 : 0.5}>
        <Explained {...legend}>
          <path
            d="M-23 -32 H23 L2 0 L23 32 H-23 L-2 0 Z"
            strokeWidth={2}
            style={{ fill: SURFACE, stroke: EDGE }}
          />
          <path d={`M0 -1 l${-20 * upper} ${-29 * upper} h${40 * upper} Z`} style={sand} />
          <path
            d={`M${-20 * lower} 31 l${20 * lower} ${-26 * lower} l${20 * lower} ${26 * lower} Z`}
            opacity={0.45}
            style={sand}
          />
          <path d="M-28 -34 h56 M-28 34 h56" strokeWidth={6} style={{ stroke: SCENERY.wood }} />
        </Explained>
        {clock && (
          <Emblem name={speed < 100 ? "snail" : "high-voltage"} x={-42} size={isWide ? 34 : 44} />
        )}
      </At>
      {isWide ? (
        <Chip
          y={26 + 8 * (Number(left > 0) + Number(clock !== false) + 1)}
          text={clock ? `${text}\n${clock}` : text}
          hue={hue}
          size={13}
        />
      ) : (
        !isForChild && <Chip x={-3} y={2} anchor="start" text={brief} hue={hue} size={13} />
      )}
    </>
  );
}
