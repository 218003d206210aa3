/** The controls for the timeout and the queues. */
import {
  Chip,
  Clickable,
  color,
  Explained,
  Handle,
  SURFACE,
  Text,
  Timer,
  useEnvironment,
} from "../../kit/index.ts";

const SECOND = 1e6;
/** The longest timeout in final-challenge.md fills the timer. */
const LONGEST = 10 * SECOND;

/** Draws the timeout as a timer that hangs from the origin. */
export function Timeout({
  timeout,
  isWide,
}: {
  readonly timeout: number;
  readonly isWide: boolean;
}) {
  const [width, size] = isWide ? [112, 15] : [38, 13];
  return (
    <Clickable
      subject={{ type: "choice", label: "timeout" }}
      x={-width / 2}
      y={0}
      width={width}
      height={4 * size}
    >
      <Timer y={1.5 * size} size={2 * size} left={timeout / LONGEST} />
      <Text y={3.25 * size} text={`${isWide ? "Timeout " : ""}${timeout / SECOND} s`} size={size} />
    </Clickable>
  );
}

/** Draws an exercise's timeout as a slider that hangs from the origin, with its choices evenly spaced. */
export function TimeoutSlider({ width }: { readonly width: number }) {
  const dial = useEnvironment().dialFor("set timeout");
  if (!dial) return null;
  const stops = dial.stops.toSorted((a, b) => a - b);
  const xOf = (timeout: number) => width * (stops.indexOf(timeout) / (stops.length - 1) - 0.5);
  return (
    <>
      <Text y={14} text={`Timeout: ${dial.value / SECOND} s`} hue="blue" size={16} />
      <Handle setting="set timeout" at={(timeout) => [xOf(timeout), 40]} />
    </>
  );
}

/** Draws the places in an empty queue, from the origin to the right. The last option in final-challenge.md is “No limit.” */
export function QueuePlaces({
  step,
  hasHandle,
}: {
  readonly step: number;
  readonly hasHandle: boolean;
}) {
  const dial = useEnvironment().dialFor("set limit");
  if (!dial) return null;
  const isEndless = dial.value === dial.stops.at(-1);
  return (
    <>
      {isEndless ? (
        <Chip anchor="start" width={dial.value * step} text="endless queue" look="open" size={13} />
      ) : (
        Array.from({ length: dial.value }, (_, i) => (
          <Explained key={i} as="Queue: room for one waiting call">
            <rect
              x={i * step}
              y={-0.35 * step}
              width={0.88 * step}
              height={0.7 * step}
              rx={3}
              strokeWidth={1.5}
              style={{ fill: SURFACE, stroke: color("gray") }}
            />
          </Explained>
        ))
      )}
      {hasHandle && !isEndless && step > 20 && (
        <Chip x={-8} anchor="end" text={`Queue limit: ${dial.value}`} size={15} />
      )}
      {hasHandle && <Handle setting="set limit" at={(count) => [count * step + 11, 0]} isBare />}
    </>
  );
}
