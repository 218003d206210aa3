import { EDGE, SCENERY, shade, SURFACE, Text, type Hue } from "../../kit/index.ts";

/** Draws a small data center on an island, about 80 by 70 units around the origin. */
export function Island({ name, hue }: { readonly name?: string; readonly hue: Hue }) {
  return (
    <>
      <ellipse
        cy={24}
        rx={39}
        ry={14}
        strokeWidth={5}
        style={{ fill: SCENERY.grass, stroke: SCENERY.sand }}
      />
      <g strokeWidth={1.5} style={{ stroke: EDGE }}>
        <rect x={-28} y={-12} width={56} height={38} rx={3} style={{ fill: SCENERY.wall }} />
        <rect x={-31} y={-28} width={62} height={20} rx={3} style={{ fill: shade(hue) }} />
      </g>
      {name && <Text y={-18} text={name} size={14} fill={SURFACE} />}
    </>
  );
}
