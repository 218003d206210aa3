/** The seesaw itself, on which the voters that say yes sit on the left. */
import { At, EDGE, SCENERY, Text, tint } from "../../kit/index.ts";

/** The plank's tilt when one side is heavier, in degrees. */
const TILT = 7;

interface Sides {
  readonly backers: readonly string[];
  readonly silent: readonly string[];
  /** Half of the plank's length. */
  readonly half: number;
}

const tiltOf = ({ backers, silent }: Sides) => TILT * Math.sign(silent.length - backers.length);

/** Returns where a voter's feet go, measured from the pivot, and how wide its seat is. */
export function seatOf(id: string, sides: Sides) {
  const { backers, silent, half } = sides;
  const side = backers.includes(id) ? backers : silent;
  const pitch = (0.92 * half) / Math.max(2.4, side.length);
  const start = side === backers ? -half : half - side.length * pitch;
  const [x, rotate] = [start + (side.indexOf(id) + 0.5) * pitch, tiltOf(sides)];
  return { x, y: x * Math.tan((rotate * Math.PI) / 180), rotate, pitch };
}

/** Draws the plank on its stand. The origin is the pivot. */
export function Plank({
  stand,
  text,
  ...sides
}: Sides & { readonly stand: number; readonly text: number }) {
  const [{ half }, tilt] = [sides, tiltOf(sides)];
  return (
    <>
      <ellipse cy={stand - 4} rx={half + 8} ry={0.36 * stand} style={{ fill: SCENERY.sand }} />
      <path
        d={`M0 6 L${0.6 * stand} ${stand} H${-0.6 * stand} Z`}
        strokeWidth={2}
        style={{ fill: SCENERY.metal, stroke: EDGE }}
      />
      <At rotate={tilt}>
        {[-half, 0].map((x) => (
          <g key={x}>
            <rect
              x={x}
              width={half}
              height={text + 10}
              rx={5}
              strokeWidth={2}
              style={{ fill: x < 0 ? tint("good", 0.35) : SCENERY.wood, stroke: EDGE }}
            />
            <Text
              x={x + half / 2}
              y={text / 2 + 5}
              text={x < 0 ? "yes" : "silent"}
              size={text + 1}
            />
          </g>
        ))}
      </At>
    </>
  );
}
