import { Explained, Timer, useEnvironment } from "../../kit/index.ts";
import { hueFor } from "./Charts.tsx";

/** A client's row has room for this many timers. */
export const MAX_BACKOFFS = 3;

interface Props {
  readonly id: string;
  readonly time: number;
  /** The distance between two timers. */
  readonly pitch: number;
}

/** Draws a timer for each retry that a client is waiting to send, to the right of the origin. */
export function Backoffs({ id, time, pitch }: Props) {
  const timers = useEnvironment().nodeOf(id)?.timers ?? [];
  return timers
    .filter(({ label }) => label === "backoff")
    .toSorted((a, b) => b.due - a.due)
    .slice(0, MAX_BACKOFFS)
    .map(({ set, due }, i) => (
      <Explained
        key={i}
        as="Backoff: the time until a retry is sent"
        forChild="Timer: the wait before an extra note"
      >
        <Timer
          x={pitch * (i + 0.5)}
          size={0.9 * pitch}
          left={(due - time) / Math.max(1, due - set)}
          hue={hueFor(true)}
        />
      </Explained>
    ));
}
