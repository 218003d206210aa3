/** A leader's count of the servers that acknowledged its latest booking. */
import { color, Explained, SURFACE, Text, useEnvironment } from "../../kit/index.ts";
import type { Layout } from "./layout.ts";

interface CopiesProps {
  readonly count: number;
  readonly layout: Layout;
}

/** Draws a dot for each server. The filled ones turn green once they make a majority. */
export function Copies({ count, layout: { seated, needed, isWide } }: CopiesProps) {
  const { isForChild } = useEnvironment();
  const hue = count < needed ? "warning" : "good";
  return (
    <Explained
      as="Dots: the servers that say they have a copy of this leader’s latest booking"
      forChild="Dots: the friends who say they wrote the plan down"
    >
      {seated.map(({ id }, i) => (
        <circle
          key={id}
          cx={(i - (seated.length - 1) / 2) * (isWide ? 17 : 10)}
          cy={isWide ? -9 : -9.5}
          r={isWide ? 6 : 3.2}
          strokeWidth={1.5}
          style={{
            fill: i < count ? color(hue) : SURFACE,
            stroke: color(i < count ? hue : "gray"),
          }}
        />
      ))}
      <Text
        y={isWide ? 9 : 4}
        text={`${count} of ${seated.length}${isWide && !isForChild ? " say OK" : ""}`}
        hue={hue}
        size={isWide ? 14 : 13}
      />
    </Explained>
  );
}
