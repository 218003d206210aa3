/** What the shops sell, the padlock that reserves it, and the colors of the protocol's words. */
import { At, color, EDGE, SCENERY, SURFACE, Text, tint, type Hue } from "../../kit/index.ts";

/** The scenery's yellow turns brown in the dark theme, so brass and light bulbs use this one. */
export const GOLD = `light-dark(${SCENERY.sun}, var(--star))`;
/** This color stays dark in both themes. */
const ON_GOLD = `light-dark(var(--ink), ${SURFACE})`;

const HUES: Readonly<Record<string, Hue>> = {
  yes: "good",
  commit: "good",
  committed: "good",
  booked: "green",
  ack: "green",
  no: "blue",
  abort: "blue",
  aborted: "blue",
  prepare: "orange",
  prepared: "orange",
  "in doubt": "orange",
  uncertain: "orange",
  committable: "purple",
  "pre-commit": "purple",
  "got it": "purple",
  abortable: "cyan",
  "pre-abort": "cyan",
};

/** Returns the color of a state, a vote, or a log record. */
export const hueOfWord = (word: string): Hue => HUES[word] ?? "gray";

function Room() {
  const balloons = [
    [-20, -14, "blue"],
    [20, -14, "orange"],
    [0, -19, "purple"],
  ] as const;
  return (
    <>
      {balloons.map(([x, y, hue]) => (
        <g key={hue}>
          <path d={`M${x} ${y} L0 8`} strokeWidth={1} />
          <ellipse cx={x} cy={y} rx={9} ry={11} style={{ fill: tint(hue, 0.7) }} />
        </g>
      ))}
      <path
        d="M-18 18 V30 M18 18 V30 M-33 4 V30 M-33 20 H-25 V30 M33 4 V30 M33 20 H25 V30"
        fill="none"
      />
      <path d="M-21 8 H21 L23 20 H-23 Z" style={{ fill: SCENERY.velvet }} />
    </>
  );
}

function Cake() {
  return (
    <>
      <rect x={-27} y={6} width={54} height={22} rx={4} style={{ fill: SCENERY.wood }} />
      <rect x={-18} y={-12} width={36} height={18} rx={4} style={{ fill: SCENERY.velvet }} />
      <path
        d="M-27 6 H27 V12 q-6.75 9 -13.5 0 q-6.75 9 -13.5 0 q-6.75 9 -13.5 0 q-6.75 9 -13.5 0 Z"
        style={{ fill: SURFACE }}
      />
      <path d="M-33 29 H33 M-9 -12 V-21 M0 -12 V-21 M9 -12 V-21" strokeWidth={3} />
      {[-9, 0, 9].map((x) => (
        <ellipse
          key={x}
          cx={x}
          cy={-26}
          rx={3}
          ry={4.5}
          stroke="none"
          style={{ fill: color("orange") }}
        />
      ))}
    </>
  );
}

function Drum() {
  return (
    <>
      <path d="M-27 -3 V21 A27 9 0 0 0 27 21 V-3" style={{ fill: tint("indigo", 0.65) }} />
      <path
        d="M-26 2 L-16 26 L-7 7 L2 28 L11 6 L19 25 L26 2"
        fill="none"
        style={{ stroke: GOLD }}
      />
      <ellipse cy={-3} rx={27} ry={9} style={{ fill: SCENERY.paper }} />
      <path d="M-26 -28 L-5 -8 M26 -28 L5 -8" strokeWidth={3.5} />
    </>
  );
}

function Tent() {
  return (
    <>
      <path d="M0 -28 L31 26 H-31 Z" style={{ fill: tint("orange", 0.6) }} />
      <path d="M0 -2 L11 26 H-11 Z" style={{ fill: SCENERY.paper }} />
    </>
  );
}

function Clown() {
  return (
    <>
      <circle cy={10} r={20} style={{ fill: SCENERY.paper }} />
      <path d="M0 -32 L17 -4 H-17 Z" style={{ fill: tint("purple", 0.7) }} />
      <path d="M-11 19 Q0 28 11 19" fill="none" />
      <circle cy={10} r={6} style={{ fill: color("bad") }} />
    </>
  );
}

const GOODS = [Room, Cake, Drum, Tent, Clown];

interface GoodProps {
  /** The shop's position on the street. */
  readonly index: number;
  readonly x?: number;
  readonly y?: number;
  readonly size: number;
  readonly isFaded?: boolean;
}

/** Draws what a shop sells. */
export function Good({ index, size, isFaded, ...place }: GoodProps) {
  const Shape = GOODS[index % GOODS.length]!;
  return (
    <At {...place} scale={size / 66} opacity={isFaded ? 0.28 : 1}>
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <Shape />
      </g>
    </At>
  );
}

/** Draws a padlock, which is closed while it has a day on it. */
export function Padlock({ day }: { readonly day: string | null }) {
  return (
    <g opacity={day ? 1 : 0.45}>
      <At x={day ? 0 : 5} y={day ? 0 : -6} rotate={day ? 0 : 18}>
        <path
          d="M-9 -8 V-12 a9 9 0 0 1 18 0 V-8"
          strokeWidth={4.5}
          style={{ fill: "none", stroke: EDGE }}
        />
      </At>
      <rect
        x={-19}
        y={-10}
        width={38}
        height={24}
        rx={5}
        strokeWidth={2}
        style={{
          fill: day ? GOLD : SURFACE,
          stroke: day ? `light-dark(${EDGE}, ${SURFACE})` : EDGE,
        }}
      />
      {day ? (
        <Text y={2} text={day.slice(0, 3)} size={13} fill={ON_GOLD} />
      ) : (
        <circle cy={2} r={3} style={{ fill: EDGE }} />
      )}
    </g>
  );
}
