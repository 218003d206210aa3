import { At, Chip, Mark } from "../../kit/index.ts";
import { MAX_TRIES } from "./tries.ts";

/** Draws a job's tries in a row that is centered on the origin, with a cross on each one that timed out. */
export function Tally({ failed, isWide }: { readonly failed: number; readonly isWide: boolean }) {
  const size = isWide ? 19 : 13;
  return Array.from({ length: MAX_TRIES }, (_, i) => (
    <At key={i} x={5 * size * (i - (MAX_TRIES - 1) / 2)}>
      <Chip
        text={`Try ${i + 1}`}
        hue={i < failed ? "bad" : "gray"}
        look={i < failed ? "soft" : "open"}
        size={size}
      />
      {i < failed && <Mark kind="cross" x={1.9 * size} y={-0.4 * size} size={1.15 * size} />}
    </At>
  ));
}
