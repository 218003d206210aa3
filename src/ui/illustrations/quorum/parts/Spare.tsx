/** What sets a spare apart from a replica: a label, a dashed outline, and a life ring while it has nothing to deliver. */
import { Emblem, SCENERY, Text, tint } from "../../kit/index.ts";
import type { Layout } from "./layout.ts";

interface SpareProps {
  readonly layout: Layout;
  readonly isEmpty: boolean;
}

/** The origin is the center of the space under the machine's name. */
export function Spare({ layout: { body, tall }, isEmpty }: SpareProps) {
  const [right, low] = [body / 2, tall / 2 - 12];
  const outline = (inset: number): string =>
    `M${inset - right} ${1 - low} V${low - 8} q0 ${8 - inset} ${8 - inset} ${8 - inset} H${right - 8} q${8 - inset} 0 ${8 - inset} ${inset - 8} V${1 - low}`;
  return (
    <>
      <path d={outline(1)} style={{ fill: tint("cyan", 0.16) }} />
      {/* Dashes in the background's color break up the machine's own outline. */}
      <path
        d={outline(0)}
        fill="none"
        strokeWidth={3}
        strokeDasharray="5 6"
        strokeLinecap="butt"
        style={{ stroke: SCENERY.paper }}
      />
      <Text y={10 - low} text="spare" hue="cyan" size={13} weight={800} />
      {isEmpty && <Emblem name="ring-buoy" y={8} size={0.55 * Math.min(body, 84)} />}
    </>
  );
}
