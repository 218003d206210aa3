/** This file draws the final challenge's election timeout as a bar that fills while the leader is silent. */
import type { Desk } from "../../../../protocols/multi-paxos/airport.ts";
import { color, Handle, SURFACE, Text, tint, useEnvironment } from "../../kit/index.ts";

/** In final-challenge.md, the leader falls silent at this many seconds. */
export const SILENCE = 2;

/** These are the index of the plan's question about the timeout, and its options in seconds. */
export const [QUESTION, TIMEOUTS] = [2, [0.2, 0.5, 1, 1.5]];

interface TimeoutProps {
  readonly desks: readonly Desk[];
  readonly time: number;
  /** These are the logs' edges, and each log's vertical center. */
  readonly left: number;
  readonly right: number;
  readonly yOf: (row: number) => number;
}

export function Timeout({ desks, time, left, right, yOf }: TimeoutProps) {
  const { dialFor, isPlanning, isCut, plan } = useEnvironment();
  const [leader, , backup] = desks;
  if (!plan || !leader || !backup) return null;
  const isWaiting =
    backup.role === "follower" && backup.promised === 1 && isCut(leader.id, backup.id);
  if (isPlanning ? !dialFor("set timeout") : !isWaiting) return null;
  const perSecond = (right - left - 26) / Math.max(...TIMEOUTS);
  const seconds = TIMEOUTS[plan[QUESTION]!]!;
  const elapsed = isPlanning ? 0 : Math.min(seconds, Math.max(0, time / 1_000_000 - SILENCE));
  const [x, y, length] = [left + 6, yOf(2) - 6, seconds * perSecond];
  const bar = { x, y: y - 12, height: 24, rx: 6 };
  const isLong = seconds >= 1;
  return (
    <>
      <rect {...bar} width={length} style={{ fill: SURFACE }} />
      <rect {...bar} width={elapsed * perSecond} style={{ fill: tint("warning", 0.4) }} />
      <rect
        {...bar}
        width={length}
        fill="none"
        strokeWidth={2.5}
        style={{ stroke: color("warning") }}
      />
      <Text
        x={isLong ? x + 8 : x + length + 20}
        y={y}
        anchor="start"
        text={`${perSecond > 150 ? `${backup.id} waits` : "waits"} ${seconds} s`}
        size={perSecond > 150 ? 15 : 13}
      />
      <Handle setting="set timeout" at={(stop) => [x + TIMEOUTS[stop]! * perSecond, y]} isBare />
    </>
  );
}
