/** The two meeting places, as buildings and as tokens, and the scheduler. */
import type { Proposed } from "../../../../protocols/consensus-impossibility/round.ts";
import {
  At,
  color,
  EDGE,
  Envelope,
  hueOf,
  SCENERY,
  shade,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Hue,
  type Traveler,
} from "../../kit/index.ts";

const OUTLINE = { stroke: EDGE, strokeWidth: 1.6 };
const ICONS = [
  "M-8 5 V-5 M8 5 V-5 M-8 2 Q0 -4 8 2 M-8 -3 Q0 -9 8 -3 M-3 -1 V-5 M3 -1 V-5",
  "M-7 0 L0 -7 L7 0 M-4.5 -1 V6 H4.5 V-1",
];

export const nameOf = (value: Proposed): string =>
  value === null ? "Unsure" : value === 1 ? "Cabin" : "Bridge";
export const hueFor = (value: Proposed): Hue => (value === null ? "gray" : hueOf(nameOf(value)));

/** Returns the place that a text names. */
export const valueOf = ({ label }: Traveler): 0 | 1 | null =>
  label.endsWith("Cabin") ? 1 : label.endsWith("Bridge") ? 0 : null;

interface TokenProps {
  readonly x?: number;
  readonly y?: number;
  readonly size: number;
  /** Undefined is an empty place. */
  readonly value: Proposed | undefined;
  readonly isProposal?: boolean;
}

/** Draws a value as a token, which is square for a proposal and otherwise round. */
export function Token({ value, size, isProposal, x = 0, y = 0 }: TokenProps) {
  const isKnown = value !== undefined;
  return (
    <At x={x} y={y}>
      <g transform={`scale(${size / 24})`}>
        <rect
          x={-12}
          y={-12}
          width={24}
          height={24}
          rx={isProposal ? 3 : 12}
          strokeDasharray={value === undefined ? "3 3" : undefined}
          style={
            isKnown ? { fill: shade(hueFor(value)) } : { fill: SURFACE, stroke: color("gray") }
          }
        />
        {isKnown && value !== null && (
          <path d={ICONS[value]} strokeWidth={1.8} style={{ fill: "none", stroke: SURFACE }} />
        )}
      </g>
      {value === null && <Text text="?" fill={SURFACE} size={Math.max(13, 0.6 * size)} />}
    </At>
  );
}

/** Draws a gold coin that has just landed on a place. */
export function Coin({ value, size }: { readonly value: 0 | 1; readonly size: number }) {
  return (
    <g
      transform={`rotate(-12) scale(${size / 24})`}
      style={{ fill: "var(--star)", stroke: color("warning") }}
    >
      <circle cx={2} cy={1} r={12} style={{ fill: color("warning") }} />
      <circle r={12} />
      <circle r={9} style={{ fill: shade(hueFor(value)) }} />
      <path
        d={ICONS[value]}
        transform="scale(0.72)"
        strokeWidth={2.2}
        style={{ fill: "none", stroke: SURFACE }}
      />
    </g>
  );
}

export function Cabin() {
  return (
    <g {...OUTLINE}>
      <path d="M18 -50 V-70 H28 V-42" style={{ fill: SCENERY.stone }} />
      <path
        d="M-38 0 V-38 H38 V0 Z M-38 -10 H38 M-38 -20 H38 M-38 -30 H38"
        style={{ fill: SCENERY.wood }}
      />
      <path d="M-48 -36 L0 -72 L48 -36 Z" style={{ fill: color(hueFor(1)) }} />
      <path d="M-24 0 V-26 H-8 V0 Z M8 -12 V-27 H26 V-12 Z" style={{ fill: SCENERY.sun }} />
    </g>
  );
}

/** Draws the tent that a hiker has left behind. */
export function Tent() {
  return (
    <g {...OUTLINE}>
      <path d="M-36 22 L-14 -20 H18 L40 22 Z" style={{ fill: SCENERY.wood }} />
      <path d="M-36 22 L-14 -20 L8 22 Z" style={{ fill: SCENERY.sand }} />
      <path d="M-22 22 L-14 -2 L-6 22 Z" style={{ fill: EDGE }} />
    </g>
  );
}

export function Pine() {
  return (
    <path
      d="M-3 0 V-8 H-17 L-7 -22 H-12 L0 -44 L12 -22 H7 L17 -8 H3 V0 Z"
      style={{ fill: SCENERY.hill }}
    />
  );
}

export function Bridge() {
  return (
    <g {...OUTLINE}>
      <ellipse rx={52} ry={10} stroke="none" style={{ fill: SCENERY.water }} />
      <path
        d="M-56 -14 V-38 M-28 -28 V-50 M0 -32 V-55 M28 -28 V-50 M56 -14 V-38 M-56 -36 Q0 -72 56 -36"
        strokeWidth={4}
        style={{ fill: "none", stroke: shade(hueFor(0)) }}
      />
      <path
        d="M-60 0 V-14 Q0 -52 60 -14 V0 H38 Q0 -40 -38 0 Z"
        style={{ fill: color(hueFor(0)) }}
      />
    </g>
  );
}

/** Draws the scheduler as an imp. In the child's story, he has a mail carrier's cap and letter instead of horns. */
export function Imp({ isBeaten }: { readonly isBeaten: boolean }) {
  const { isForChild } = useEnvironment();
  return (
    <g {...OUTLINE} style={{ fill: tint("orange", 0.6) }}>
      <path d="M-20 38 Q-22 8 0 8 Q22 8 20 38 Z" />
      {!isForChild && (
        <path
          d="M-18 -14 Q-28 -26 -21 -38 Q-17 -26 -7 -22 M18 -14 Q28 -26 21 -38 Q17 -26 7 -22"
          style={{ fill: color("bad") }}
        />
      )}
      <circle cy={-4} r={21} />
      {isForChild && (
        <>
          <path
            d="M-18 -18 Q-18 -34 0 -34 Q18 -34 18 -22 L29 -18 Z"
            style={{ fill: color("blue") }}
          />
          <Envelope y={27} size={22} />
        </>
      )}
      <path d="M-13 -14 L-4 -10 M13 -14 L4 -10 M-8 -7 v2 M8 -7 v2" strokeWidth={2.6} />
      <path
        d={isBeaten ? "M-8 9 Q0 1 8 9 Z" : "M-11 2 H11 Q0 17 -11 2 Z"}
        style={{ fill: SURFACE }}
      />
    </g>
  );
}
