import { Chip, color, EDGE, Explained, SURFACE, Text } from "../../kit/index.ts";

interface GaugeProps {
  readonly load: number;
  /** The number of customers in all of the lines, if it should be shown. */
  readonly total: number | null;
  readonly width: number;
  readonly size: number;
}

/** Draws the store's load as a bar to the right of the origin, with its labels above it. */
export function Gauge({ load, total, width, size }: GaugeProps) {
  return (
    <>
      {total !== null && (
        <Chip
          x={width / 2}
          y={-48}
          text={`${total} in total`}
          hue={total > 20 ? "bad" : "gray"}
          look={total > 20 ? "solid" : "soft"}
          size={size}
        />
      )}
      <Explained as="Load: the traffic, compared with the store’s full capacity">
        <Text x={width / 2} y={-13} text={`${Math.round(100 * load)}% load`} size={size} />
      </Explained>
      <rect width={width} height={12} rx={3} style={{ fill: SURFACE, stroke: EDGE }} />
      <rect width={width * Math.min(1, load)} height={12} rx={3} style={{ fill: color("blue") }} />
    </>
  );
}
