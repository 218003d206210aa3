/** A clock's face, whose only hand goes around once in 12 seconds. */
import { color, EDGE, SURFACE, tint, type Hue } from "../../kit/index.ts";

export const TURN = 12e6;

function pointAt(reading: number, radius: number): string {
  const angle = (2 * Math.PI * reading) / TURN;
  return `${(radius * Math.sin(angle)).toFixed(2)} ${(-radius * Math.cos(angle)).toFixed(2)}`;
}

interface FaceProps {
  readonly radius: number;
  /** Where the hand points, in simulated µs. */
  readonly reading: number;
  /** A wedge covers the time between this and the hand. */
  readonly from: number;
  readonly hue: Hue;
}

export function Face({ radius, reading, from, hue }: FaceProps) {
  const span = Math.max(-0.99 * TURN, Math.min(0.99 * TURN, reading - from));
  const flags = `${Number(Math.abs(span) > TURN / 2)} ${Number(span > 0)}`;
  const notches = Array.from({ length: 12 }, (_, i) => i * 1e6).map(
    (at) => `M${pointAt(at, 0.78 * radius)} L${pointAt(at, 0.92 * radius)}`,
  );
  return (
    <>
      <circle r={radius} style={{ fill: SURFACE }} />
      <path
        d={`M0 0 L${pointAt(reading - span, radius)} A${radius} ${radius} 0 ${flags} ${pointAt(reading, radius)} Z`}
        style={{ fill: tint(hue, 0.6) }}
      />
      <g strokeLinecap="round" style={{ fill: "none", stroke: color("ink") }}>
        <circle r={radius} strokeWidth={1.5 + radius / 25} style={{ stroke: EDGE }} />
        <path d={notches.join(" ")} strokeWidth={0.6 + radius / 35} />
        <path d={`M0 0 L${pointAt(reading, 0.8 * radius)}`} strokeWidth={2 + radius / 18} />
      </g>
      <circle r={1.5 + radius / 14} style={{ fill: color("ink") }} />
    </>
  );
}
