/** One of the Shop's threads: a clerk at a desk. */
import type { Store } from "../../../../protocols/microservices/pictures.ts";
import {
  At,
  color,
  EDGE,
  Explained,
  Person,
  SCENERY,
  Timer,
  WHITE,
  type Hue,
  type Mood,
} from "../../kit/index.ts";
import { STUCK } from "./outlook.ts";
import { Pass } from "./Passes.tsx";
import { hueAt } from "./props.tsx";

interface UniformedProps {
  readonly look: number;
  readonly size: number;
  readonly hue: Hue;
  readonly mood: Mood;
}

/** Draws someone in the Shop's paper hat and apron, which set a clerk apart from a customer. */
export function Uniformed({ look, size, hue, mood }: UniformedProps) {
  return (
    <>
      <Person look={look} size={size} shirt={hue} mood={mood} />
      <g transform={`scale(${size / 80})`} strokeWidth={2} style={{ fill: WHITE, stroke: EDGE }}>
        <path d="M-21 -27 l2 -14 q19 -9 38 0 l2 14 q-21 -5 -42 0 Z M-8 24 h16 v13 h-16 Z" />
        <path
          d="M-18 -33 q18 -5 36 0"
          strokeWidth={5}
          style={{ fill: "none", stroke: color("orange") }}
        />
      </g>
    </>
  );
}

interface ClerkProps {
  readonly thread: Store["threads"][number];
  readonly look: number;
  readonly size: number;
  readonly time: number;
  /** A clerk without a timeout has no timer. */
  readonly timeout: number | null;
  readonly hasBulkhead: boolean;
  /** A free clerk has this mood. */
  readonly idleMood?: Mood;
}

export function Clerk({
  thread,
  look,
  size,
  time,
  timeout,
  hasBulkhead,
  idleMood = "happy",
}: ClerkProps) {
  const waited = time - (thread?.began ?? time);
  const hue = thread ? hueAt(thread.service) : "gray";
  return (
    <>
      <Explained
        as={
          thread !== null &&
          (thread.service === "recs"
            ? "Purple clerk: a thread that’s busy with a page view"
            : "Blue clerk: a thread that’s busy with an order")
        }
        forChild={
          thread !== null &&
          (thread.service === "recs"
            ? "Purple waiter: getting a balloon"
            : "Blue waiter: getting a lunch")
        }
      >
        <Uniformed
          look={look}
          size={size}
          hue={hue}
          mood={!thread ? idleMood : waited > STUCK ? "asleep" : "neutral"}
        />
      </Explained>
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
        <At x={-0.28 * size} y={0.22 * size}>
          <Explained
            as="Pass: lets one thread call Recommendations"
            forChild="Pass: lets one waiter get a balloon"
          >
            <Pass size={0.52 * size} />
          </Explained>
        </At>
      )}
      {thread && timeout !== null && (
        <Explained as="Timeout: the time left until the thread stops waiting">
          <Timer
            x={0.48 * size}
            y={0.18 * size}
            size={0.38 * size}
            left={1 - waited / timeout}
            hue={hue}
          />
        </Explained>
      )}
    </>
  );
}
