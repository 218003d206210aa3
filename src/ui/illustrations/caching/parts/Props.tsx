/** The cafeteria's dishes, tickets, and furniture. */
import type { ReactNode } from "react";
import {
  At,
  Chip,
  color,
  EDGE,
  Explained,
  Head,
  hueOf,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  type Mood,
  WHITE,
} from "../../kit/index.ts";

/** Meatballs stay dark in the dark theme, where the brown hue is pale. */
const MEAT = `light-dark(${color("brown")}, ${SCENERY.wood})`;

interface Spot {
  readonly x?: number;
  readonly y?: number;
}

interface Area {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

function Sushi() {
  return [-14, 14].map((x) => (
    <At key={x} x={x}>
      <path d="M-13 -6 V12 a13 8 0 0 0 26 0 V-6" style={{ fill: color("green") }} />
      <ellipse cy={-6} rx={13} ry={8} style={{ fill: WHITE }} />
      <ellipse cy={-6} rx={5} ry={3} style={{ fill: color("orange") }} />
    </At>
  ));
}

/** Draws a dish. One that has no drawing of its own comes in a steaming bowl of its own color. */
export function Dish({ dish, size, ...spot }: Spot & { dish: string; size: number }) {
  const bowl = dish === "soup" ? "orange" : hueOf(dish);
  return (
    <At {...spot} scale={size / 60}>
      <g strokeWidth={2} style={{ stroke: EDGE, fill: "none" }}>
        {dish === "pizza" ? (
          <>
            <path d="M-21 -14 Q0 -24 21 -14 L0 24 Z" style={{ fill: SCENERY.sun }} />
            <path
              d="M-21 -13 Q0 -22 21 -13 l2 -6 Q0 -30 -23 -19 Z"
              style={{ fill: SCENERY.wood }}
            />
            {[
              [-7, -7],
              [8, -6],
              [0, 7],
            ].map(([cx, cy]) => (
              <circle
                key={cx}
                cx={cx}
                cy={cy}
                r={4}
                strokeWidth={1.2}
                style={{ fill: color("brown") }}
              />
            ))}
          </>
        ) : dish === "tacos" ? (
          <>
            <path
              d="M-25 18 a8 8 0 0 1 -1 -15 a8 8 0 0 1 9 -13 a9 9 0 0 1 16 -5 a9 9 0 0 1 16 4 a8 8 0 0 1 8 13 Z"
              style={{ fill: color("green") }}
            />
            <path d="M-23 20 C-23 -20 29 -20 29 20 Z" style={{ fill: SCENERY.sun }} />
            <path
              d="M-8 10 h1 M3 2 h1 M12 12 h1"
              strokeWidth={3}
              style={{ stroke: color("orange") }}
            />
          </>
        ) : dish === "sushi" ? (
          <Sushi />
        ) : dish === "fish" ? (
          <>
            <ellipse cy={14} rx={30} ry={9} style={{ fill: WHITE }} />
            <path
              d="M-26 2 Q-8 -22 14 -2 L26 -11 V15 L14 6 Q-8 26 -26 2 Z"
              style={{ fill: tint(bowl, 0.6) }}
            />
            <path d="M-17 0 h1 M-10 -5 q5 7 0 14" />
          </>
        ) : dish === "spaghetti" ? (
          <>
            <ellipse cy={14} rx={30} ry={9} style={{ fill: WHITE }} />
            <path d="M-22 13 C-22 -18 22 -18 22 13 Q0 21 -22 13" style={{ fill: SCENERY.sun }} />
            <path d="M-15 12 Q0 -10 15 12 M-8 14 Q0 1 8 14" style={{ stroke: color("orange") }} />
            <circle cx={-7} cy={-10} r={7} style={{ fill: MEAT }} />
            <circle cx={7} cy={-11} r={7} style={{ fill: MEAT }} />
          </>
        ) : (
          <>
            <path d="M-27 -1 C-25 30 25 30 27 -1" style={{ fill: color(bowl) }} />
            <ellipse cy={-1} rx={27} ry={6} style={{ fill: tint(bowl, 0.4) }} />
            {dish === "salad" ? (
              <path
                d="M-22 1 a8 8 0 0 1 5 -13 a9 9 0 0 1 17 -2 a9 9 0 0 1 17 2 a8 8 0 0 1 5 13 Q0 8 -22 1"
                style={{ fill: SCENERY.grass }}
              />
            ) : (
              <path d="M-11 -11 q-5 -5 0 -9 M0 -11 q-5 -6 0 -13 M11 -11 q-5 -5 0 -9" />
            )}
          </>
        )}
      </g>
    </At>
  );
}

/** Draws a lease as a ticket, with its number if that matters. */
export function Ticket(props: Spot & { number?: number; isRevoked?: boolean }) {
  const { number, isRevoked = false, ...spot } = props;
  return (
    <At {...spot}>
      <Explained
        as={
          isRevoked
            ? "Revoked lease: the cache has canceled it"
            : "Lease: permission to store a copy in the cache"
        }
        forChild={
          isRevoked
            ? "Crossed-out ticket: it’s no good anymore"
            : "Ticket: lets you write on the board"
        }
      >
        <path
          d="M-22 -13 H22 V-5 a5 5 0 0 0 0 10 V13 H-22 V5 a5 5 0 0 0 0 -10 Z"
          transform={number ? undefined : "scale(1.3 1)"}
          strokeWidth={2}
          strokeDasharray={isRevoked ? "4 4" : undefined}
          style={{ fill: isRevoked ? SCENERY.stone : SCENERY.sun, stroke: EDGE }}
        />
        <Text
          text={number ? `#${number}` : "lease"}
          size={number && number < 100 ? 16 : 13}
          isStruck={isRevoked}
        />
      </Explained>
    </At>
  );
}

/** Draws a query as an order slip. */
export function Slip({ size, ...spot }: Spot & { size: number }) {
  return (
    <At {...spot} scale={size / 30}>
      <Explained
        as="Order slips: queries for the database"
        forChild="Slips: questions for the cook"
      >
        <path
          d="M-9 -13 H9 V13 l-4.5 -3 l-4.5 3 l-4.5 -3 l-4.5 3 Z M-4 -6 H4 M-4 -1 H4 M-4 4 H1"
          strokeWidth={1.6}
          style={{ fill: tint("purple", 0.2), stroke: color("purple") }}
        />
      </Explained>
    </At>
  );
}

/** Draws a crash. */
export function Burst({ size, ...spot }: Spot & { size: number }) {
  return (
    <At {...spot} scale={size / 50}>
      <path
        d="M0 -23 L6 -10 L19 -17 L13 -4 L25 2 L12 7 L16 21 L3 13 L-5 24 L-8 11 L-23 14 L-14 2 L-23 -10 L-9 -9 Z"
        strokeWidth={2.5}
        style={{ fill: SCENERY.sun, stroke: color("bad") }}
      />
    </At>
  );
}

export function Flame({ size, ...spot }: Spot & { size: number }) {
  return (
    <At {...spot} scale={size / 50}>
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <path
          d="M0 24 C-24 24 -22 0 -13 -10 L-9 -2 Q-8 -18 3 -26 Q4 -14 12 -7 L15 -13 C24 4 22 24 0 24"
          style={{ fill: color("orange") }}
        />
        <path d="M0 24 C-14 22 -9 8 0 0 C9 8 14 22 0 24" style={{ fill: SCENERY.sun }} />
      </g>
    </At>
  );
}

/** On the stampede's timeline, each order slip stands for this many queries. */
export const QUERIES_PER_SLIP = 4;
const MOST_SLIPS = 6;

/** Draws the first few order slips and the query count. The origin is the kitchen's bottom left. */
export function Slips({ count, size, ...spot }: Spot & { count: number; size: number }) {
  return (
    <At {...spot}>
      {Array.from({ length: Math.min(count, MOST_SLIPS) }, (_, i) => (
        <Slip key={i} x={0.7 * size} y={-24 - size * (0.5 + 0.85 * i)} size={size} />
      ))}
      <Chip
        x={3}
        y={-10}
        anchor="start"
        text={`${count} ${count === 1 ? "query" : "queries"}`}
        hue="purple"
        look="solid"
        size={13}
      />
    </At>
  );
}

/** Draws the wall and a tiled floor that starts at `floor`. */
export function Hall({ width, height, floor }: { width: number; height: number; floor: number }) {
  const seams = Array.from({ length: 9 }, (_, i) => {
    const offset = ((i - 4) * width) / 9;
    return `M${width / 2 + 0.8 * offset} ${floor} L${width / 2 + 1.1 * offset} ${height}`;
  });
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <path
        d={`M0 ${floor} H${width} V${height - 12} q0 12 -12 12 H12 q-12 0 -12 -12 Z`}
        style={{ fill: SCENERY.wall }}
      />
      <path
        d={seams.join(" ")}
        strokeWidth={2}
        strokeOpacity={0.45}
        style={{ stroke: SCENERY.sand }}
      />
      <rect y={floor - 4} width={width} height={6} style={{ fill: SCENERY.wood }} />
    </>
  );
}

