/** The town's blocks, goods, and shop. */
import {
  At,
  color,
  EDGE,
  Emblem,
  hueOf,
  SCENERY,
  shade,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Hue,
} from "../../kit/index.ts";

const OUTLINE = { stroke: EDGE, strokeWidth: 1.6 };

/** The attacker's blocks are lime, and they turn red once they've robbed the shop. */
export const blamed = (hue: Hue, isRobbed: boolean): Hue =>
  isRobbed && hue === "lime" ? "bad" : hue;

/** Returns a block's color. */
export const hueFor = (ink: number | null | undefined, isRobbed = false): Hue =>
  blamed(typeof ink === "number" ? hueOf(ink) : "gray", isRobbed);

interface CubeProps {
  readonly size: number;
  readonly hue: Hue;
  readonly text: string;
  /** `open` is secret, and `gone` is stale. */
  readonly state?: string | undefined;
}

/** Draws a block in its miner's color, or a page in the child's story. */
export function Cube({ size, hue, text, state }: CubeProps) {
  const { isForChild } = useEnvironment();
  const [half, depth] = [size / 2, size / 6];
  const ink = state === "gone" ? "gray" : hue;
  const isSolid = state === undefined;
  return (
    <g>
      <g
        strokeWidth={1.8}
        strokeDasharray={state === "open" ? "5 4" : undefined}
        style={{ stroke: shade(ink) }}
      >
        {!isForChild && (
          <path
            d={`M${-half} ${-half} l${depth} ${-depth} h${size} v${size} l${-depth} ${depth} Z M${half} ${-half} l${depth} ${-depth}`}
            style={{ fill: tint(ink, isSolid ? 0.55 : 0.2) }}
          />
        )}
        <path
          d={
            isForChild
              ? `M${-half} ${-half} h${size - 2 * depth} l${2 * depth} ${2 * depth} V${half} H${-half} Z`
              : `M${-half} ${-half} h${size} v${size} h${-size} Z`
          }
          style={{ fill: isSolid ? shade(ink) : tint(ink, 0.12) }}
        />
      </g>
      <Text
        text={text}
        size={Math.max(13, size / Math.max(2, 0.8 * text.length))}
        fill={isSolid ? SURFACE : shade(ink)}
        isStruck={state === "gone"}
      />
    </g>
  );
}

/** Draws what the shop sells. */
export function Goods({ size }: { readonly size: number }) {
  return <Emblem name={useEnvironment().isForChild ? "birthday-cake" : "bicycle"} size={size} />;
}

/** Draws the shop's front, standing on its origin. */
export function Storefront({ scale }: { readonly scale: number }) {
  return (
    <At scale={scale}>
      <g {...OUTLINE}>
        <rect x={-56} y={-90} width={112} height={90} style={{ fill: SCENERY.wood }} />
        <rect x={-49} y={-70} width={98} height={60} style={{ fill: SCENERY.paper }} />
        {[0, 1, 2, 3, 4, 5].map((i) => (
          <path
            key={i}
            d={`M${20 * i - 60} -96 h20 v18 a10 8 0 0 1 -20 0 Z`}
            style={{ fill: i % 2 === 0 ? color("green") : SURFACE }}
          />
        ))}
      </g>
    </At>
  );
}
