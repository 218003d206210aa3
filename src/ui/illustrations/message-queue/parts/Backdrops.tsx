/** The theater's door and a backdrop for each side. Backdrops are 150 by 90 units, and stand on y = 0 to the right of x = 0. */
import { color, EDGE, Emblem, SCENERY, tint, useEnvironment } from "../../kit/index.ts";

/** Draws the entrance from its top center. */
export function Door({ width, height }: { readonly width: number; readonly height: number }) {
  const { isForChild } = useEnvironment();
  return (
    <>
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <rect
          x={-width / 2}
          y={1}
          width={width}
          height={height - 2}
          style={{ fill: SCENERY.wood }}
        />
        <path
          d={`M${6 - width / 2} ${height - 1} V${0.62 * height} a${width / 2 - 6} ${width / 3} 0 0 1 ${width - 12} 0 V${height - 1} Z`}
          style={{ fill: SCENERY.sun }}
        />
      </g>
      <Emblem
        name={isForChild ? "fork-and-knife-with-plate" : "guitar"}
        y={0.2 * height}
        size={0.32 * height}
      />
    </>
  );
}

/** Draws a city block at night. */
export function Skyline() {
  return (
    <>
      <path
        d="M4 0 V-48 h30 V-72 h34 V-36 h24 V-56 h30 V-26 h24 V0 Z"
        style={{ fill: tint("indigo", 0.45) }}
      />
      <path
        d="M13 -40 V-6 M25 -40 V-6 M45 -64 V-6 M57 -64 V-6 M80 -28 V-6 M101 -48 V-6 M113 -48 V-6"
        strokeWidth={5}
        strokeLinecap="butt"
        strokeDasharray="6 8"
        style={{ stroke: SCENERY.sun }}
      />
      <path d="M136 -84 a11 11 0 1 0 10 15 a10 10 0 0 1 -10 -15" style={{ fill: SCENERY.sun }} />
    </>
  );
}

/** Draws the band's instruments in the spotlights. */
export function Bandstand() {
  return (
    <>
      <path
        d="M50 -88 L18 -12 H82 Z M100 -88 L68 -12 H132 Z"
        opacity={0.7}
        style={{ fill: SCENERY.sun }}
      />
      <Emblem name="guitar" x={52} y={-36} size={48} />
      <Emblem name="drum" x={102} y={-32} size={42} />
      <g strokeWidth={1.6} style={{ stroke: EDGE }}>
        <path
          d="M2 -12 V-90 H148 V-12 h-10 q2 -44 -16 -68 q-24 8 -47 -2 q-23 10 -47 2 q-18 24 -16 68 Z"
          style={{ fill: `light-dark(${color("purple")}, ${tint("purple", 0.5)})` }}
        />
        <rect y={-12} width={150} height={11} rx={2} style={{ fill: SCENERY.wood }} />
      </g>
    </>
  );
}

/** Draws a dining table, for the child's story. It's only 100 units wide. */
export function Table() {
  return (
    <>
      <path
        d="M4 -34 H96 v8 H56 V-5 h16 V0 H28 v-5 h16 V-26 H4 Z"
        strokeWidth={1.6}
        style={{ fill: SCENERY.wood, stroke: EDGE }}
      />
      <Emblem name="glass-of-milk" x={50} y={-54} size={42} />
    </>
  );
}
