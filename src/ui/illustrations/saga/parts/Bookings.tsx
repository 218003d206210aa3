/** What each service sells. A traveler who has booked it is sitting inside. */
import {
  At,
  color,
  EDGE,
  Emblem,
  Head,
  SCENERY,
  SURFACE,
  tint,
  type Point,
} from "../../kit/index.ts";

const SEAT = "M-8 -10 L-5 7 H9 M-3 7 V14 M7 7 V14";
const BLINDS = "M-17 -10 H17 M-17 -3 H17 M-17 4 H17 M-17 11 H17";
const BED = "M-13 -7 V11 M-13 5 H13 V11 M-8 0 H-4";

interface SeatProps {
  readonly guest: string | undefined;
  readonly isSoldOut?: boolean;
}

/** Draws a window, which is lit if someone is behind it. A sold-out service closes its blinds. */
export function Window({
  guest,
  isSoldOut,
  x,
  y,
  furniture = SEAT,
}: SeatProps & { readonly x: number; readonly y: number; readonly furniture?: string }) {
  return (
    <At x={x} y={y}>
      <rect
        x={-20}
        y={-19}
        width={40}
        height={38}
        rx={10}
        style={{ fill: guest ? SCENERY.sun : SCENERY.night }}
      />
      {guest ? (
        <g stroke="none">
          <Head id={guest} mood="neutral" size={27} y={-1} />
        </g>
      ) : (
        <path
          d={isSoldOut ? BLINDS : furniture}
          strokeWidth={isSoldOut ? 1.5 : 3.5}
          fill="none"
          opacity={0.5}
        />
      )}
    </At>
  );
}

function Plane(seat: SeatProps) {
  return (
    <>
      <path d="M-72 -52 L-78 -94 H-62 L-36 -62 Z" style={{ fill: color("blue") }} />
      <path d="M-34 -20 V-8 M46 -20 V-8" strokeWidth={3} />
      <circle cx={-34} cy={-6} r={6} style={{ fill: EDGE }} />
      <circle cx={46} cy={-6} r={6} style={{ fill: EDGE }} />
      <path
        d="M-76 -58 L-40 -68 H42 Q72 -64 82 -36 Q80 -18 50 -18 H-34 Q-62 -26 -76 -58 Z"
        style={{ fill: `light-dark(${SURFACE}, ${SCENERY.metal})` }}
      />
      <path d="M52 -56 Q64 -54 70 -43 H52 Z" style={{ fill: SCENERY.water }} />
      <path d="M-36 -38 H-6 L-44 -8 H-58 Z" style={{ fill: color("blue") }} />
      <Window {...seat} x={20} y={-43} />
    </>
  );
}

function Hotel(seat: SeatProps) {
  return (
    <>
      <rect x={-58} y={-88} width={116} height={88} style={{ fill: SCENERY.velvet }} />
      <rect x={-64} y={-97} width={128} height={10} rx={3} style={{ fill: SCENERY.wood }} />
      {[-48, 32].flatMap((x) =>
        [-78, -52, -26].map((y) => (
          <rect
            key={`${x} ${y}`}
            x={x}
            y={y}
            width={16}
            height={16}
            rx={2}
            style={{ fill: SCENERY.sky }}
          />
        )),
      )}
      <path d="M-12 0 V-22 H12 V0 M0 0 V-22" style={{ fill: SCENERY.wood }} />
      <path d="M-20 -22 L-15 -31 H15 L20 -22 Z" style={{ fill: color("indigo") }} />
      <Window {...seat} x={0} y={-59} furniture={BED} />
    </>
  );
}

function Car(seat: SeatProps) {
  return (
    <>
      <path
        d="M-68 -13 V-34 Q-66 -42 -50 -43 L-34 -78 H26 L46 -43 Q70 -40 70 -26 V-13 Z"
        style={{ fill: tint("cyan", 0.65) }}
      />
      <path d="M60 -33 h9 v8 h-9 Z" style={{ fill: SCENERY.sun }} />
      {[-40, 42].map((x) => (
        <circle key={x} cx={x} cy={-12} r={9} strokeWidth={8} style={{ fill: SURFACE }} />
      ))}
      <Window {...seat} x={-3} y={-53} />
    </>
  );
}

function Tour(seat: SeatProps) {
  return (
    <>
      <path d="M-70 0 L0 -92 L32 -46 L44 -60 L70 0 Z" style={{ fill: SCENERY.hill }} />
      <path
        d="M0 -92 L-19 -67 L-2 -73 L16 -69 Z"
        style={{ fill: `light-dark(${SURFACE}, ${EDGE})` }}
      />
      <Window {...seat} x={0} y={-22} />
    </>
  );
}

function Show(seat: SeatProps) {
  return (
    <>
      <path d="M-56 0 V-50 H56 V0 Z" style={{ fill: SCENERY.paper }} />
      <path d="M-66 -48 L0 -94 L66 -48 Z" style={{ fill: tint("purple", 0.6) }} />
      <Emblem name="admission-tickets" x={38} y={-22} size={28} />
      <Window {...seat} x={0} y={-22} />
    </>
  );
}

const SHAPES = [Plane, Hotel, Car, Tour, Show];
/** The most copies of one booking that fit. */
const MAX_COPIES = 3;
/** The height of each shape at its center. */
const HEIGHTS = [68, 97, 78, 92, 94];
/** Two copies shrink to this scale, and each stands this far from the center. */
const PAIR = { scale: 0.54, offset: 44 };
/** How far a third copy stands above the ground. */
const STACK = 42;

/** Returns how far a step's single copy rises above the ground. */
const heightOf = (index: number, scale: number): number => HEIGHTS[index]! * scale;

/** Returns the top of the left (0) or right (1) of a step's two copies, relative to the origin of its `Booking`. */
const topOfCopy = (index: number, side: number, scale: number): Point => [
  (side ? 1 : -1) * PAIR.offset * scale,
  -HEIGHTS[index]! * PAIR.scale * scale,
];

/** Returns where the wire from the left (0) or right (1) agent meets a step with this many copies. */
export function portOf(index: number, side: number, copies: number, scale: number): Point {
  if (copies < 2) return [22 * side * scale, -heightOf(index, scale)];
  const [x, y] = topOfCopy(index, side, scale);
  return copies === 2 ? [x, y] : [0, y - STACK * scale];
}

interface BookingProps {
  /** The step's position in the saga. */
  readonly index: number;
  /** The traveler in each copy, if there is one. */
  readonly guests: readonly (string | undefined)[];
  readonly scale: number;
  readonly isSoldOut?: boolean;
}

/** Draws a step's plane, hotel, or car on the ground at the origin, with a copy for each extra booking. */
export function Booking({ index, guests, scale, isSoldOut = false }: BookingProps) {
  const Shape = SHAPES[index]!;
  const count = Math.max(1, Math.min(MAX_COPIES, guests.length));
  return Array.from({ length: count }, (_, i) => (
    <At
      key={i}
      x={i === 2 || count === 1 ? 0 : (i ? 1 : -1) * PAIR.offset * scale}
      y={i === 2 ? -STACK * scale : 0}
      scale={count > 1 ? PAIR.scale * scale : scale}
    >
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <Shape guest={guests[i]} isSoldOut={isSoldOut} />
      </g>
    </At>
  ));
}
