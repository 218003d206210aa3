import { Chip, color, tint, useEnvironment } from "../../kit/index.ts";

interface PartitionProps {
  /** The line runs down from `top` at `right`, crosses to `left` at the height `turn`, and ends at `bottom`. */
  readonly right: number;
  readonly left: number;
  readonly top: number;
  readonly turn: number;
  readonly bottom: number;
}

/** Draws the line that separates the last board and Bob from everyone else. */
export function Partition({ right, left, top, turn, bottom }: PartitionProps) {
  const { isForChild } = useEnvironment();
  const d = `M${right} ${top} V${turn - 14} q0 14 -14 14 H${left + 14} q-14 0 -14 14 V${bottom}`;
  return (
    <>
      <g strokeLinecap="butt" style={{ fill: "none" }}>
        <path d={d} strokeWidth={bottom / 30} style={{ stroke: tint("bad", 0.25) }} />
        <path d={d} strokeWidth={3} strokeDasharray="9 6" style={{ stroke: color("bad") }} />
      </g>
      {bottom > 400 && (
        <Chip
          x={left + 70}
          y={turn}
          text={isForChild ? "cut off" : "partition"}
          hue="bad"
          look="solid"
        />
      )}
    </>
  );
}
