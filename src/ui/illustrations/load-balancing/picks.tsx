/** A rush of 25 customers is routed with stale counts. The learner decides how many servers are compared for each. */
import {
  At,
  Chip,
  EDGE,
  Person,
  SURFACE,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { ServerRows } from "./parts/ServerRows.tsx";
import { useNamedDial } from "../kit/use-dial.ts";

const COUNTS = [4, 0, 8, 2, 6];
/** The expected arrivals at each server, rounded to total 25, with one, two, or three independent picks, and with every server. */
const ARRIVALS = [
  [5, 5, 5, 5, 5],
  [5, 9, 1, 7, 3],
  [4, 12, 0, 8, 1],
  [0, 25, 0, 0, 0],
];
const LIMIT = 10;

function Picture({ width, height }: PictureProps<null>) {
  const dial = useNamedDial("Servers compared", ["1", "2", "3", "all"], 3);
  const lines = COUNTS.map((count, i) => count + ARRIVALS[dial.value]![i]!);
  const longest = Math.max(...lines);
  const isWon = longest <= LIMIT;
  const text = width > 500 ? 19 : 13;
  const contentsOf = (row: number, size: number) => {
    const [length, front] = [lines[row]!, width - 2.3 * size];
    const step = (front - 2.3 * size - 14) / Math.max(13, length);
    return (
      <>
        <circle
          cx={14 + 0.4 * size}
          r={0.4 * size}
          strokeWidth={2}
          style={{ fill: SURFACE, stroke: EDGE }}
        />
        <Text x={14 + 0.4 * size} text={String(COUNTS[row])} size={text} />
        <Chip
          x={front - (length - 1) * step - 0.45 * size}
          anchor="end"
          text={String(length)}
          hue={length > LIMIT ? "bad" : "gray"}
          size={text}
        />
        {Array.from({ length }, (_, i) => (
          <At key={i} x={front - i * step}>
            <Person look={i + 3 * row} size={size} mood={i < LIMIT ? "happy" : "sad"} />
          </At>
        ))}
      </>
    );
  };
  const calm = isWon ? "good" : null;
  return (
    <>
      <Cheer when={isWon} />
      <ServerRows
        width={width}
        height={height}
        dial={dial}
        hues={lines.map((length) => (length > LIMIT ? "bad" : calm))}
        contentsOf={contentsOf}
      />
      <Text
        x={10}
        y={22}
        anchor="start"
        text={width > 500 ? "Stale count" : "Stale\ncount"}
        size={text}
      />
      <Chip
        x={(width > 500 ? 0.5 : 0.42) * width}
        y={22}
        text={isWon ? "Here, two works best!" : `Longest line: ${longest} (limit ${LIMIT})`}
        hue={calm ?? "bad"}
        look="solid"
        size={text}
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "In this example, the longest line is 13 with one pick, 9 with two, 12 with three, and 25 when all servers are compared.",
  Picture,
} satisfies Drawing<null>;
