/** One of the Shop's threads: a clerk at a desk. */
import type { Store } from "../../../../protocols/microservices/pictures.ts";
import { At, color, EDGE, Person, SCENERY, Timer } from "../../kit/index.ts";
import { Pass } from "./Passes.tsx";
import { hueAt } from "./props.tsx";

/** A thread that has waited this long, in simulated µs, is drawn as stuck. */
const STUCK = 500_000;

interface ClerkProps {
  readonly thread: Store["threads"][number];
  readonly look: number;
  readonly size: number;
  readonly time: number;
  readonly timeout: number;
  readonly hasBulkhead: boolean;
}

export function Clerk({ thread, look, size, time, timeout, hasBulkhead }: ClerkProps) {
  const waited = time - (thread?.began ?? time);
  const hue = thread ? hueAt(thread.service) : "gray";
  return (
    <>
      <Person
        look={look}
        size={size}
        shirt={hue}
        mood={!thread ? "happy" : waited > STUCK ? "asleep" : "neutral"}
      />
      <rect
        x={-0.56 * size}
        y={0.4 * size}
        width={1.12 * size}
        height={0.17 * size}
        rx={3}
        strokeWidth={1.5}
        style={{ fill: thread ? color(hue) : SCENERY.wood, stroke: EDGE }}
      />
      {hasBulkhead && thread?.service === "recs" && (
        <At x={-0.36 * size} y={0.22 * size}>
          <Pass size={0.52 * size} />
        </At>
      )}
      {thread && (
        <Timer
          x={0.48 * size}
          y={0.18 * size}
          size={0.38 * size}
          left={1 - waited / timeout}
          hue={hue}
        />
      )}
    </>
  );
}
