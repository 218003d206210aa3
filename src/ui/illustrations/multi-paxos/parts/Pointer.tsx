/** This file draws the sign that points at the bag that a step is about. */
import { Chip, type Hue } from "../../kit/index.ts";

interface PointerProps {
  /** This is the width of a slot. The origin is the center of the bag. */
  readonly span: number;
  readonly text: string;
  /** A sign without a color is a quiet one. */
  readonly hue?: Hue;
  readonly size: number;
}

export function Pointer({ span, text, hue, size }: PointerProps) {
  return (
    <Chip
      x={span / 2 + 4}
      points="left"
      anchor="start"
      text={text}
      size={size}
      {...(hue && ({ hue, look: "solid" } as const))}
    />
  );
}
