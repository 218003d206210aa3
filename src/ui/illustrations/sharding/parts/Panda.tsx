/** The panda's face, at moments when things go well or badly for it. */
import { At, color, EDGE, Emblem } from "../../kit/index.ts";

/** Draws a wailing mouth and two fountains of tears over a face that is 36 units high. */
function Tears() {
  return (
    <>
      <path d="M-6.5 15 a6.5 7.5 0 0 1 13 0 Z" style={{ fill: color("bad"), stroke: EDGE }} />
      <path
        d="M-10 2 Q-20 -8 -24 14 M10 2 Q20 -8 24 14 M-10 4 V16 M10 4 V16"
        strokeWidth={3}
        strokeDasharray="5 4"
        style={{ fill: "none", stroke: color("blue") }}
      />
    </>
  );
}

/** Draws the tears, with an empty plate beside them. */
export function Wail() {
  return (
    <>
      <Emblem name="fork-and-knife-with-plate" x={38} y={3} size={26} />
      <Tears />
    </>
  );
}

/** Draws the panda's face, centered on the origin. */
export function PandaFace({
  size,
  isCrying,
}: {
  readonly size: number;
  readonly isCrying: boolean;
}) {
  return (
    <At scale={size / 36}>
      <Emblem name="panda" size={36} />
      {isCrying && <Tears />}
    </At>
  );
}
