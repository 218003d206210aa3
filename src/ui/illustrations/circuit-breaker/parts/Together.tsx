/** Attempts that start at different times all end at the server's reset. */
import type { Store } from "../../../../protocols/circuit-breaker/store.ts";
import { At, color, Mark, Text, useEnvironment, type PictureProps } from "../../kit/index.ts";
import { hueFor, SECOND } from "./Charts.tsx";

/** The chart covers this much time. */
const SPAN = 1.55 * SECOND;

export function Together({ facts: { starts, herd }, width, height, time }: PictureProps<Store>) {
  const { isForChild } = useEnvironment();
  const size = width > 500 ? 17 : 13;
  const first = starts[0] ?? time;
  const xOf = (t: number) => 14 + 0.7 * width * Math.min(1, (t - first) / SPAN);
  const end = xOf(herd?.since ?? time);
  const [top, bottom] = [30, height - 10];
  const pitch = (bottom - top) / 9;
  return (
    <>
      <Text
        x={14}
        y={16}
        anchor="start"
        text={`Each bar is one ${isForChild ? "order" : "attempt"} waiting`}
        size={size}
      />
      {starts.map((sent, i) => (
        <rect
          key={i}
          x={xOf(sent)}
          y={top + pitch * i}
          width={Math.max(0, end - xOf(sent))}
          height={0.75 * pitch}
          rx={3}
          style={{ fill: color(hueFor(false)) }}
        />
      ))}
      {herd && (
        <>
          <path
            d={`M${end} ${top - 2} V${bottom}`}
            strokeWidth={5}
            style={{ stroke: color("bad") }}
          />
          <At x={(end + width) / 2} y={height / 2}>
            <Mark kind="cross" y={-1.4 * size} size={2.2 * size} />
            <Text
              y={1.5 * size}
              text={
                isForChild ? `All ${starts.length}\nare lost!` : `Reset:\nall ${starts.length} fail`
              }
              size={size}
              hue="bad"
            />
          </At>
        </>
      )}
    </>
  );
}
