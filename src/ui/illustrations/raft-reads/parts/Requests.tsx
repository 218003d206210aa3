import type { Leases } from "../../../../lessons/raft-reads/illustrations.ts";
import { At, Chip, Head, Mark, useEnvironment } from "../../kit/index.ts";

const LOOKS = {
  served: { hue: "good", mark: "check", mood: "happy", text: "read" },
  misled: { hue: "bad", mark: "cross", mood: "sad", text: "stale read" },
  failed: { hue: "warning", mark: "waiting", mood: "worried", text: "timed out" },
  waiting: { hue: "gray", mark: "waiting", mood: "neutral", text: "waiting" },
} as const;

interface RequestsProps {
  readonly requests: Leases["requests"];
  readonly xOf: (time: number) => number;
  readonly isWide: boolean;
}

/** Draws each request as its client's face on the timeline, with a label if its neighbors leave room. */
export function Requests({ requests, xOf, isWide }: RequestsProps) {
  const { measure, isForChild } = useEnvironment();
  const size = isWide ? 38 : 28;
  return requests.map(({ client, at, says, state }, i) => {
    if (state === "idle") return null;
    const { hue, mark, mood, text } = LOOKS[state];
    const label = state === "served" && says?.startsWith("Booked") ? "write" : text;
    const hasRoom = requests.every(
      (other, j) => j === i || Math.abs(xOf(other.at) - xOf(at)) > measure(label, 13) + 18,
    );
    return (
      <At key={`${client} ${at}`} x={xOf(at)} y={size / 2 + 4}>
        <Head id={client} mood={mood} size={size} />
        <Mark kind={mark} x={0.55 * size} y={-0.2 * size} size={isWide ? 18 : 14} />
        {hasRoom && !isForChild && <Chip y={size / 2 + 12} text={label} hue={hue} size={13} />}
      </At>
    );
  });
}