const ALARMS = { bad: tint("bad", 0.36), warning: tint("orange", 0.2) };

interface ChalkboardProps extends Area {
  readonly isDown: boolean;
  /** The color that replaces the board's green while something is wrong with its copy. */
  readonly alarm?: "bad" | "warning" | undefined;
  readonly children?: ReactNode;
}

/** Draws the cache as a chalkboard. Its children's origin is its center. */
export function Chalkboard({ isDown, alarm, children, ...area }: ChalkboardProps) {
  const { x, y, width, height } = area;
  return (
    <>
      <rect {...area} rx={8} strokeWidth={2} style={{ fill: SCENERY.wood, stroke: EDGE }} />
      <Scenery
        x={x + 7}
        y={y + 24}
        width={width - 14}
        height={height - 31}
        rx={4}
        fill={isDown ? SCENERY.stone : alarm ? ALARMS[alarm] : SCENERY.hill}
      />
      <g strokeWidth={1.5} style={{ stroke: EDGE }}>
        <rect
          x={x + width - 34}
          y={y + height - 8}
          width={22}
          height={7}
          rx={2}
          style={{ fill: SCENERY.velvet }}
        />
        <rect
          x={x + width - 54}
          y={y + height - 6}
          width={14}
          height={4}
          rx={2}
          style={{ fill: WHITE }}
        />
      </g>
      <Text x={x + width / 2} y={y + 13} text="cache" size={16} />
      <At x={x + width / 2} y={y + height / 2}>
        {children}
      </At>
    </>
  );
}

