/** These parts draw the three friends. Rosa wears a sun hat, because she would otherwise look like Paula. */
import { At, color, EDGE, Head, Person, tint, type Mood } from "../../kit/index.ts";
import { hueFor } from "./people.ts";

interface FriendProps {
  readonly id: string;
  readonly x?: number;
  readonly y?: number;
  readonly size: number;
  readonly mood: Mood;
}

function SunHat({ y, scale }: { readonly y: number; readonly scale: number }) {
  return (
    <At y={y} scale={scale}>
      <g stroke={EDGE} strokeWidth={2} style={{ fill: tint("orange", 0.35) }}>
        <ellipse rx={30} ry={5} />
        <path d="M-18 -1 Q-18 -14 0 -14 Q18 -14 18 -1 Z" />
        <circle cx={-13} cy={-4} r={4.5} style={{ fill: color("purple") }} />
      </g>
    </At>
  );
}

export function Friend({ id, x = 0, y = 0, size, mood }: FriendProps) {
  return (
    <At x={x} y={y}>
      <Person id={id} size={size} mood={mood} shirt={hueFor(id)} />
      {id === "r" && <SunHat y={-0.37 * size} scale={size / 80} />}
    </At>
  );
}

export function Face({ id, x = 0, y = 0, size, mood }: FriendProps) {
  return (
    <At x={x} y={y}>
      <Head id={id} size={size} mood={mood} />
      {id === "r" && <SunHat y={-0.28 * size} scale={size / 48} />}
    </At>
  );
}
