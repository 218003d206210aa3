/** The server's work on a normal day and in a storm, as attempts stacked against its capacity. */
import type { WorstCase } from "../../../protocols/circuit-breaker/store.ts";
import {
  At,
  Chip,
  EDGE,
  Envelope,
  ExampleTag,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
} from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";
import { hueFor } from "./parts/Charts.tsx";

/** One envelope is an attempt per second, which takes this percentage of the server's capacity. */
const PERCENT_EACH = 5;
const COLUMNS = 4;

function Picture({ facts: { attempts, load }, width, height }: PictureProps<WorstCase>) {
  const size = width > 500 ? 19 : 13;
  const floor = height - 3.4 * size;
  const unit = (floor - 16) / Math.max(150, attempts * load);
  const [stack, limit] = [0.21 * width, floor - 100 * unit];
  const row = COLUMNS * PERCENT_EACH * unit;
  const pitch = Math.min(1.4 * row, 0.058 * width);
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Scenery y={floor} width={width} height={height - floor} rx={8} fill={SCENERY.sand} />
      <rect width={width} height={limit} rx={12} style={{ fill: tint("bad", 0.12) }} />
      <Text
        x={0.58 * width}
        y={0.45 * limit}
        anchor="end"
        text={`${Math.max(0, attempts * load - 100) / PERCENT_EACH} more join the\nqueue every second`}
        hue="bad"
        size={1.2 * size}
      />
      <path
        d={`M6 ${limit} H${width - 6}`}
        strokeWidth={3}
        strokeDasharray="8 8"
        style={{ stroke: EDGE }}
      />
      <Text
        x={12}
        y={limit - size}
        anchor="start"
        text={`Capacity: ${100 / PERCENT_EACH} per second`}
        size={size}
      />
      {[1, attempts].map((count, i) => (
        <At key={i} x={(0.28 + 0.48 * i) * width} y={floor}>
          {Array.from({ length: count }, (_, n) => (
            <At key={n} y={-n * load * unit}>
              {Array.from({ length: load / PERCENT_EACH }, (_envelope, k) => (
                <Envelope
                  key={k}
                  x={pitch * ((k % COLUMNS) - 1.5)}
                  y={-row * (0.92 * Math.floor(k / COLUMNS) + 0.6)}
                  size={0.9 * pitch}
                  hue={hueFor(n > 0)}
                />
              ))}
              <Text
                x={2 * pitch + 5}
                y={-0.4 * load * unit}
                anchor="start"
                text={`Try ${n + 1}`}
                hue={hueFor(n > 0)}
                size={size}
              />
            </At>
          ))}
          <Person
            look={3}
            x={-0.86 * stack}
            y={-0.33 * stack}
            size={0.66 * stack}
            mood={count * load > 100 ? "sad" : "happy"}
          />
          <Chip
            x={-0.2 * stack}
            y={1.7 * size}
            text={`${i === 0 ? "Responses are in time" : "Every attempt times out"}\n${count} × ${load}% = ${count * load}%`}
            hue={count * load > 100 ? "bad" : "good"}
            size={size}
          />
        </At>
      ))}
      <ExampleTag x={6} y={16} anchor="start" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { attempts, load } }) =>
    `In a storm, ${attempts} attempts × ${load}% load is ${attempts * load}% of capacity.`,
  Picture,
} satisfies Drawing<WorstCase>;
