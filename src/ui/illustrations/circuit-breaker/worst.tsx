/** The server's work on a normal day and in a storm, as crates of attempts stacked against its capacity. */
import type { WorstCase } from "../../../protocols/circuit-breaker/store.ts";
import { At, Chip, color, EDGE, Person, SCENERY, Text, tint } from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";
import { hueFor } from "./parts/Charts.tsx";

function Picture({ facts: { attempts, load }, width, height }: PictureProps<WorstCase>) {
  const size = width > 500 ? 19 : 13;
  const floor = height - 3.4 * size;
  const unit = (floor - 16) / Math.max(150, attempts * load);
  const [crate, limit] = [0.21 * width, floor - 100 * unit];
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <rect y={floor} width={width} height={height - floor} rx={8} style={{ fill: SCENERY.sand }} />
      <rect width={width} height={limit} rx={12} style={{ fill: tint("bad", 0.12) }} />
      <Text
        x={0.33 * width}
        y={0.42 * limit}
        text={"Work above the line\npiles up in the queue"}
        hue="bad"
        size={1.2 * size}
      />
      <path
        d={`M6 ${limit} H${width - 6}`}
        strokeWidth={3}
        strokeDasharray="8 8"
        style={{ stroke: EDGE }}
      />
      <Text x={12} y={limit - size} anchor="start" text="Capacity: 100%" size={size} />
      {[1, attempts].map((count, i) => (
        <At key={i} x={(0.3 + 0.48 * i) * width} y={floor}>
          {Array.from({ length: count }, (_, n) => (
            <At key={n} y={-(n + 0.5) * load * unit}>
              <rect
                x={-crate / 2}
                y={(-load * unit) / 2}
                width={crate}
                height={load * unit}
                rx={5}
                strokeWidth={2.5}
                style={{ fill: tint(hueFor(n > 0), 0.35), stroke: color(hueFor(n > 0)) }}
              />
              {load * unit > 2.6 * size && <Text text={`Try ${n + 1}\n${load}%`} size={size} />}
            </At>
          ))}
          <Person
            look={3}
            x={-0.86 * crate}
            y={-0.33 * crate}
            size={0.66 * crate}
            mood={count * load > 100 ? "sad" : "happy"}
          />
          <Chip
            x={-0.2 * crate}
            y={1.7 * size}
            text={`${i === 0 ? "Responses are in time" : "Every attempt times out"}\n${count} × ${load}% = ${count * load}%`}
            hue={count * load > 100 ? "bad" : "good"}
            size={size}
          />
        </At>
      ))}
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
