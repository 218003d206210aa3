/** The street on which Fay's laptop is delivered, to the right house or to the wrong one. */
import type { Shop } from "../../../../protocols/anti-entropy/shop.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  hueOf,
  Mark,
  Person,
  SCENERY,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";

/** What a flipped bit makes of Rome. */
export const GARBLED = "Romg";

/** Draws a house that stands on the origin, in its city's color. A garbled one is a ruin, and a zombie has a face. */
export function House({
  city,
  isZombie = false,
}: {
  readonly city: string;
  readonly isZombie?: boolean;
}) {
  const hue = city === GARBLED ? "gray" : hueOf(city);
  if (isZombie)
    return (
      <g strokeWidth={2} style={{ stroke: EDGE, fill: tint("lime", 0.5) }}>
        <g transform="rotate(-6)">
          <path
            d="M-34 -30 H-58 l-6 8 M34 -34 H58 l6 8"
            strokeWidth={7}
            style={{ fill: "none", stroke: color("lime") }}
          />
          <rect x={-34} y={-46} width={68} height={46} />
          <path d="M-43 -44 L0 -78 L12 -68 L8 -58 L22 -60 L43 -44 Z" style={{ fill: color(hue) }} />
          <g style={{ fill: SURFACE }}>
            <circle cx={-15} cy={-31} r={9} />
            <circle cx={16} cy={-30} r={6} />
            <path d="M-18 -16 h36 v9 h-36 Z M-9 -16 v9 M0 -16 v9 M9 -16 v9" />
          </g>
          <path d="M-13 -30 h0.1 M15 -31 h0.1" strokeWidth={5} />
        </g>
        <path d="M-48 2 q10 -12 24 -5 q22 -6 44 -1 q18 -8 28 6 Z" style={{ fill: SCENERY.wood }} />
      </g>
    );
  return (
    <g
      strokeWidth={2}
      transform={city === GARBLED ? "skewX(-12)" : undefined}
      style={{ stroke: EDGE }}
    >
      <path d="M18 -56 v-20 h10 v28" style={{ fill: SCENERY.stone }} />
      <rect x={-34} y={-46} width={68} height={46} style={{ fill: tint(hue, 0.25) }} />
      <path d="M-43 -44 L0 -78 L43 -44 Z" style={{ fill: color(hue) }} />
      <path d="M-24 0 v-30 h18 v30 Z" style={{ fill: SCENERY.wood }} />
      <path d="M6 -34 h18 v18 h-18 Z M15 -34 v18 M6 -25 h18" style={{ fill: SCENERY.sun }} />
      {city === GARBLED && (
        <path
          d="M4 -74 l-10 16 l12 10 l-10 16 l8 12 l-4 20"
          strokeWidth={3.5}
          style={{ fill: "none", stroke: color("bad") }}
        />
      )}
    </g>
  );
}

/** Draws a van that stands on the origin and faces left. It carries a laptop, or a gift in the child's story. */
function Van() {
  const { isForChild } = useEnvironment();
  return (
    <g strokeWidth={2} style={{ stroke: EDGE, fill: SURFACE }}>
      <path d="M-18 -8 H-42 V-22 L-33 -34 H-18 Z" style={{ fill: color("orange") }} />
      <rect x={-18} y={-44} width={58} height={36} rx={3} />
      {isForChild ? (
        <path
          d="M0 -32 h22 v18 h-22 Z M11 -14 v-18 l-7 -7 v7 h14 v-7 l-7 7"
          style={{ fill: SCENERY.velvet }}
        />
      ) : (
        <path d="M-2 -37 h26 v17 h-26 Z M-2 -20 l-5 5 h36 l-5 -5" style={{ fill: SCENERY.water }} />
      )}
      <circle cx={-26} cy={-7} r={7} style={{ fill: SCENERY.metal }} />
      <circle cx={24} cy={-7} r={7} style={{ fill: SCENERY.metal }} />
    </g>
  );
}

