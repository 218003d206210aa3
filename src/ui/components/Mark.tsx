import { valueColor } from "../../worker/messages/frame.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import styles from "./Mark.module.css";

type Entry = Manifest["legend"][number];
type Tone = Entry["tone"];
type Shape = NonNullable<Entry["shape"]>;
type Glyph = NonNullable<Entry["glyph"]>;

interface MarkProps {
  readonly tone: Tone;
  readonly shape?: Shape | undefined;
  readonly glyph?: Glyph | undefined;
  readonly value?: string | undefined;
}

const GLYPHS: Readonly<Record<Glyph, string>> = {
  triangle: "M8 2.5 14 13.5H2Z",
  square: "M3 3h10v10H3Z",
  circle: "M8 3a5 5 0 1 0 0 10A5 5 0 0 0 8 3Z",
  diamond: "M8 1.5 14.500 8 8 14.500 1.500 8Z",
  cross: "M6 2h4v4h4v4h-4v4H6v-4H2V6h4Z",
  star: "M8 1.500 9.900 6l4.800.4-3.600 3.200 1.100 4.700L8 11.800l-4.200 2.500 1.100-4.700L1.300 6.400 6.100 6Z",
  ring: "M8 2.500a5.500 5.500 0 1 0 0 11 5.500 5.500 0 0 0 0-11Zm0 3a2.500 2.500 0 1 1 0 5 2.500 2.500 0 0 1 0-5Z",
  bar: "M2 6h12v4H2Z",
};

/** The outline of each node shape, as the canvas draws it in a large cluster. */
const SHAPES: Readonly<Record<Shape, string>> = {
  hexagon: "M4.700 1.800h6.600L14.800 8l-3.500 6.200H4.700L1.200 8Z",
  dashed: GLYPHS.triangle,
  square: GLYPHS.square,
  rounded: GLYPHS.square,
  diamond: GLYPHS.diamond,
  circle: GLYPHS.circle,
};
const CRASHED = "M4 4l8 8M12 4l-8 8";

/** An inline icon that shows how the canvas draws a node's role or a type of message. */
export function Mark({
  tone,
  shape = "circle",
  value,
  glyph = value === undefined ? undefined : "square",
}: MarkProps) {
  const token = value === undefined ? tone : `term-${valueColor(value)}`;
  const color = `var(--${token === "plain" ? "ink-3" : token})`;
  return (
    <svg
      className={styles.mark}
      viewBox="0 0 16 16"
      fill="currentColor"
      style={{ color }}
      aria-hidden="true"
    >
      {glyph ? (
        <path d={GLYPHS[glyph]} />
      ) : (
        <path
          d={tone === "crashed" ? CRASHED : SHAPES[shape]}
          fillOpacity={tone === "plain" ? 0.16 : 1}
          stroke="currentColor"
          strokeWidth={1.8}
        />
      )}
    </svg>
  );
}
