/** A bank's building and its truck. */
import type { ReactNode } from "react";
import {
  At,
  color,
  EDGE,
  SCENERY,
  SURFACE,
  tint,
  useEnvironment,
  type Hue,
} from "../../kit/index.ts";

const OUTLINE = { stroke: EDGE, strokeWidth: 1.6 };

interface BuildingProps {
  readonly width: number;
  readonly height: number;
  readonly roof: number;
  readonly hasHorns: boolean;
  /** The number of columns. Two leave the front free for other things. */
  readonly columns?: number;
  readonly children?: ReactNode;
}

/** Draws a bank, or an animal's wooden hut. The origin is the middle of the roof's lower edge. */
export function Building({ width, height, roof, hasHorns, columns = 2, children }: BuildingProps) {
  const stone = useEnvironment().isForChild ? SCENERY.wood : SCENERY.stone;
  const half = width / 2;
  return (
    <g>
      <g {...OUTLINE} style={{ fill: stone }}>
        {hasHorns &&
          [-1, 1].map((side) => (
            <path
              key={side}
              d="M-9 8 Q9 -2 6 -24 Q24 -4 10 14 Z"
              transform={`translate(${0.42 * side * half} ${-0.56 * roof}) scale(${(side * roof) / 40} ${roof / 40})`}
              style={{ fill: color("bad") }}
            />
          ))}
        <rect x={4 - half} width={width - 8} height={height} style={{ fill: SCENERY.paper }} />
        {Array.from({ length: columns }, (_, i) => (
          <rect
            key={i}
            x={2 - half + (i * (0.95 * width - 4)) / (columns - 1)}
            width={0.05 * width}
            height={height}
          />
        ))}
        <path
          d={`M${-half - 2} 0 v-5 L0 ${-roof} L${half + 2} -5 v5 Z`}
          style={{ fill: hasHorns ? tint("bad", 0.3) : stone }}
        />
        <rect x={-half - 2} y={height} width={width + 4} height={6} />
      </g>
      {children}
    </g>
  );
}

/** Draws a truck with a load of gold, standing on its origin. */
export function Truck({ hue }: { readonly hue: Hue }) {
  return (
    <g {...OUTLINE}>
      {(
        [
          [-20, -17],
          [-3, -17],
          [-11.5, -25],
        ] as const
      ).map(([x, y]) => (
        <At key={x} x={x} y={y}>
          <path d="M-8.5 0 L-6 -8 H6 L8.5 0 Z" style={{ fill: "var(--star)" }} />
        </At>
      ))}
      <path d="M-31 -17 H9 V-30 H21 L30 -18 V-6 H-31 Z" style={{ fill: color(hue) }} />
      <path d="M13 -26 H19 L24 -19 H13 Z" style={{ fill: SURFACE }} />
      {[-19, 18].map((x) => (
        <circle key={x} cx={x} cy={-5} r={5.5} style={{ fill: SCENERY.metal }} />
      ))}
    </g>
  );
}

/** Draws a certificate's golden ticket around the origin. */
export function Ticket({ width, height }: Record<"width" | "height", number>) {
  const side = height / 2 - 4;
  return (
    <path
      d={`M${-width / 2} ${-height / 2} h${width} v${side} a4 4 0 0 0 0 8 v${side} h${-width} v${-side} a4 4 0 0 0 0 -8 Z`}
      strokeWidth={1.2}
      style={{ fill: SCENERY.sun, stroke: EDGE }}
    />
  );
}

/** Draws a round vault, 56 units high. Once the gold has left, its door stands open. */
export function Vault({ isOpen }: { readonly isOpen: boolean }) {
  return (
    <g {...OUTLINE} style={{ fill: SCENERY.metal }}>
      <circle r={28} style={{ fill: SCENERY.stone }} />
      <circle r={22} style={{ fill: isOpen ? SURFACE : SCENERY.metal }} />
      {isOpen && <path d="M-20 -7 H20 M-20 8 H20" />}
      <g transform={isOpen ? "translate(36 0) scale(0.6 1)" : undefined}>
        {isOpen && <circle r={23} />}
        <path d="M-15 0 H15 M-7.5 -13 L7.5 13 M7.5 -13 L-7.5 13" strokeWidth={3} />
        <circle r={6} style={{ fill: "var(--star)" }} />
      </g>
    </g>
  );
}
