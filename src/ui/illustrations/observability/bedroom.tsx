/** The on-call engineer's bedroom, where a screen shows the metric and the pager goes off. */
import type { Bedroom } from "../../../protocols/observability/rooms.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  FAINT,
  Head,
  Panel,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Hat } from "./parts/Hat.tsx";
import { Parcels } from "./parts/Metrics.tsx";
import { Times } from "./parts/Times.tsx";
import { lookOf, YOUR_LOOK } from "./parts/workers.ts";

/** The chart's length in seconds, its lowest fraction of good orders, and the one that sets off the pager. */
const [LENGTH, LOWEST, THRESHOLD] = [27, 0.6, 0.9];

/** Draws the recent orders, and below them, the metric over time. */
function Dashboard({
  facts,
  width,
  height,
}: Pick<PictureProps<Bedroom>, "facts" | "width" | "height">) {
  const { orders, bad, history, rolledBackAt } = facts;
  const { isForChild } = useEnvironment();
  const [size, top] = width > 450 ? [20, 130] : [13, 88];
  const [left, right, bottom] = [width > 450 ? 56 : 46, width - 14, height - 24];
  const xOf = (second: number) => left + (right - left) * Math.min(1, second / LENGTH);
  const yOf = (good: number) => top + (bottom - top) * Math.min(1, (1 - good) / (1 - LOWEST));
  const last = history.at(-1);
  return (
    <>
      <Text
        x={width / 2}
        y={1.1 * size}
        size={size}
        text={
          isForChild
            ? `Late pizzas: ${bad}`
            : `Last 10 s: ${orders - bad} of ${orders} orders are good = ${100 - Math.round((100 * bad) / (orders || 1))}%`
        }
      />
      <At x={width / 2} y={0.53 * top}>
        <Parcels tally={facts} width={width} />
      </At>
      <rect
        x={left}
        y={yOf(THRESHOLD)}
        width={right - left}
        height={bottom - yOf(THRESHOLD)}
        style={{ fill: tint("bad", 0.12) }}
      />
      {[1, THRESHOLD, LOWEST].map((good) => (
        <At key={good} y={yOf(good)}>
          <path
            d={`M${left} 0 H${right}`}
            strokeWidth={1.5}
            strokeDasharray="5 4"
            style={{ stroke: good === THRESHOLD ? color("bad") : FAINT }}
          />
          {!isForChild && (
            <Text x={left - 6} anchor="end" text={`${100 * good}%`} size={13} hue="gray" />
          )}
        </At>
      ))}
      <Text
        x={left + 6}
        y={bottom - 12}
        anchor="start"
        text={isForChild ? "Too many late pizzas" : "Alert zone"}
        size={width > 450 ? 15 : 13}
        hue="bad"
      />
      <Text x={right} y={bottom + 12} anchor="end" text="time →" size={13} hue="gray" />
      {rolledBackAt !== null && (
        <At x={xOf(rolledBackAt)} y={top}>
          <path d={`M0 0 V${bottom - top}`} strokeWidth={3} style={{ stroke: color("good") }} />
          <Chip
            text={isForChild ? "Old recipe" : "Rollback"}
            hue="good"
            look="solid"
            size={width > 450 ? 17 : 13}
          />
        </At>
      )}
      <polyline
        points={history.map(({ second, good }) => `${xOf(second)},${yOf(good)}`).join(" ")}
        strokeWidth={4}
        strokeLinejoin="round"
        style={{ fill: "none", stroke: color("blue") }}
      />
      {last && (
        <circle
          cx={xOf(last.second)}
          cy={yOf(last.good)}
          r={7}
          strokeWidth={2}
          style={{ fill: color(last.good < THRESHOLD ? "bad" : "good"), stroke: SURFACE }}
        />
      )}
    </>
  );
}

/** Draws the bed, the cat, and the pager, from the left end of the floor. It's 330 units wide. */
function Bed({ isAwake }: { readonly isAwake: boolean }) {
  // In the child's story, the sleeper is the boss, who also reads the notes.
  const { isForChild } = useEnvironment();
  const wood = { fill: SCENERY.wood, stroke: EDGE };
  return (
    <g strokeWidth={2}>
      <path
        d="M0 0 V-84 a8 8 0 0 1 16 0 V-32 H226 V-56 a7 7 0 0 1 14 0 V0 h-14 v-14 H16 V0 Z"
        style={wood}
      />
      <rect
        x={18}
        y={-62}
        width={66}
        height={30}
        rx={14}
        style={{ fill: `light-dark(${SURFACE}, ${EDGE})`, stroke: EDGE }}
      />
      <At x={isAwake ? 76 : 72} y={isAwake ? -82 : -62} rotate={isAwake ? 0 : -68}>
        <Person
          id="ops"
          look={isForChild ? 7 : YOUR_LOOK}
          shirt="indigo"
          mood={isAwake ? "worried" : "asleep"}
          size={76}
        />
        {isAwake && isForChild && (
          <At y={-18} scale={0.9}>
            <Hat />
          </At>
        )}
      </At>
      <path
        d={
          isAwake
            ? "M44 -24 V-50 Q130 -58 160 -66 T226 -48 V-24 Z"
            : "M82 -24 Q70 -92 120 -78 T226 -52 V-24 Z"
        }
        style={{ fill: tint("indigo", 0.45), stroke: EDGE }}
      />
      <At x={190} y={isAwake ? -96 : -74} rotate={isAwake ? 20 : 0}>
        <Emblem name="cat" size={42} />
      </At>
      {!isAwake && <Emblem name="zzz" x={92} y={-102} size={30} />}
      <path d="M256 0 V-44 H326 V0 h-8 v-12 h-54 V0 Z" style={wood} />
      <At x={291} y={isAwake ? -70 : -60} rotate={isAwake ? -10 : 0}>
        <rect
          x={-27}
          y={-15}
          width={54}
          height={30}
          rx={6}
          style={{ fill: isAwake ? color("bad") : SCENERY.metal, stroke: EDGE }}
        />
        <rect
          x={-20}
          y={-9}
          width={40}
          height={12}
          rx={2}
          style={{ fill: isAwake ? SCENERY.sun : SCENERY.grass, stroke: EDGE }}
        />
        {isAwake && (
          <path
            d="M-34 -14 q-8 14 0 28 M34 -14 q8 14 0 28 M-42 -20 q-11 20 0 40 M42 -20 q11 20 0 40"
            strokeWidth={3}
            style={{ fill: "none", stroke: color("bad") }}
          />
        )}
      </At>
    </g>
  );
}

