/** The curve W = S / (1 − ρ), with the average crowd at one server stacked under it. */
import type { Load } from "../../../protocols/load-balancing/pictures.ts";
import {
  Chip,
  color,
  EDGE,
  Head,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

/** The loads that are marked. At each, a server holds a whole number of customers on average. */
const MARKED = [0.5, 2 / 3, 0.8, 0.9];
/** The highest load that the curve reaches, in percent. */
const END = 91;

function Picture({ facts: { work, load }, width, height }: PictureProps<Load>) {
  const [floor, unit] = [height - 48, (height - 62) / 11.2];
  const xOf = (share: number) => 24 + share * (width - 56);
  const yOf = (share: number) => floor - unit / (1 - share);
  const curve = Array.from({ length: END + 1 }, (_, i) => [xOf(i / 100), yOf(i / 100)]);
  const size = width > 500 ? 17 : 13;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      <rect
        x={12}
        y={floor}
        width={width - 24}
        height={9}
        rx={3}
        strokeWidth={1.6}
        style={{ fill: SCENERY.wood, stroke: EDGE }}
      />
      <path
        d={`M${xOf(1)} 14 V${floor}`}
        strokeWidth={2.5}
        strokeDasharray="6 6"
        style={{ stroke: color("bad") }}
      />
      <polyline
        points={curve.join(" ")}
        strokeWidth={5}
        style={{ fill: "none", stroke: color("blue") }}
      />
      <Text
        x={24}
        y={0.2 * height}
        anchor="start"
        text={"The faces are the customers\nat one server, on average."}
        size={size}
      />
      {[0, ...MARKED, 1].map((share) => (
        <Text
          key={share}
          x={xOf(share) + (share === 1 ? 8 : 0)}
          y={floor + 21}
          text={`${Math.round(100 * share)}%`}
          size={width > 500 ? 16 : 13}
        />
      ))}
      <Text x={xOf(0.25)} y={floor + 30} text="Utilization (ρ)" size={size} />
      {MARKED.map((share) => (
        <g key={share}>
          {Array.from({ length: Math.round(share / (1 - share)) }, (_, i) => (
            <Head
              key={i}
              look={i}
              x={xOf(share)}
              y={floor - (i + 0.5) * unit}
              size={0.8 * unit}
              mood={i > 4 ? "sad" : i > 0 ? "worried" : "happy"}
            />
          ))}
          <circle cx={xOf(share)} cy={yOf(share)} r={6} style={{ fill: color("blue") }} />
          <Chip
            x={xOf(share) - 10}
            y={yOf(share) - 14}
            anchor="end"
            text={`${Number((work / (1 - share)).toFixed(1))} s`}
            size={size + 1}
            hue="blue"
            look={share === load ? "solid" : "soft"}
          />
        </g>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { work } }) =>
    `A request spends ${2 * work} s at a server at 50% load, and ${10 * work} s at 90%.`,
  Picture,
} satisfies Drawing<Load>;
