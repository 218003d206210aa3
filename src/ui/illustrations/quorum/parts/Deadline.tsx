/** The countdown to a coordinator's timeout. */
import { Explained, shareLeft, Timer, useEnvironment } from "../../kit/index.ts";

/** A normal request ends with more than this fraction of its time left, so it never shows a timer. */
const SHOWN_BELOW = 0.85;

interface DeadlineProps {
  readonly id: string;
  readonly time: number;
  readonly x: number;
  readonly y: number;
  readonly size: number;
}

export function Deadline({ id, time, ...place }: DeadlineProps) {
  const timer = useEnvironment()
    .nodeOf(id)
    ?.timers.find(({ label }) => label === "timeout");
  const left = timer ? shareLeft(timer, time) : 1;
  return (
    left < SHOWN_BELOW && (
      <Explained as="Timeout: how much longer the coordinator will wait">
        <Timer left={left} {...place} />
      </Explained>
    )
  );
}