/** Draws the van on its own, for when the grace period's panel hides the houses. */
export function Shipping({ facts: { shippedTo, wanted }, width, ground, scale }: StreetProps) {
  const isWrong = shippedTo !== null && shippedTo !== wanted;
  return (
    <At x={(isWrong ? 0.35 : 0.76) * width} y={ground + 48 * scale}>
      <At scale={0.85 * scale}>
        <Van />
      </At>
      {isWrong && (
        <Chip
          x={44 * scale}
          y={-20 * scale}
          anchor="start"
          text={`Shipped to ${shippedTo}`}
          hue="bad"
          look="solid"
          size={scale < 1 ? 13 : 16}
        />
      )}
    </At>
  );
}

interface StreetProps {
  readonly facts: Shop;
  readonly width: number;
  /** Where the houses stand. The road is below them. */
  readonly ground: number;
  readonly scale: number;
}

/** Returns whether the replicas can tell that both copies are corrupt, which takes checksums. */
export const isBeyondRepair = (copies: Shop["copies"]): boolean =>
  copies.every((copy) => copy?.value === GARBLED && copy.checksums !== null);

const THANKS = "It’s\nhere!";

/** Returns what Fay says about the delivery, or about losing both copies of her address. */
function remarkOn({ wanted, shippedTo, copies }: Shop): string | null {
  if (shippedTo === GARBLED) return "Where’s\nRomg?";
  if (shippedTo === null && isBeyondRepair(copies)) return "You lost\nboth?!";
  if (shippedTo === null) return null;
  if (shippedTo === wanted) return THANKS;
  return wanted === null ? "Not\nagain!" : "But I\nmoved!";
}

export function Street({ facts, width, ground, scale }: StreetProps) {
  const { isForChild } = useEnvironment();
  const { wanted, shippedTo, copies } = facts;
  const isWrong = shippedTo !== null && shippedTo !== wanted;
  const other = isWrong
    ? shippedTo
    : copies.find((copy) => copy?.value && copy.value !== wanted)?.value;
  const [home, elsewhere] = [0.385 * width, 0.615 * width];
  const stop = shippedTo === null ? 0.76 * width : isWrong ? elsewhere : home;
  const remark = remarkOn(facts);
  const sign = ground - 78 * scale - 13;
  return (
    <g>
      {wanted === null ? (
        <At x={home} y={ground}>
          <g strokeWidth={2} style={{ fill: SCENERY.wood, stroke: EDGE }}>
            <rect x={-4} y={-24} width={8} height={24} />
            <rect x={-46} y={-62} width={92} height={42} rx={4} />
          </g>
          <Text
            y={-41}
            text={isForChild ? "Fay moved\naway" : "Fay deleted\nher address"}
            size={13}
          />
        </At>
      ) : (
        <g>
          <At x={home} y={ground} scale={scale}>
            <House city={wanted} />
          </At>
          <Chip
            x={home}
            y={sign}
            text={scale < 1 ? `Fay: ${wanted}` : `Real home: ${wanted}`}
            hue={hueOf(wanted)}
            look="solid"
            size={13}
          />
        </g>
      )}
      {other && (
        <g>
          <At x={elsewhere} y={ground} scale={scale} opacity={isWrong ? 1 : 0.6}>
            <House city={other} />
          </At>
          <Chip x={elsewhere} y={sign} text={other} hue={isWrong ? "bad" : "gray"} size={13} />
        </g>
      )}
      {isWrong && shippedTo !== GARBLED && (
        <At x={elsewhere + 72 * scale} y={ground}>
          <Person look={6} mood="happy" y={-32 * scale} size={64 * scale} />
          {scale === 1 && (
            <Bubble
              y={-70}
              shift={14}
              size={16}
              text={wanted === null ? "Another\none?!" : `Free\n${isForChild ? "gift" : "laptop"}!`}
            />
          )}
        </At>
      )}
      {remark !== null && scale === 1 && (
        <Bubble
          x={120}
          y={ground - 52}
          side="right"
          text={remark}
          hue={remark === THANKS ? "good" : "bad"}
          size={17}
        />
      )}
      <At x={stop} y={ground + 42 * scale} scale={0.85 * scale}>
        <Van />
        {shippedTo !== null && <Mark kind={isWrong ? "cross" : "check"} x={44} y={-42} size={34} />}
      </At>
    </g>
  );
}
