import { Chip, color, Emblem } from "../../kit/index.ts";

/** Marks the place on the shelf, at the origin, to which a refused commit would have moved the flag. */
export function Refusal({ height, isWide }: { readonly height: number; readonly isWide: boolean }) {
  return (
    <>
      <path
        d={`M0 8 V${-height}`}
        strokeWidth={3}
        strokeDasharray="5 5"
        style={{ stroke: color("blue") }}
      />
      <Emblem name="shield" y={-height - 4} size={isWide ? 38 : 24} />
      <Chip
        y={19}
        text={isWide ? "c1 can’t move the flag back here" : "The flag can’t go back"}
        hue="blue"
        size={isWide ? 14 : 13}
      />
    </>
  );
}