function Picture({ facts, width, height }: PictureProps<Bedroom>) {
  const { nodeOf, isForChild } = useEnvironment();
  const { durations, services, rolledBack } = facts;
  const isAwake = nodeOf("ops")?.stateName === "alerting";
  const isWide = width > 500;
  const [left, scale, size] = isWide ? [150, 1.05, 15] : [10, 0.66, 13];
  const screen = { width: width - left - (isWide ? 16 : 10), height: isWide ? 272 : 200 };
  const floor = height - 14;
  const chat = { x: isWide ? 478 : 252, step: isWide ? 46 : 24, top: isWide ? 302 : 218 };
  const middle = chat.x + 2 * chat.step;
  return (
    <>
      <rect
        width={width}
        height={height}
        style={{ fill: isAwake ? SCENERY.wall : SCENERY.night }}
      />
      <Scenery y={floor - 16} width={width} height={30} fill={SCENERY.wood} />
      {isWide && (
        <g strokeWidth={2} style={{ stroke: EDGE }}>
          <rect x={22} y={44} width={104} height={160} style={{ fill: SCENERY.night }} />
          <Emblem name="crescent-moon" x={74} y={92} size={44} />
          <Emblem name="house" x={74} y={178} size={48} />
          <path
            d="M14 38 h36 q0 80 -22 110 l6 66 H14 Z M134 38 h-36 q0 80 22 110 l-6 66 h20 Z"
            style={{ fill: SCENERY.velvet }}
          />
          <path d="M8 38 H140" strokeWidth={5} />
        </g>
      )}
      <At x={left} y={isWide ? 14 : 8}>
        <rect
          {...screen}
          rx={8}
          strokeWidth={6}
          style={{ fill: SURFACE, stroke: isAwake ? color("bad") : EDGE }}
        />
        {durations ? <Times {...durations} {...screen} /> : <Dashboard facts={facts} {...screen} />}
      </At>
      <At x={isWide ? 22 : 6} y={floor} scale={scale}>
        <Bed isAwake={isAwake} />
      </At>
      {(isAwake || !rolledBack) && (
        <Chip
          x={(isWide ? 22 : 0) + 291 * scale}
          y={floor - 112 * scale - (isWide ? 0 : 6)}
          text={isAwake ? "Alert!" : isForChild ? "Alarm" : "Your pager"}
          hue={isAwake ? "bad" : "gray"}
          look={isAwake ? "solid" : "soft"}
          size={size}
        />
      )}
      {(isAwake || rolledBack) && !durations && (
        <At x={middle} y={chat.top}>
          <Panel
            x={-2.75 * chat.step}
            y={0}
            width={5.5 * chat.step}
            height={height - chat.top - 10}
            hue="blue"
          />
          <Text y={size} text={isForChild ? "The cooks" : "Team chat"} size={size} />
          <At y={height - chat.top - 14 - 0.55 * chat.step}>
            {services.map((id, i) => (
              <Head
                key={id}
                id={id}
                look={lookOf(id)}
                mood={!rolledBack ? "worried" : id === rolledBack ? "sad" : "happy"}
                x={chat.step * (i - 2)}
                size={0.85 * chat.step}
              />
            ))}
            <Bubble
              x={rolledBack ? chat.step * (services.indexOf(rolledBack) - 2) : 0}
              y={-0.5 * chat.step}
              text={
                rolledBack
                  ? `${rolledBack}:${isWide ? " " : "\n"}rolled back`
                  : isWide
                    ? "Not me! Not me! Not me!"
                    : "Not me!"
              }
              max={5 * chat.step}
              size={size}
            />
          </At>
        </At>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { bad, orders, durations } }) =>
    durations
      ? `The average order took ${durations.mean} ms.`
      : `${bad} of ${orders} orders were bad.`,
  Picture,
} satisfies Drawing<Bedroom>;
