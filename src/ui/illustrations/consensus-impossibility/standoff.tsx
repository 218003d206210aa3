/** The hikers' wait and the scheduler's delay, as two bars that start together. The longer one wins. */
import type { Standoff } from "../../../protocols/consensus-impossibility/close-ups.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  EDGE,
  Envelope,
  Handle,
  Panel,
  Person,
  SCENERY,
  Text,
  Timer,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Backdrop } from "./parts/Backdrop.tsx";
import { describeFate, Fate, FATE_LAYOUTS } from "./parts/Fate.tsx";
import { Imp } from "./parts/Places.tsx";
import { weatherAfter } from "./parts/weather.ts";

/** The time that fills the picture, unless one of the two is longer, in ms. */
const LONG_WAIT = 450;
const LEFT = 76;

const verdictOf = ({ wait, delay }: Standoff): string =>
  wait > delay
    ? "The text arrives in time."
    : wait < delay
      ? "The text is too late."
      : "It’s a close call.";

function Picture({ facts, width, height, time }: PictureProps<Standoff>) {
  const timer = useEnvironment()
    .nodeOf("n2")
    ?.timers.find(({ label }) => label === "wait");
  const { wait, delay, limit, outcome } = facts;
  const isWide = width > 500;
  const [right, bottom] = outcome ? FATE_LAYOUTS[isWide ? "wide" : "narrow"].free : [width, height];
  // On a phone, the hikers take the place of the verdict.
  const hasVerdict = bottom === height;
  const isInTime = wait > delay;
  const scale = (right - LEFT - 16) / Math.max(LONG_WAIT, wait, delay);
  const [top, low] = hasVerdict ? [0.24 * height, 0.6 * height] : [32, 84];
  const size = isWide ? 16 : 13;
  const bars = [
    { y: top, ms: wait, text: "The hikers wait", hue: "blue" },
    { y: low, ms: delay, text: "The scheduler holds a text for", hue: "orange" },
  ] as const;
  return (
    <g>
      <Backdrop
        width={width}
        height={height}
        horizon={0.42 * height}
        weather={outcome ? weatherAfter(outcome) : "calm"}
      />
      {outcome && <Panel x={3} y={3} width={right - 6} height={bottom - 6} />}
      <Person
        id="n2"
        x={LEFT / 2}
        y={top}
        size={0.32 * bottom}
        mood={isInTime ? "happy" : "worried"}
      />
      {timer && (
        <Timer
          x={15}
          y={top + 14}
          left={(timer.due - time) / Math.max(1, timer.due - timer.set)}
          hue="blue"
          size={22}
        />
      )}
      <At x={LEFT / 2} y={low + 6} scale={bottom / 270}>
        <Imp isBeaten={isInTime} />
      </At>
      {bars.map(({ y, ms, text, hue }) => (
        <At key={text} x={LEFT} y={y}>
          <Text y={-14} text={`${text} ${ms} ms`} anchor="start" size={size} />
          <rect width={ms * scale} height={0.12 * height} rx={5} style={{ fill: color(hue) }} />
        </At>
      ))}
      <Envelope
        x={LEFT + delay * scale - 0.08 * height}
        y={low + 0.06 * height}
        hue="orange"
        size={0.15 * height}
      />
      {limit !== undefined && (
        <At x={LEFT + limit * scale + 1} y={low + 0.06 * height}>
          <path
            d="M0 -12 h22 v24 h-22 Z M0 -4 h22 M0 4 h22 M11 -12 v8 M6 -4 v8 M16 -4 v8 M11 4 v8"
            strokeWidth={1.4}
            style={{ fill: SCENERY.stone, stroke: EDGE }}
          />
          <Text x={28} text={`Limit: ${limit} ms`} anchor="start" size={size} />
        </At>
      )}
      {outcome && limit === undefined && right - LEFT - delay * scale > 8 * size && (
        <At x={LEFT + delay * scale} y={low + 0.06 * height}>
          <Arrow from={[5, 0]} to={[2.6 * size, 0]} hue="orange" isDashed />
          <Text x={3 * size} text="No limit" anchor="start" hue="orange" size={size} />
        </At>
      )}
      {hasVerdict && (
        <Chip
          x={right / 2}
          y={0.88 * height}
          text={verdictOf(facts)}
          hue={isInTime ? "good" : "bad"}
          size={size}
        />
      )}
      {outcome && <Fate outcome={outcome} isWide={isWide} />}
      <Handle setting="set wait" at={(ms) => [LEFT + ms * scale, top + 0.06 * height]} isBare />
    </g>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
    [360, 140],
  ],
  describe: ({ facts }) =>
    `The hikers wait ${facts.wait} ms, and the scheduler delays a text by ${facts.delay} ms. ${verdictOf(facts)}${facts.outcome ? ` ${describeFate(facts.outcome)}` : ""}`,
  Picture,
} satisfies Drawing<Standoff>;
