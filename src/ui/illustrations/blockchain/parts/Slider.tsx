import type { Point } from "../../kit/index.ts";
import { Thumb } from "../../kit/Thumb.tsx";
import { createDial } from "../../kit/use-dial.ts";

interface SliderProps {
  readonly label: string;
  /** What each position is called. */
  readonly names: readonly string[];
  readonly index: number;
  readonly at: (index: number) => Point;
  readonly onChange: (index: number) => void;
}

/** Draws a handle that changes only the picture. */
export function Slider({ label, names, index, at, onChange }: SliderProps) {
  return (
    <Thumb
      at={at}
      dial={createDial(label, [...names.keys()], [index, onChange], (i) => names[i]!)}
    />
  );
}
