/** The mountain, the child's bedrooms, and the props that all of the lesson's pictures share. */
import {
  At,
  color,
  EDGE,
  Person,
  SCENERY,
  SURFACE,
  tint,
  useEnvironment,
  type Hue,
  type Mood,
} from "../../kit/index.ts";

/** Snow and fog stay pale in the dark theme. */
export const SNOW = `light-dark(${SURFACE}, ${EDGE})`;

interface Area {
  readonly width: number;
  readonly height: number;
}

export const seconds = (micros: number): string => `${(micros / 1e6).toFixed(1)} s`;
export const dollars = (amount: number): string => `$${amount.toLocaleString("en-US")}`;

export const CLOUD = "M-40 36 A22 22 0 0 1 -38 -8 A32 32 0 0 1 24 -18 A28 28 0 0 1 38 36 Z";

/** Fills an area with the sky and a snowy peak. A pale one goes behind a diagram, so it has only the foothills. */
export function Peak({ width, height, isPale }: Area & { readonly isPale?: boolean }) {
  return (
    <g transform={`scale(${width / 100} ${height / 100})`}>
      <rect width={100} height={100} style={{ fill: SCENERY.sky }} />
      <g opacity={isPale ? 0.4 : 1}>
        <path
          d="M0 72 L12 50 L26 70 L70 72 L86 46 L100 66 V100 H0 Z"
          opacity={0.55}
          style={{ fill: SCENERY.stone }}
        />
        {!isPale && (
          <>
            <path
              d="M12 100 L34 56 L38 60 L50 28 L59 52 L63 49 L88 100 Z"
              style={{ fill: SCENERY.metal }}
            />
            <path d="M50 28 L59 52 L63 49 L88 100 H56 L48 68 Z" style={{ fill: SCENERY.stone }} />
            <path d="M50 28 L57.5 48 L53.5 44 L50.5 53 L47 44 L42.5 48 Z" style={{ fill: SNOW }} />
          </>
        )}
        <path d="M0 86 Q20 82 36 94 H64 Q80 82 100 86 V100 H0 Z" style={{ fill: SCENERY.hill }} />
      </g>
    </g>
  );
}

/** Fills an area with two bedrooms and the wall between them. */
export function Bedrooms({ width, height }: Area) {
  return (
    <g transform={`scale(${width / 100} ${height / 100})`}>
      <rect width={100} height={100} style={{ fill: SCENERY.night }} />
      <rect y={88} width={100} height={12} style={{ fill: SCENERY.sand }} />
      <rect x={47.5} width={5} height={100} style={{ fill: SCENERY.wood }} />
    </g>
  );
}

/** Draws a bed's blanket and frame, in front of someone who is 80 units tall. */
function Bed() {
  return (
    <g stroke={EDGE} strokeWidth={2}>
      <path d="M-52 -6 h8 v58 h-8 Z M44 10 h8 v42 h-8 Z" style={{ fill: SCENERY.wood }} />
      <rect x={-44} y={20} width={88} height={24} rx={7} style={{ fill: SCENERY.velvet }} />
    </g>
  );
}

interface ClimberProps {
  readonly id: string;
  readonly mood: Mood;
  readonly size: number;
}

/** These climbers would otherwise look just like Amy or Cy. */
const OUTFITS: Readonly<Record<string, { readonly look?: number; readonly shirt?: Hue }>> = {
  n6: { shirt: "indigo" },
  n9: { look: 2 },
  n10: { look: 3, shirt: "green" },
};

/** Helmets set Finn and Jon apart from Cy and Dev, who have the same hair. */
const HELMETS: Readonly<Record<string, Hue>> = { n6: "blue", n10: "orange" };

/** Draws a climber with a backpack and a phone. */
export function Climber({ id, mood, size }: ClimberProps) {
  const helmet = HELMETS[id];
  return (
    <At scale={size / 80}>
      <rect
        x={-35}
        y={-2}
        width={70}
        height={38}
        rx={12}
        stroke={EDGE}
        strokeWidth={2}
        style={{ fill: tint("orange", 0.6) }}
      />
      <Person id={id} mood={mood} size={80} {...OUTFITS[id]} />
      {helmet && (
        <path
          d="M-25 -24 Q-27 -48 0 -48 Q27 -48 25 -24 Z"
          stroke={EDGE}
          strokeWidth={2}
          style={{ fill: color(helmet) }}
        />
      )}
      <rect
        x={18}
        y={10}
        width={15}
        height={25}
        rx={3}
        stroke={EDGE}
        strokeWidth={2}
        style={{ fill: SURFACE }}
      />
    </At>
  );
}

const HEART = "M0 11 C-22 -4 -8 -17 0 -6 C8 -17 22 -4 0 11 Z";

/** Draws the empty outline of a heartbeat that was due but didn't come. */
export function MissingHeart({ size }: { readonly size: number }) {
  return (
    <path
      d={HEART}
      transform={`scale(${size / 24})`}
      strokeWidth={1.8}
      style={{ fill: SURFACE, stroke: color("gray") }}
    />
  );
}

/** Draws a heartbeat. A lost one is gray and cracked. */
export function Heart({ size, isLost }: { readonly size: number; readonly isLost?: boolean }) {
  return (
    <g transform={`scale(${size / 24})`} strokeWidth={1.4}>
      <path
        d={HEART}
        style={{
          fill: isLost ? tint("gray", 0.35) : color("purple"),
          stroke: isLost ? color("gray") : SURFACE,
        }}
      />
      {isLost && (
        <path
          d="M1 -9 L-3 -2 L3 2 L-1 12"
          strokeWidth={2.6}
          style={{ fill: "none", stroke: color("bad") }}
        />
      )}
    </g>
  );
}

/** Draws a rescue helicopter that faces left. */
export function Helicopter({ size }: { readonly size: number }) {
  return (
    <g transform={`scale(${size / 100})`} stroke={EDGE} strokeWidth={2.5}>
      <path
        d="M-50 -26 H26 M-12 -26 V-16 M-36 26 H10 M-24 16 V26 M0 16 V26"
        fill="none"
        strokeWidth={3.5}
      />
      <path
        d="M-40 4 Q-38 -18 -12 -18 Q6 -18 12 -8 H40 L46 -20 H51 L48 0 L12 7 Q6 18 -14 18 Q-40 18 -40 4 Z"
        style={{ fill: color("orange") }}
      />
      <path d="M-37 2 Q-34 -13 -17 -14 V2 Z" style={{ fill: SCENERY.sky }} />
      <path d="M-8 1 H4 M-2 -5 V7" strokeWidth={3.5} style={{ stroke: SURFACE }} />
    </g>
  );
}

/** Draws someone on the mountain or, in the child's story, in bed. */
export function Character({ id, mood, size }: ClimberProps) {
  if (!useEnvironment().isForChild) return <Climber id={id} mood={mood} size={size} />;
  return (
    <At scale={size / 80}>
      <Person id={id} mood={mood} size={80} />
      <Bed />
    </At>
  );
}
