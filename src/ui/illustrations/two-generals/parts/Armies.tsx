/** The soldiers, their camps, and the city. Each stands on its origin. */
import { At, color, EDGE, Head, SCENERY, SHADOW, shade, tint, type Hue } from "../../kit/index.ts";

const OUTLINE = { stroke: EDGE, strokeWidth: 1.6 };

export function Tent({ hue }: { readonly hue: Hue }) {
  return (
    <g {...OUTLINE}>
      <path d="M0 -34 V-46 L12 -42 L0 -38" style={{ fill: color(hue) }} />
      <path d="M-24 0 L0 -34 L24 0 Z" style={{ fill: tint(hue, 0.4) }} />
      <path d="M-7 0 L0 -19 L7 0 Z" style={{ fill: shade(hue) }} />
    </g>
  );
}

function Soldier({
  hue,
  look,
  hasSpear,
  hasFallen,
}: {
  readonly hue: Hue;
  readonly look: number;
  readonly hasSpear: boolean;
  readonly hasFallen: boolean;
}) {
  return (
    <At rotate={hasFallen ? -80 : 0} opacity={hasFallen ? 0.75 : 1}>
      <g {...OUTLINE}>
        <path d="M-4 0 V-8 M4 0 V-8" />
        {hasSpear && (
          <path d="M12 0 V-39 M9 -39 L12 -48 L15 -39 Z" style={{ fill: SCENERY.metal }} />
        )}
        <path d="M-8 -22 H8 V-13 Q8 -6 0 -3 Q-8 -6 -8 -13 Z" style={{ fill: tint(hue, 0.75) }} />
      </g>
      <Head y={-30} size={18} look={look} mood={hasFallen ? "asleep" : "neutral"} />
      <path d="M-9 -32 A9 10 0 0 1 9 -32 Z" {...OUTLINE} style={{ fill: SCENERY.metal }} />
    </At>
  );
}

const RANKS = [
  [-24, -12],
  [0, -12],
  [24, -12],
  [-12, 4],
  [12, 4],
  [36, 4],
] as const;

export function Army({ hue, hasFallen }: { readonly hue: Hue; readonly hasFallen: boolean }) {
  return RANKS.map(([x, y], i) => (
    <At key={i} x={hasFallen ? 1.3 * x + 6 : x - 6} y={hasFallen ? y - 7 : y}>
      <Soldier hue={hue} look={2 * i + 1} hasSpear={y < 0} hasFallen={hasFallen} />
    </At>
  ));
}

/** Draws the walled city. Once it has fallen, its gate is open and it flies the attackers' flags. */
export function City({ flags }: { readonly flags: readonly Hue[] | null }) {
  return (
    <g {...OUTLINE} style={{ fill: SCENERY.stone }}>
      <ellipse rx={82} ry={7} stroke="none" style={{ fill: SHADOW }} />
      <path d="M-20 -40 V-76 H20 V-40" />
      <path d="M-26 -76 L0 -104 L26 -76 Z" style={{ fill: tint("purple", 0.55) }} />
      <path d="M-5 -56 V-63 A5 5 0 0 1 5 -63 V-56 Z" style={{ fill: SCENERY.sun }} />
      <path d="M-50 0 V-48 h11 v7 h11 v-7 h11 v7 h11 v-7 h12 v7 h11 v-7 h11 v7 h11 v-7 h11 V0 Z" />
      {[-56, 56].map((x, i) => (
        <g key={x} transform={`translate(${x} 0)`}>
          <path d="M0 -60 V-92 L22 -85 L0 -78" style={{ fill: color(flags?.[i] ?? "purple") }} />
          <path d="M-14 0 V-56 H-18 V-70 h8 v6 h6 v-6 h8 v6 h6 v-6 h8 V-56 H14 V0 Z" />
          <path d="M0 -44 V-32" strokeWidth={4} />
        </g>
      ))}
      <path
        d="M-14 0 V-18 A14 14 0 0 1 14 -18 V0 Z"
        style={{ fill: flags ? `light-dark(${EDGE}, var(--surface))` : SCENERY.wood }}
      />
      {!flags && <path d="M0 0 V-32 M-14 -12 H14" />}
    </g>
  );
}
