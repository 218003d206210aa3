/** One fan and the row of peers that it contacts in each round. The learner drags the end of the row. */
import {
  Arrow,
  At,
  Handle,
  Head,
  hueOf,
  Text,
  tint,
  useEnvironment,
  type Point,
} from "../../kit/index.ts";

export const FAN_OUT = "set fan-out";

interface FanOutProps {
  readonly pitch: number;
  readonly size: number;
  /** Stripes the arrows with the color of a question, for push-pull. */
  readonly alsoAsks?: boolean;
}

/** Draws the row to the right of the origin, and nothing unless the learner can change the fan-out. */
export function FanOut({ pitch, size, alsoAsks }: FanOutProps) {
  const { dialFor, isForChild } = useEnvironment();
  const dial = dialFor(FAN_OUT);
  if (!dial) return null;
  const { value, stops } = dial;
  const [contact, round] = isForChild ? ["call", "turn"] : ["peer", "round"];
  const above = (slot: number): Point => [slot * pitch, -size / 2 - 2];
  const labelX = (stops.at(-1)! + 0.5) * pitch + 18;
  return (
    <>
      <path
        d={`M${pitch} 0 H${(stops.at(-1)! + 0.5) * pitch}`}
        strokeWidth={5}
        strokeLinecap="round"
        style={{ stroke: tint("blue", 0.25) }}
      />
      <Head look={0} size={size} mood="happy" />
      {stops.map((slot) => (
        <At key={slot} opacity={slot <= value ? 1 : 0.35}>
          {slot <= value && (
            <Arrow
              from={above(0)}
              to={above(slot)}
              bend={5 + 3 * slot}
              hue={hueOf("Oslo")}
              width={2}
            />
          )}
          {slot <= value && alsoAsks && (
            <Arrow
              from={above(0)}
              to={above(slot)}
              bend={5 + 3 * slot}
              hue="orange"
              width={3}
              isDashed
            />
          )}
          <Head look={slot} x={slot * pitch} size={size} mood="neutral" />
        </At>
      ))}
      <Text
        x={labelX}
        y={-10}
        anchor="start"
        text={`${value} ${contact}${value > 1 ? "s" : ""}\nper ${round}`}
        size={13}
      />
      <Handle setting={FAN_OUT} at={(peers) => [(peers + 0.5) * pitch, 0]} isBare />
    </>
  );
}
