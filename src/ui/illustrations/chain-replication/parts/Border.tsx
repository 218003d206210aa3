import { Chip, Partition, useEnvironment } from "../../kit/index.ts";

interface BorderProps {
  /** The line runs down from `top` at `right`, crosses to `left` at the height `turn`, and ends at `bottom`. */
  readonly right: number;
  readonly left: number;
  readonly top: number;
  readonly turn: number;
  readonly bottom: number;
}

/** Draws the line that separates the last board and Bob from everyone else. */
export function Border({ right, left, top, turn, bottom }: BorderProps) {
  const { isForChild } = useEnvironment();
  const d = `M${right} ${top} V${turn - 14} q0 14 -14 14 H${left + 14} q-14 0 -14 14 V${bottom}`;
  return (
    <>
      <Partition path={d} look="band" thickness={bottom / 30} />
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
