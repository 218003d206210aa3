/** The network between the leader and its followers, as a pit that holds more lost messages the higher the loss is. */
import {
  color,
  EDGE,
  Envelope,
  Handle,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";

/** The loss that fills the pit, and the loss that each envelope stands for. */
const [FULL, PER_ENVELOPE] = [0.3, 0.05];
const TOP = 50;

interface LossesProps {
  /** The fraction of messages that is lost. */
  readonly loss: number;
  readonly width: number;
  readonly height: number;
}

/** Draws the pit with the origin at the top center. */
export function Losses({ loss, width, height }: LossesProps) {
  const floor = height - 14;
  const levelOf = (fraction: number) => floor - ((floor - TOP) * fraction) / FULL;
  const level = levelOf(loss);
  const pit = { x: -width / 2, width, rx: 4 };
  const { isForChild } = useEnvironment();
  return (
    <>
      {/* The child's label doesn't fit between the booths on a phone. */}
      {(!isForChild || width > 40) && (
        <Text
          y={20}
          text={isForChild ? "noise" : `${Number((100 * loss).toPrecision(2))}%\nlost`}
          hue="bad"
          size={width > 40 ? 15 : 13}
        />
      )}
      <rect
        {...pit}
        y={TOP - 4}
        height={floor - TOP + 14}
        strokeWidth={2}
        style={{ fill: SURFACE, stroke: EDGE }}
      />
      {loss > 0 && (
        <rect
          {...pit}
          y={level}
          height={floor + 10 - level}
          style={{ fill: tint("bad", 0.25), stroke: color("bad") }}
        />
      )}
      {Array.from({ length: Math.floor(loss / PER_ENVELOPE + 0.01) }, (_, i) => (
        <g
          key={i}
          transform={`translate(0 ${levelOf(i * PER_ENVELOPE)}) rotate(${i % 2 ? 12 : -9})`}
        >
          <Envelope hue="bad" size={width > 40 ? 26 : 19} />
        </g>
      ))}
      <Handle setting="set loss" at={(fraction) => [0, levelOf(fraction)]} isBare />
    </>
  );
}
