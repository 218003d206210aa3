/** A what-if: what the hall concludes from its timeout, with or without a limit on delays. */
import { Cheer } from "../kit/Cheer.tsx";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  ExampleTag,
  Person,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { useDial } from "../kit/use-dial.ts";
import { Backdrop, PosedShop } from "../two-phase-commit/parts/Vignette.tsx";

/** Delays are in seconds. The synchronous model allows only the ones up to `LIMIT`. */
const DELAYS = [0.2, 0.4, 0.6, 0.8, 1.2, 1.4];
const [LIMIT, TIMEOUT] = [0.8, 1];
/** Returns a time's place, as a fraction of the picture's width. */
const reachOf = (delay: number): number => 0.3 + 0.26 * delay;

const CRASHED = { title: "Crashed: silent", reach: null, verdict: "It crashed.", isRight: true };
const AT_LIMIT = {
  title: "As slow as allowed",
  reach: reachOf(LIMIT),
  verdict: "Still in time!",
  isRight: true,
};
const runningWith = (delay: number) => ({
  reach: reachOf(delay),
  ...(delay < TIMEOUT
    ? { title: "Running: in time", verdict: "It’s up.", isRight: true }
    : { title: "Running, but slow", verdict: "It crashed.", isRight: false }),
});

interface TimelineProps {
  readonly width: number;
  /** The top of the chart, and the height of its axis. */
  readonly top: number;
  readonly axis: number;
  readonly size: number;
}

/** Draws a chart of the hall's wait, with the time after its timeout shaded. */
function Timeline({ width, top, axis, size }: TimelineProps) {
  const [left, timeout, right] = [0.275 * width, reachOf(TIMEOUT) * width, 0.695 * width];
  return (
    <>
      <rect
        x={left}
        y={top}
        width={right - left}
        height={axis + 33 - top}
        rx={8}
        strokeWidth={1.5}
        style={{ fill: SURFACE, stroke: EDGE }}
      />
      <rect
        x={timeout}
        y={top + 1}
        width={right - timeout - 4}
        height={axis - top - 1}
        style={{ fill: tint("orange", 0.18) }}
      />
      <path
        d={`M${timeout} ${top} V${axis}`}
        strokeWidth={4}
        strokeDasharray="8 8"
        style={{ stroke: color("orange") }}
      />
      <Arrow from={[reachOf(0) * width, axis]} to={[right - 4, axis]} width={2} />
      {[0, TIMEOUT / 2, TIMEOUT].map((time) => (
        <At key={time} x={reachOf(time) * width} y={axis}>
          <path d="M0 -5 V7" strokeWidth={2} style={{ stroke: EDGE }} />
          <Text y={23} text={time === 0 ? "0" : `${time} s`} size={size} weight={500} />
        </At>
      ))}
      <Text x={right - 5} y={axis + 23} anchor="end" text="time" size={size} />
    </>
  );
}

function Picture({ facts: isSynchronous, width, height }: PictureProps<boolean>) {
  const stops = DELAYS.filter((delay) => !isSynchronous || delay <= LIMIT);
  const dial = useDial("The message’s delay", stops, 0.4, (delay) => `${delay} s`);
  const [band, zoom] = [(height - 34) / 2, width > 500 ? 1.45 : 1];
  const isWide = width > 500;
  const [ground, shopHeight] = isWide ? [band - 26, 114] : [band - 12, 94];
  const [top, axis] = [36 * zoom, ground - 31];
  // The envelope stops in front of the delay limit's pole.
  const farthest = isSynchronous ? reachOf(LIMIT) * width - 19 * zoom : width;
  return (
    <>
      <ExampleTag x={4} y={16} anchor="start" size={13} />
      {!isSynchronous && <Cheer when={dial.value > TIMEOUT} />}
      {[CRASHED, isSynchronous && dial.value >= LIMIT ? AT_LIMIT : runningWith(dial.value)].map(
        ({ title, reach, verdict, isRight }, i) => (
          <At key={i} y={34 + band * i}>
            <Backdrop width={width} height={band - 8} ground={ground} />
            <Text x={14} y={20 * zoom} anchor="start" text={title} size={15 * zoom} weight={800} />
            <Timeline width={width} top={top} axis={axis} size={isWide ? 15 : 13} />
            <At x={0.135 * width} y={ground - 12}>
              <At y={-36 * zoom} rotate={reach ? 0 : 16}>
                <Person
                  look={3}
                  size={66 * zoom}
                  mood={reach ? (isRight ? "happy" : "worried") : "asleep"}
                />
              </At>
              <Chip text="Coordinator" hue={reach ? "brown" : "bad"} size={13 * zoom} />
            </At>
            {!isRight && isWide && (
              <Bubble
                x={0.21 * width}
                y={0.4 * band}
                side="right"
                text="I’m right here!"
                size={13 * zoom}
              />
            )}
            {reach && (
              <Arrow
                from={[reachOf(0) * width, axis]}
                to={[reach * width, axis]}
                hue="purple"
                width={5}
              />
            )}
            <Emblem
              name={reach ? (isRight ? "envelope" : "snail") : "collision"}
              x={Math.min((reach ? reach - 0.02 : 0.33) * width, farthest)}
              y={axis - 26 * zoom}
              size={32 * zoom}
            />
            <PosedShop
              index={0}
              x={0.84 * width}
              ground={ground}
              width={106 * zoom}
              height={shopHeight}
              state={reach && isRight ? "committable" : "uncertain"}
            />
            <Bubble
              x={0.84 * width}
              y={ground - shopHeight - 5}
              text={verdict}
              hue={isRight ? "good" : "bad"}
              size={13 * zoom}
            />
          </At>
        ),
      )}
      <path
        d={`M${reachOf(TIMEOUT) * width} 30 V${34 + top}`}
        strokeWidth={4}
        strokeDasharray="8 8"
        style={{ stroke: color("orange") }}
      />
      <Chip
        x={reachOf(TIMEOUT) * width}
        y={16}
        text="Hall’s timeout"
        hue="orange"
        look="solid"
        size={14}
      />
      {isSynchronous && (
        <At x={reachOf(LIMIT) * width} y={34 + band + axis}>
          <path d={`M0 0 V${-52 * zoom}`} strokeWidth={5} style={{ stroke: color("blue") }} />
          <Chip
            x={-38 * zoom}
            y={-55 * zoom}
            text="Delay limit"
            hue="blue"
            look="solid"
            size={13 * zoom}
          />
        </At>
      )}
      <Thumb
        dial={dial}
        setting="delay"
        at={(delay) => [reachOf(delay) * width, 34 + band + axis]}
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `One coordinator crashed, and another sends a message whose delay you choose. ${facts ? "The delay has a limit, which is shorter than the hall’s timeout." : "The delay can be longer than the hall’s timeout."}`,
  Picture,
} satisfies Drawing<boolean>;
