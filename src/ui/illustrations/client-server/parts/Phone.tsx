/** A customer's phone. */
import type { Customer } from "../../../../protocols/client-server/pictures.ts";
import {
  At,
  EDGE,
  Emblem,
  Explained,
  Mark,
  SURFACE,
  Text,
  Timer,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { Ticket } from "./props.tsx";

interface PhoneProps {
  readonly customer: Customer;
  /** The fraction of the timeout that is left, or null if there is no timeout. */
  readonly left: number | null;
  readonly height: number;
  readonly isLookup: boolean;
}

/** Draws what a customer's app shows. A child has a plain sign instead. */
export function Phone({ customer: { open, last }, left, height, isLookup }: PhoneProps) {
  const { isForChild } = useEnvironment();
  const width = 0.62 * height;
  const state = open > 0 ? "waiting" : (last ?? "idle");
  const hasFailed = last === "gave up";
  const words = {
    idle: isForChild ? "Ride?" : isLookup ? "Look up" : "Buy",
    waiting: "Waiting…",
    answered: "1 ticket",
    "gave up": "Gave up",
  }[state];
  const hasWords = height >= 110;
  const [y, size] = [hasWords ? -0.1 * height : 0, 0.66 * width];
  return (
    <g>
      <rect
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={0.15 * width}
        strokeWidth={isForChild ? 2 : Math.max(2.5, height / 30)}
        style={{ fill: hasFailed ? tint("bad") : SURFACE, stroke: EDGE }}
      />
      {!isForChild && (
        <path
          d={`M${-0.14 * width} ${-0.43 * height} h${0.28 * width}`}
          strokeWidth={height / 36}
          style={{ stroke: EDGE }}
        />
      )}
      {state === "waiting" && left === null && (
        <Emblem name="hourglass-not-done" y={y} size={size} />
      )}
      {state === "waiting" && left !== null && (
        <Explained
          as="Timer: how much longer the app is willing to wait"
          forChild="Timer: how much longer this kid will wait"
        >
          <Timer y={y} size={size} left={left} />
        </Explained>
      )}
      {state === "gave up" && <Mark y={y} kind="cross" size={size} />}
      {(state === "answered" || state === "idle") && (
        <At y={y} opacity={state === "idle" ? 0.3 : 1}>
          <Ticket size={1.15 * size} />
        </At>
      )}
      {hasWords && <Text y={0.27 * height} text={words} size={height > 140 ? 18 : 13} />}
    </g>
  );
}
