/** A thousand reads as dots, in reading order. */
import { color, Explained, WHITE } from "../../kit/index.ts";
import { missesAmong } from "./misses.ts";

const [COLUMNS, ROWS] = [40, 25];

/** Draws a small dot for each hit and a large one for each miss. The origin is the grid's center. */
export function Tally({ misses, width, height }: Record<"misses" | "width" | "height", number>) {
  const [across, down] = [width / COLUMNS, height / ROWS];
  const xOf = (read: number) => across * ((read % COLUMNS) + 0.5) - width / 2;
  const yOf = (read: number) => down * (Math.floor(read / COLUMNS) + 0.5) - height / 2;
  const dot = 0.7 * Math.min(across, down);
  const dots = Array.from({ length: COLUMNS * ROWS }, (_, i) => `M${xOf(i)} ${yOf(i)} h0`);
  return (
    <>
      <path
        d={dots.join(" ")}
        strokeWidth={dot}
        strokeLinecap="round"
        strokeOpacity={0.6}
        style={{ stroke: color("good") }}
      />
      {missesAmong(dots.length, misses).map((read) => (
        <Explained key={read} as="Miss: the copy had expired">
          <circle
            cx={xOf(read)}
            cy={yOf(read)}
            r={Math.max(3.6, 0.72 * across)}
            strokeWidth={1.2}
            style={{ fill: color("purple"), stroke: WHITE }}
          />
        </Explained>
      ))}
    </>
  );
}