/** Draws the database as a kitchen's serving window. Its children's origin is its center. */
export function Kitchen(props: Area & { isDown: boolean; mood: Mood; children: ReactNode }) {
  const { isDown, mood, children, ...area } = props;
  const { x, y, width, height } = area;
  const stripe = width / 8;
  return (
    <>
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <rect {...area} rx={8} style={{ fill: isDown ? SCENERY.stone : SCENERY.paper }} />
        {Array.from({ length: 8 }, (_, i) => (
          <path
            key={i}
            d={`M${x + i * stripe} ${y + 22} v5 a${stripe / 2} 6 0 0 0 ${stripe} 0 v-5 Z`}
            style={{ fill: i % 2 ? SURFACE : tint("blue", 0.6) }}
          />
        ))}
        <rect x={x} y={y} width={width} height={23} rx={5} style={{ fill: tint("blue", 0.3) }} />
      </g>
      <Text x={x + width / 2} y={y + 12} text="db" size={16} />
      <At x={x + 0.8 * width} y={y + height - 8} scale={Math.min(width / 250, (height - 38) / 125)}>
        <g strokeWidth={2} style={{ fill: WHITE, stroke: EDGE }}>
          <path d="M-34 0 V-22 q0 -22 34 -22 t34 22 V0 Z" />
          <g stroke="none">
            <Head look={2} y={-62} size={54} mood={isDown ? "asleep" : mood} />
          </g>
          <path d="M-18 -80 V-93 a11 11 0 1 1 7 -18 a13 13 0 0 1 22 0 a11 11 0 1 1 7 18 V-80 Z" />
        </g>
      </At>
      <rect
        x={x - 3}
        y={y + height - 9}
        width={width + 6}
        height={10}
        rx={4}
        strokeWidth={2}
        style={{ fill: SCENERY.metal, stroke: EDGE }}
      />
      <At x={x + width / 2} y={y + height / 2}>
        {children}
      </At>
    </>
  );
}
