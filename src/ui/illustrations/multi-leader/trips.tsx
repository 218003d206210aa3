/** Every trip as a suitcase, with the writes that are still spreading and the ones that collided. Beside it is the formula. */
import type { Trips } from "../../../protocols/multi-leader/metrics.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  Handle,
  Panel,
  SCENERY,
  shade,
  Text,
  tint,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";

const COLUMNS = 10;
const SECOND = 1e6;
/** How long a trip stays red after its conflict. */
const AFTERGLOW = 5 * SECOND;

/** What each color of suitcase means, and where its entry starts, as a fraction of the picture's width. */
const KEY = [
  { text: "one trip", hue: undefined, x: 0.052 },
  { text: "write in flight", hue: "blue", x: 0.28 },
  { text: "conflict in last 5 s", hue: "bad", x: 0.62 },
] as const;

/** Draws a small building for each leader, in an area of 250 by 63 units. */
function Skyline({ leaders }: { readonly leaders: number }) {
  const columns = Math.min(leaders, 20);
  const pitch = 250 / Math.max(10, columns);
  const rows = Math.ceil(leaders / columns);
  return Array.from({ length: Math.min(leaders, 100) }, (_, i) => (
    <g
      key={i}
      transform={`translate(${pitch * ((i % columns) - columns / 2)} ${pitch * (Math.floor(i / columns) - rows / 2)}) scale(${pitch / 12})`}
      strokeWidth={0.7}
      style={{ stroke: EDGE }}
    >
      <path d="M1 1 h10 v10 h-10 Z M5 11 v-3 h2 v3" style={{ fill: SCENERY.wall }} />
      <path d="M1 1 h10 v4 h-10 Z" style={{ fill: shade("indigo") }} />
    </g>
  ));
}

/** Draws a trip. Without a hue, it's idle and fades into the background. */
function Suitcase({ size, hue }: { readonly size: number; readonly hue: Hue | undefined }) {
  return (
    <path
      d="M-13 -11 h26 q3 0 3 3 v18 q0 3 -3 3 h-26 q-3 0 -3 -3 v-18 q0 -3 3 -3 M-10 -11 v24 M10 -11 v24 M-5 -11 v-5 M-5 -16 h10 M5 -16 v5"
      transform={`scale(${size / 38})`}
      strokeWidth={hue ? 2 : 1.3}
      opacity={hue ? 1 : 0.6}
      style={
        hue ? { fill: tint(hue, 0.45), stroke: color(hue) } : { fill: SCENERY.wood, stroke: EDGE }
      }
    />
  );
}

function Picture({ facts, width, height, time }: PictureProps<Trips>) {
  const { trips, leaders, load, delay, measured } = facts;
  const isWide = width > 500;
  const [cell, left, top, size] = isWide ? [38, 20, 16, 16] : [22, 6, 30, 13];
  const [writes, rivals] = [leaders * load, ((leaders - 1) * load * delay) / SECOND];
  const short = (value: number) => String(Number(value.toFixed(1)));
  const lag = `${short(delay / SECOND)} s`;
  const formula = [
    [short(writes), "writes per second"],
    [`× ${short(rivals)}`, isWide ? `rivals per write (${lag} delay)` : `rivals in ${lag} delay`],
    [`÷ ${trips.length}`, "trips"],
    [`= ${short((writes * rivals) / trips.length)}`, "conflicts per second"],
  ] as const;
  const edge = 2 * left + COLUMNS * cell;
  const panel = { x: edge, y: top, width: width - edge - left, height: isWide ? 380 : 250 };
  const skyline = isWide ? 66 : 0;
  const step = (panel.height - skyline) / 5.4;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      {trips.map(({ writes: times, clash }, i) => {
        const age = clash === null ? Infinity : time - clash;
        return (
          <At
            key={i}
            x={left + cell * ((i % COLUMNS) + 0.5)}
            y={top + cell * (Math.floor(i / COLUMNS) + 0.5)}
          >
            <Suitcase
              size={cell}
              hue={
                age < AFTERGLOW ? "bad" : times.some((at) => time - at < delay) ? "blue" : undefined
              }
            />
            {age < delay && (
              <Explained
                as="New conflict: concurrent writes to the same trip"
                forChild="Bump: two picks for the same trip"
              >
                <Emblem name="collision" size={0.85 * cell} />
              </Explained>
            )}
          </At>
        );
      })}
      {KEY.map(({ text, hue, x }) => (
        <At key={text} x={x * width} y={height - 21}>
          <Suitcase size={0.8 * cell + 2} hue={hue} />
          <Text x={0.5 * cell + 2} anchor="start" text={text} size={size} />
        </At>
      ))}
      <Panel {...panel} />
      <Handle
        setting="set rows"
        at={(rows) => [left + cell * (COLUMNS - 0.5), top + (cell * rows) / COLUMNS + 14]}
        isBare
      />
      <At x={panel.x + panel.width / 2} y={top}>
        <Text
          y={0.4 * step}
          text={`${leaders} leaders`}
          size={size + 3}
          hue="indigo"
          weight={800}
        />
        {isWide && (
          <At y={0.65 * step + skyline / 2}>
            <Skyline leaders={leaders} />
          </At>
        )}
        {formula.map(([number, words], i) => (
          <At key={words} y={skyline + (i + 1.05) * step}>
            <Text
              text={number}
              size={isWide ? 26 : 19}
              weight={800}
              hue={i === 3 ? "bad" : undefined}
            />
            <Text
              y={(isWide ? 0.44 : 0.38) * step}
              text={words}
              size={size}
              hue="gray"
              weight={isWide ? 680 : 500}
            />
          </At>
        ))}
        {measured !== null && (
          <Chip
            y={skyline + 5.04 * step}
            text={`Measured: ${short(measured)}`}
            hue="bad"
            size={size}
          />
        )}
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { leaders, trips, measured } }) =>
    `${leaders} leaders write to ${trips.length} trips. Conflicts per second: ${measured?.toFixed(1) ?? "not measured yet"}.`,
  Picture,
} satisfies Drawing<Trips>;
