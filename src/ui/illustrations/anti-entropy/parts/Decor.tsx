/** The scenery around the shop's replicas and behind Fay's street. */
import { At, color, EDGE, Emblem, SCENERY, tint, useEnvironment } from "../../kit/index.ts";

const GOODS = ["package", "laptop", "mobile-phone", "laptop", "package"];
const TOYS = ["wrapped-gift", "kite", "drum", "soccer-ball", "wrapped-gift"];
const STRIPES = 20;

interface StorefrontProps {
  readonly width: number;
  readonly floor: number;
  readonly scale: number;
  /** Whether the wall between the replicas has room for the shelf. */
  readonly hasShelf: boolean;
}

/** Draws the shop's shelf of goods, its floor, and the awning over the street. */
export function Storefront({ width, floor, scale, hasShelf }: StorefrontProps) {
  const { isForChild } = useEnvironment();
  const stripe = width / STRIPES;
  return (
    <>
      {hasShelf && (
        <At x={width / 2} y={54}>
          {(isForChild ? TOYS : GOODS).map((name, i) => (
            <Emblem key={i} name={name} x={42 * (i - 2)} y={-17} size={36} />
          ))}
          <path
            d="M-110 0 h220 v7 h-220 Z M-88 7 v10 l10 -10 M88 7 v10 l-10 -10"
            strokeWidth={1.5}
            style={{ fill: SCENERY.wood, stroke: EDGE }}
          />
        </At>
      )}
      <rect y={floor - 12} width={width} height={12} style={{ fill: SCENERY.wood }} />
      {Array.from({ length: STRIPES }, (_, i) => (
        <path
          key={i}
          d={`M${i * stripe} ${floor - 4} v${8 * scale} a${stripe / 2} ${9 * scale} 0 0 0 ${stripe} 0 v${-8 * scale} Z`}
          style={{ fill: i % 2 ? SCENERY.paper : color("orange") }}
        />
      ))}
    </>
  );
}

/** Draws hills and a few trees behind the houses. */
export function Hills({
  width,
  ground,
  scale,
}: Readonly<Record<"width" | "ground" | "scale", number>>) {
  const [span, rise] = [width / 4, 70 * scale];
  return (
    <At y={ground}>
      <path
        d={`M0 0 v${-0.8 * rise} q${span / 2} ${-0.6 * rise} ${span} 0 t${span} 0 t${span} 0 t${span} 0 V0 Z`}
        style={{ fill: SCENERY.grass }}
      />
      <path
        d={`M0 0 v${-0.35 * rise} q${span} ${0.35 * rise} ${2 * span} 0 t${2 * span} 0 V0 Z`}
        style={{ fill: SCENERY.hill }}
      />
      {[0.03, 0.25, 0.5, 0.79, 0.97].map((share, i) => (
        <At key={share} x={share * width} scale={scale * (i % 2 ? 1 : 0.8)}>
          <rect x={-3} y={-26} width={6} height={26} style={{ fill: SCENERY.wood }} />
          <path
            d="M-12 -22 a12 12 0 0 1 -4 -22 a16 17 0 0 1 32 0 a12 12 0 0 1 -4 22 Z"
            style={{ fill: tint("green", 0.6) }}
          />
        </At>
      ))}
    </At>
  );
}
