import { At, color, EDGE } from "../../kit/index.ts";
import { Photo } from "./Photo.tsx";

/** Each filter adds a costume: sunglasses, a party hat, or a bow tie. */
const FILTERS = [
  { hue: "blue", d: "M-19 -7 H19 V0 Q18 7 10 7 Q3 7 2 -2 H-2 Q-3 7 -10 7 Q-18 7 -19 0 Z" },
  { hue: "purple", d: "M-13 -11 L0 -33 L13 -11 Q0 -6 -13 -11 Z M0 -33 a3 3 0 1 1 0.1 0" },
  { hue: "green", d: "M0 21 L-17 13 V29 L17 13 V29 Z M0 25 a4 4 0 1 1 0.1 0" },
] as const;

interface FilteredPhotoProps {
  /** The filter's index. */
  readonly filter: number;
  readonly size: number;
}

/** Draws the puppy in a costume, with a frame of the same color. */
export function FilteredPhoto({ filter, size }: FilteredPhotoProps) {
  const { hue, d } = FILTERS[filter]!;
  return (
    <At scale={size / 60}>
      <Photo photo="Puppy" size={60} />
      <rect
        x={-30}
        y={-30}
        width={60}
        height={60}
        rx={3}
        strokeWidth={3}
        style={{ fill: "none", stroke: color(hue) }}
      />
      <path d={d} strokeWidth={1.5} style={{ fill: color(hue), stroke: EDGE }} />
    </At>
  );
}
