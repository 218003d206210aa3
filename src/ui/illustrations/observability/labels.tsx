/** Compares the time series that two labels would make the collector store. */
import {
  At,
  Bubble,
  Chip,
  color,
  Emblem,
  ExampleTag,
  Head,
  Panel,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Hat } from "./parts/Hat.tsx";

/** Each sheet's row and column in the heap that buries the collector. */
const HEAP = [2, 3, 4, 5, 6].flatMap((count, row) =>
  Array.from({ length: count }, (_, i) => [row, i - (count - 1) / 2] as const),
);

/** Draws one time series, with room for its label on the left. */
function Series({ seed }: { readonly seed: number }) {
  const points = [0, 1, 2, 3, 4].map((i) => `${11 * i - 4},${((seed + 3 * i) ** 2 % 19) - 9}`);
  return (
    <>
      <Panel x={-48} y={-22} width={96} height={44} />
      <polyline
        points={points.join(" ")}
        strokeWidth={2.5}
        style={{ fill: "none", stroke: color("blue") }}
      />
    </>
  );
}

function Picture({ facts: emblems, width, height }: PictureProps<readonly string[]>) {
  const [size, scale] = width > 500 ? [20, 1.1] : [13, 0.65];
  const [few, many] = [0.16 * width, 0.64 * width];
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.night }} />
      <ExampleTag x={width - 10} y={20} anchor="end" size={13} />
      <Text x={few} y={0.15 * height} text="Errors by service" size={size} />
      <Text x={many} y={0.15 * height} text="Errors by customer" size={size} />
      {emblems.map((name, i) => (
        <At key={name} x={few} y={(0.28 + 0.125 * i) * height} scale={scale}>
          <Series seed={i} />
          <Emblem name={name} x={-27} />
        </At>
      ))}
      <At x={many} y={0.4 * height} scale={1.5 * scale}>
        <Person id="ops" look={7} shirt="indigo" mood="worried" size={84} />
        <At y={-20}>
          <Hat />
        </At>
      </At>
      <Bubble
        x={many + 52 * scale}
        y={0.33 * height}
        side="right"
        text={"I have to\nkeep ALL\nof these?"}
        size={size}
      />
      {HEAP.map(([row, column], i) => (
        <At
          key={i}
          x={many + 0.1 * width * column}
          y={(0.52 + 0.07 * row) * height}
          rotate={((i * 23) % 41) - 20}
          scale={scale}
        >
          <Series seed={i} />
          <Head look={i} x={-27} />
        </At>
      ))}
      <Chip x={few} y={0.93 * height} text={`${emblems.length} series`} hue="good" size={size} />
      <Chip x={many} y={0.93 * height} text="1,000,000 series" hue="bad" size={size} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `An example: counting errors by service takes ${facts.length} time series, and counting them by customer takes a million.`,
  Picture,
} satisfies Drawing<readonly string[]>;
