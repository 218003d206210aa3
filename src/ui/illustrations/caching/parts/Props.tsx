/** The cafeteria's dishes, tickets, and furniture. */
import type { ReactNode } from "react";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Head,
  hueOf,
  Mark,
  SCENERY,
  SURFACE,
  Text,
  tint,
} from "../../kit/index.ts";
import type { Mood } from "../../kit/index.ts";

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

/** Draws a dish. Anything but spaghetti and pizza comes in a steaming bowl of its own color. */
export function Dish({ dish, size, ...spot }: Spot & { dish: string; size: number }) {
  if (dish === "pizza") return <Emblem name="pizza" size={0.85 * size} {...spot} />;
  const bowl = dish === "soup" ? "orange" : hueOf(dish);
  return (
    <At {...spot} scale={size / 60}>
      <g strokeWidth={2} style={{ stroke: EDGE, fill: "none" }}>
        {dish === "spaghetti" ? (
          <>
            <ellipse cy={14} rx={30} ry={9} style={{ fill: SURFACE }} />
            <path d="M-22 13 C-22 -18 22 -18 22 13 Q0 21 -22 13" style={{ fill: SCENERY.sun }} />
            <path d="M-15 12 Q0 -10 15 12 M-8 14 Q0 1 8 14" style={{ stroke: color("orange") }} />
            <circle cx={-7} cy={-10} r={7} style={{ fill: color("brown") }} />
            <circle cx={7} cy={-11} r={7} style={{ fill: color("brown") }} />
          </>
        ) : (
          <>
            <path d="M-11 -11 q-5 -5 0 -9 M0 -11 q-5 -6 0 -13 M11 -11 q-5 -5 0 -9" />
            <path d="M-27 -1 C-25 30 25 30 27 -1" style={{ fill: color(bowl) }} />
            <ellipse cy={-1} rx={27} ry={6} style={{ fill: tint(bowl, 0.4) }} />
          </>
        )}
      </g>
    </At>
  );
}

/** Draws a lease as a numbered ticket. */
export function Ticket(props: Spot & { number: number; isRevoked?: boolean }) {
  const { number, isRevoked = false, ...spot } = props;
  return (
    <At {...spot}>
      <path
        d="M-22 -13 H22 V-5 a5 5 0 0 0 0 10 V13 H-22 V5 a5 5 0 0 0 0 -10 Z"
        strokeWidth={2}
        style={{ fill: isRevoked ? SCENERY.stone : SCENERY.sun, stroke: EDGE }}
      />
      <Text text={`#${number}`} size={number < 100 ? 16 : 13} />
      {isRevoked && <Mark kind="cross" x={23} y={-14} size={18} />}
    </At>
  );
}

const MOST_SLIPS = 12;

/** Draws an order slip for each query, and their number. */
export function Slips({ count, width, ...spot }: Spot & { count: number; width: number }) {
  return (
    <At {...spot}>
      {Array.from({ length: Math.min(count, MOST_SLIPS) }, (_, i) => (
        <Emblem
          key={i}
          name="receipt"
          x={width * ((i % 6) / 6 - 0.42)}
          y={-width * (0.16 + 0.16 * Math.floor(i / 6))}
          size={0.26 * width}
        />
      ))}
      <Chip
        x={width / 2}
        y={6}
        anchor="end"
        text={`${count} queries`}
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
      <path d={seams.join(" ")} strokeWidth={2} style={{ stroke: SCENERY.sand }} />
      <rect y={floor - 4} width={width} height={6} style={{ fill: SCENERY.wood }} />
    </>
  );
}

/** Draws the cache as a chalkboard. Its children's origin is its center. */
export function Chalkboard(props: Area & { isDown: boolean; children: ReactNode }) {
  const { isDown, children, ...area } = props;
  const { x, y, width, height } = area;
  return (
    <>
      <rect {...area} rx={8} strokeWidth={2} style={{ fill: SCENERY.wood, stroke: EDGE }} />
      <rect
        x={x + 7}
        y={y + 24}
        width={width - 14}
        height={height - 31}
        rx={4}
        style={{ fill: isDown ? SCENERY.stone : SCENERY.hill }}
      />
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
        <g strokeWidth={2} style={{ fill: SURFACE, stroke: EDGE }}>
          <path d="M-34 0 V-22 q0 -22 34 -22 t34 22 V0 Z" />
          <Head look={2} y={-62} size={54} mood={isDown ? "asleep" : mood} />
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
