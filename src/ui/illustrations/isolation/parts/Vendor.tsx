/** A database's vendor, whose sales pitch lasts until a test finds an anomaly. */
import {
  At,
  color,
  EDGE,
  Person,
  SCENERY,
  SURFACE,
  Text,
  tint,
  type Hue,
} from "../../kit/index.ts";

const VENDORS: Readonly<Record<string, readonly [name: string, look: number, hue: Hue]>> = {
  "Read committed": ["Bargain Base", 5, "orange"],
  "Repeatable read": ["Row Keeper", 7, "blue"],
  Snapshot: ["Photo Finish", 6, "brown"],
};

interface VendorProps {
  readonly level: string;
  readonly isExposed: boolean;
  readonly isSmall: boolean;
}

/** Draws the vendor and a placard, standing on the origin and extending to its right. */
export function Vendor({ level, isExposed, isSmall }: VendorProps) {
  const vendor = VENDORS[level];
  if (!vendor) return null;
  const [name, look, hue] = vendor;
  const [person, w, h, size] = isSmall ? [50, 48, 29, 13] : [72, 69, 35, 16];
  return (
    <>
      <At x={0.55 * person} y={-person / 2} scale={person / 80}>
        <Person look={look} size={80} shirt={hue} mood={isExposed ? "worried" : "happy"} />
        <g strokeWidth={2} strokeLinejoin="round" style={{ stroke: EDGE }}>
          <path d="M-12 9 L12 21 V9 L-12 21 Z" style={{ fill: SCENERY.sun }} />
          <At x={isExposed ? -12 : 0} y={isExposed ? -38 : -33} rotate={isExposed ? -28 : 0}>
            <path d="M-15 0 L-17 -22 H17 L15 0 Z" style={{ fill: tint(hue, 0.8) }} />
            <rect x={-26} y={-3} width={52} height={6} rx={3} style={{ fill: SCENERY.sun }} />
          </At>
        </g>
      </At>
      <At x={1.06 * person + w} y={-h - 5}>
        <path d={`M${-w / 2} ${h} v5 M${w / 2} ${h} v5`} strokeWidth={4} style={{ stroke: EDGE }} />
        <rect
          x={-w}
          y={-h}
          width={2 * w}
          height={2 * h}
          rx={4}
          strokeWidth={2.5}
          style={{ fill: SURFACE, stroke: color(isExposed ? "bad" : hue) }}
        />
        <rect
          x={-w}
          y={-h}
          width={2 * w}
          height={1.5 * size}
          rx={4}
          style={{ fill: isExposed ? color("bad") : tint(hue, 0.35) }}
        />
        <Text
          y={0.75 * size - h}
          text={isExposed ? "BUSTED!" : name}
          fill={isExposed ? SURFACE : "var(--ink)"}
          size={size}
          weight={800}
        />
        <Text
          y={0.72 * size}
          text={"100%\nserializable!"}
          hue={isExposed ? "gray" : hue}
          isStruck={isExposed}
          size={size}
        />
      </At>
    </>
  );
}
