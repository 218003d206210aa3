/** The three write policies side by side. The claims in the runs of scenes 2 and 9 check every cell. */
import {
  At,
  Chip,
  color,
  Emblem,
  ExampleTag,
  Panel,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Dish } from "./parts/Props.tsx";

const POLICIES = [
  {
    name: "Cache-aside",
    emblem: "wastebasket",
    ms: 40,
    next: "misses",
    survivor: "spaghetti",
  },
  {
    name: "Write-through",
    emblem: "cook",
    ms: 40,
    next: "hits",
    survivor: "spaghetti",
  },
  {
    name: "Write-back",
    emblem: "hourglass-not-done",
    ms: 20,
    next: "hits",
    survivor: "soup",
  },
] as const;
/** Each row's question, and where it starts and ends as fractions of the table's height. */
const ROWS = [
  ["How long does a write take?", 0, 0.25],
  ["What does the next read do?", 0.25, 0.5],
  ["What if the cache crashes right away?", 0.5, 1],
] as const;

function Picture({ width, height }: PictureProps<null>) {
  const [size, header] = width > 500 ? [18, 80] : [13, 58];
  const [column, table] = [(width - 12) / 3, height - header - 2];
  const yOf = (fraction: number) => header + table * fraction;
  const figure = Math.min(0.25 * table, 0.46 * column);
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      {ROWS.map(([text, from, to]) => (
        <At key={text} y={yOf(from)}>
          <Panel x={6} y={0} width={width - 12} height={table * (to - from) - 6} />
          <Text x={16} y={size} anchor="start" text={text} size={size} weight={500} />
        </At>
      ))}
      {POLICIES.map(({ name, emblem, ms, next, survivor }, i) => {
        const isKept = survivor === "spaghetti";
        const bar = (0.38 * column * ms) / 40;
        return (
          <At key={name} x={6 + column * (i + 0.5)}>
            <Emblem name={emblem} y={0.33 * header} size={0.52 * header} />
            <Text y={0.79 * header} text={name} size={size + 2} />
            <At y={yOf(0.155)}>
              <rect
                x={-bar}
                y={-0.7 * size}
                width={bar}
                height={1.4 * size}
                rx={5}
                style={{ fill: color("blue") }}
              />
              <Text x={6} anchor="start" text={`${ms} ms`} size={size + 1} />
            </At>
            <Chip
              y={yOf(0.405)}
              text={`It ${next}`}
              hue={next === "hits" ? "good" : "warning"}
              size={size}
            />
            <At y={yOf(0.73)}>
              <Person look={3} x={-0.48 * figure} size={figure} mood={isKept ? "happy" : "sad"} />
              <Dish dish={survivor} x={0.45 * figure} y={0.16 * figure} size={0.85 * figure} />
            </At>
            <Chip
              y={yOf(0.92)}
              text={isKept ? "write kept" : "write lost"}
              hue={isKept ? "good" : "bad"}
              look={isKept ? "soft" : "solid"}
              size={size}
            />
          </At>
        );
      })}
      <ExampleTag x={width - 12} y={header + 17} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    POLICIES.map(
      ({ name, ms, next, survivor }) =>
        `${name}: a write’s messages take ${ms} ms, the next read ${next}, and a cache crash leaves ${survivor}.`,
    ).join(" "),
  Picture,
} satisfies Drawing<null>;
