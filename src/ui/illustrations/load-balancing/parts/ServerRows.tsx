import type { ComponentProps, ReactNode } from "react";
import { At, ExampleTag, FAINT, SCENERY, Text, tint, type Hue } from "../../kit/index.ts";
import { Thumb } from "../../kit/Thumb.tsx";
import { Server } from "./Checkout.tsx";

interface ServerRowsProps {
  readonly width: number;
  readonly height: number;
  readonly dial: ComponentProps<typeof Thumb>["dial"];
  readonly hues: readonly (Hue | null)[];
  /** Draws a row's contents, with the origin at the middle of its left end. */
  readonly contentsOf: (row: number, size: number) => ReactNode;
}

/** Draws an example's rows above the lever that changes them. */
export function ServerRows({ width, height, dial, hues, contentsOf }: ServerRowsProps) {
  const row = (height - 106) / hues.length;
  const text = width > 500 ? 19 : 13;
  const xOf = (stop: number) => width * (0.48 + (0.44 * stop) / (dial.stops.length - 1));
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <ExampleTag x={width - 8} y={22} anchor="end" size={13} />
      {hues.map((hue, i) => (
        <At key={i} y={44 + row * (i + 0.5)}>
          <rect
            x={8}
            y={2 - row / 2}
            width={width - 16}
            height={row - 4}
            rx={8}
            style={{ fill: hue ? tint(hue) : SCENERY.paper, stroke: FAINT }}
          />
          {contentsOf(i, 0.82 * row)}
          <At x={width - 1.1 * row}>
            <Server id={`s${i + 1}`} size={0.82 * row} isHidden={false} isSwamped={hue === "bad"} />
            <Text x={0.65 * row} text={`s${i + 1}`} size={text} />
          </At>
        </At>
      ))}
      <Text x={xOf(0) - 24} y={height - 42} anchor="end" text={dial.label} size={text} />
      {dial.stops.map((stop) => (
        <Text
          key={stop}
          x={xOf(stop)}
          y={height - 16}
          text={dial.format(stop)}
          size={text}
          hue={stop === dial.value ? "blue" : "gray"}
        />
      ))}
      <Thumb dial={dial} at={(stop) => [xOf(stop), height - 42]} />
    </>
  );
}
