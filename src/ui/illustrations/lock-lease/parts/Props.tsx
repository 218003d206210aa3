import type { Countdown } from "../../../../protocols/lease-lock/depot.ts";
import {
  At,
  color,
  EDGE,
  Explained,
  SCENERY,
  Scenery,
  Text,
  Timer,
  tint,
  useEnvironment,
} from "../../kit/index.ts";

interface Placed {
  readonly x?: number;
  readonly y?: number;
  readonly size: number;
}

/** Consecutive tokens get colors that are easy to tell apart. */
const TOKEN_HUES = ["purple", "cyan", "orange"] as const;

/** Draws a padlock, with its fencing token if it has one. */
export function Padlock({
  token,
  isOpen = false,
  size,
  ...place
}: Placed & { readonly token: number | null; readonly isOpen?: boolean }) {
  return (
    <At {...place}>
      <At scale={size / 40}>
        <path
          d={isOpen ? "M-11 -8 V-22 a11 11 0 0 1 22 0" : "M-11 -8 V-16 a11 11 0 0 1 22 0 V-8"}
          strokeWidth={5}
          style={{ fill: "none", stroke: color("gray") }}
        />
        <rect
          x={-20}
          y={-10}
          width={40}
          height={32}
          rx={6}
          strokeWidth={2}
          style={{
            fill: token === null ? SCENERY.sun : tint(TOKEN_HUES[token % TOKEN_HUES.length]!, 0.4),
            stroke: EDGE,
          }}
        />
        {token === null && <path d="M0 3 v9" strokeWidth={5} style={{ stroke: EDGE }} />}
      </At>
      {token !== null && (
        <Text y={0.15 * size} text={String(token)} size={Math.max(13, 0.5 * size)} weight={800} />
      )}
    </At>
  );
}

/** Draws a bus ticket, which is red if someone else has the same seat. */
export function Ticket({
  seat,
  isDouble,
  size,
  ...place
}: Placed & { readonly seat: number; readonly isDouble: boolean }) {
  const hue = isDouble ? "bad" : "good";
  return (
    <At {...place}>
      <At scale={size / 44} rotate={-10}>
        <path
          d="M-24 -16 H24 V-5 a5 5 0 0 0 0 10 V16 H-24 V5 a5 5 0 0 0 0 -10 Z"
          strokeWidth={2.5}
          style={{ fill: tint(hue, 0.25), stroke: color(hue) }}
        />
      </At>
      <Text text={String(seat)} size={Math.max(13, 0.52 * size)} weight={800} />
    </At>
  );
}

/** Returns the µs that a countdown has left on its own clock. */
export const leftOn = ({ left, since, rate }: Countdown, time: number) =>
  Math.max(0, left - (time - since) * rate);

export const seconds = (micros: number) => `${(micros / 1e6).toFixed(1)} s`;

/** Draws a lease's stopwatch above the seconds that are left. */
export function Watch({
  countdown,
  time,
  size,
  ...place
}: Placed & { readonly countdown: Countdown; readonly time: number }) {
  const { isForChild } = useEnvironment();
  const left = leftOn(countdown, time);
  return (
    <At {...place}>
      <Explained
        as="Lease: the time left on the lock, by this node’s own clock"
        forChild="Timer: how much of the turn is left"
      >
        <Timer left={left / countdown.span} size={size} />
      </Explained>
      {!isForChild && <Text y={0.5 * size + 9} text={seconds(left)} size={size > 36 ? 15 : 13} />}
    </At>
  );
}

/** Draws a block of ice that a paused client shows through. */
export function Ice({ size }: Pick<Placed, "size">) {
  return (
    <At scale={size / 80}>
      <g strokeWidth={2.5} style={{ stroke: color("cyan") }}>
        <path
          d="M-38 -34 L-28 -46 H30 L39 -36 V40 H-38 Z"
          fillOpacity={0.6}
          style={{ fill: SCENERY.water }}
        />
        <path
          d="M-31 -18 L-18 -36 M-31 -6 L-26 -13 M22 32 L32 19 M-30 40 l4 9 l4 -9 M18 40 l4 7 l4 -7"
          fill="none"
        />
      </g>
    </At>
  );
}

/** The heights of the buildings on the skyline, as fractions of the sky. */
const SKYLINE = [0.3, 0.45, 0.25, 0.55, 0.35, 0.2, 0.5, 0.3, 0.6, 0.4, 0.25, 0.45];

/** Draws the town square at night, or the child's living room. */
export function Square({
  width,
  height,
  ground,
}: {
  readonly width: number;
  readonly height: number;
  readonly ground: number;
}) {
  const { isForChild } = useEnvironment();
  const block = width / SKYLINE.length;
  return (
    <>
      <Scenery
        width={width}
        height={height}
        rx={12}
        fill={isForChild ? SCENERY.sky : SCENERY.night}
      />
      {!isForChild &&
        SKYLINE.map((share, i) => (
          <g key={i}>
            <rect
              x={i * block}
              y={(1 - share) * ground}
              width={block - 3}
              height={share * ground}
              style={{ fill: tint("indigo", 0.38) }}
            />
            {height > 400 && share > 0.28 && (
              <path
                d={`M${(i + 0.18) * block} ${(1 - share) * ground + 9} h${0.62 * block}`}
                strokeWidth={6}
                strokeLinecap="butt"
                strokeDasharray={`${0.1 * block} ${(i % 2 === 0 ? 0.15 : 0.4) * block}`}
                style={{ stroke: SCENERY.sun }}
              />
            )}
          </g>
        ))}
      {!isForChild && height > 400 && (
        <path
          d="M144 8 a15 15 0 1 0 15 21 a13.5 13.5 0 0 1 -15 -21"
          style={{ fill: SCENERY.sun }}
        />
      )}
      <path
        d={`M0 ${ground} H${width} V${height - 12} q0 12 -12 12 H12 q-12 0 -12 -12 Z`}
        style={{ fill: SCENERY.wall }}
      />
    </>
  );
}
