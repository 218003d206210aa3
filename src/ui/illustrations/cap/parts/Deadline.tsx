/** The countdown until a replica gives up on a request. */
import { Explained, shareLeft, Timer, useEnvironment } from "../../kit/index.ts";

/** A request that finds a majority ends with more than this fraction of its time left, so it never shows a timer. */
const SHOWN_BELOW = 0.6;

interface DeadlineProps {
  readonly id: string;
  readonly time: number;
  readonly isWide: boolean;
}

/** Draws a timer on the top left corner of a replica that is centered on the origin. */
export function Deadline({ id, time, isWide }: DeadlineProps) {
  const timer = useEnvironment()
    .nodeOf(id)
    ?.timers.find(({ label }) => label === "patience");
  const left = timer ? shareLeft(timer, time) : 1;
  return (
    left < SHOWN_BELOW && (
      <Explained as="Timeout: how much longer this replica will wait">
        <Timer
          left={left}
          {...(isWide ? { x: -48, y: -28, size: 28 } : { x: -38, y: -24, size: 22 })}
        />
      </Explained>
    )
  );
}
