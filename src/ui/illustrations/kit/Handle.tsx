/** A point that changes a number of the run when the learner drags it across the picture. */
import type { Point } from "./Arrow.tsx";
import { useEnvironment } from "./drawing.ts";

interface HandleProps {
  /** The start of the script line that it writes: `set ttl`, `clock n2`, `drift n2`, `latency a>b`, or `latency a-b`. */
  readonly setting: string;
  /** Returns the handle's place for a value. Durations are in simulated µs, and 50% is 0.5. */
  readonly at: (value: number) => Point;
  /** The values that a clock or a latency can have, in ascending order. A parameter has its own. */
  readonly stops?: readonly number[];
  /** Leaves out the dotted track, if the picture already has an axis there. */
  readonly isBare?: boolean;
}

/** Draws the handle while a toy or an exercise lets the learner change its setting, and otherwise nothing. */
export function Handle({ setting, stops, ...props }: HandleProps) {
  const dial = useEnvironment().dialFor(setting, stops);
  return dial && <dial.Thumb dial={dial} setting={setting} {...props} />;
}
