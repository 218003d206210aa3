/** This file draws the helpers and the rides of the child's school fair. */
import type { Desk } from "../../../../protocols/multi-paxos/airport.ts";
import {
  At,
  Clickable,
  color,
  Crown,
  EDGE,
  Emblem,
  Person,
  SCENERY,
  Text,
} from "../../kit/index.ts";

interface HelperProps {
  readonly id: string;
  readonly state: Desk["role"];
  readonly x: number;
  readonly size: number;
}

export function Helper({ id, state, x, size }: HelperProps) {
  return (
    <At x={x}>
      <Clickable
        subject={{ type: "node", id }}
        x={-0.6 * size}
        y={-0.7 * size}
        width={1.2 * size}
        height={1.4 * size}
      >
        <Person id={id} y={-4} size={size} mood={state === "down" ? "asleep" : "neutral"} />
        <Text y={size / 2 + 3} text={id} size={13} />
      </Clickable>
      {state === "leader" && <Crown y={-size / 2 - 6} size={size / 2} />}
      {state === "down" && (
        <Emblem name="zzz" x={0.45 * size} y={-0.45 * size} size={0.45 * size} />
      )}
    </At>
  );
}

/** Draws a ride that is 40 units high, with room for a rider at its top left. */
export function Ride({ isPony }: { readonly isPony: boolean }) {
  return (
    <g strokeWidth={1.8} style={{ fill: color(isPony ? "orange" : "blue"), stroke: EDGE }}>
      {isPony ? (
        <path d="M-17 -2 H5 L11 -16 l2 -6 l4 5 L27 -9 l-3 5 l-7 -3 L14 6 V20 H8 V10 H-11 V20 H-17 V4 L-25 12 Q-26 -2 -17 -2 Z" />
      ) : (
        <>
          <path d="M-22 13 V-14 H-3 V-2 H11 L9 -15 H20 L18 -2 H22 L26 13 Z" />
          {[-13, 1, 15].map((x) => (
            <circle key={x} cx={x} cy={15} r={5} style={{ fill: SCENERY.sun }} />
          ))}
        </>
      )}
    </g>
  );
}
