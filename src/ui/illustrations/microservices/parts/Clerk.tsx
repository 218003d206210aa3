/** One of the Shop's threads: a clerk at a desk. */
import type { Store } from "../../../../protocols/microservices/pictures.ts";
import { color, EDGE, Person, SCENERY, Timer } from "../../kit/index.ts";
import { hueAt } from "./props.tsx";

/** A thread that has waited this long, in simulated µs, is drawn as stuck. */
const STUCK = 500_000;

/** Returns the threads by seat. With a bulkhead, page views fill the first seats, and orders fill the last ones. */
export function seated({ threads, bulkhead }: Store): Store["threads"] {
  if (bulkhead === null) return threads;
  return [
    ...threads.filter((thread) => thread?.service === "recs"),
    ...threads.filter((thread) => thread === null),
    ...threads.filter((thread) => thread !== null && thread.service !== "recs").toReversed(),
  ];
}

interface ClerkProps {
  readonly thread: Store["threads"][number];
  readonly look: number;
  readonly size: number;
  readonly time: number;
  readonly timeout: number;
}

export function Clerk({ thread, look, size, time, timeout }: ClerkProps) {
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
