/** This file draws a follower's timeout while its leader is silent. */
import { Explained, shareLeft, Timer, useEnvironment } from "../../kit/index.ts";

/** A leader's pings normally restart the timer before it runs down to this fraction. */
const OVERDUE = 0.68;

interface SilenceProps {
  readonly id: string;
  readonly time: number;
  /** This is the width of the booth, whose top center is the origin. */
  readonly width: number;
}

export function Silence({ id, time, width }: SilenceProps) {
  const timer = useEnvironment()
    .nodeOf(id)
    ?.timers.find(({ label }) => label === "leaderTimeout");
  const left = timer ? shareLeft(timer, time) : 1;
  const size = width > 150 ? 32 : 18;
  return (
    left < OVERDUE && (
      <Explained
        as="Timeout: how much longer this server will wait for its leader"
        forChild="Timer: how long this builder will wait"
      >
        <Timer x={width / 2 - 2} y={22 + 0.65 * size} left={left} size={size} />
      </Explained>
    )
  );
}
