/** A one-line key to the cars. */
import { shade, Text, tint } from "../../kit/index.ts";

export const KEY_WIDTH = 250;

const SWATCH = { y: -6, width: 14, height: 12, rx: 3, strokeWidth: 1.5 };
const SOLID = { fill: shade("gray"), stroke: shade("gray") };

/** The origin is at the key's left end. A faded car is just as final as a solid one, so they share a label. */
export function Key({ hasFaded }: { hasFaded: boolean }) {
  return (
    <>
      {hasFaded && <rect {...SWATCH} opacity={0.5} style={SOLID} />}
      <rect {...SWATCH} x={17} style={SOLID} />
      <Text x={35} anchor="start" text="final" hue="gray" size={13} />
      <rect
        {...SWATCH}
        x={76}
        strokeDasharray="3 3"
        style={{ ...SOLID, fill: tint("gray", 0.1) }}
      />
      <Text x={94} anchor="start" text="not sure" hue="gray" size={13} />
      <Text x={KEY_WIDTH} anchor="end" text="no-op = empty" hue="gray" size={13} />
    </>
  );
}
