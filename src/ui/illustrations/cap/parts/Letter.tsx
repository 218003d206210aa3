import {
  At,
  color,
  Emblem,
  Envelope,
  Explained,
  hueOf,
  Mark,
  SURFACE,
  tint,
  useEnvironment,
  type Traveler,
} from "../../kit/index.ts";
import { Thing } from "./Things.tsx";

/** Draws a message: a value, a heartbeat, an error, or an envelope for anything else. */
export function Letter({
  message: { value, label },
  size,
  isLost,
}: {
  message: Traveler;
  size: number;
  isLost?: boolean;
}) {
  if (useEnvironment().isForChild) {
    const hue = value === undefined ? "gray" : hueOf(value);
    // The child's animals throw paper airplanes.
    return (
      <path
        d="M-15 1 L15 -11 L6 12 L-2 6 L-6 12 L-7 4 Z M-7 4 L15 -11 L-2 6"
        transform={`scale(${size / 30})`}
        strokeWidth={1.8}
        style={{ fill: tint(hue, 0.35), stroke: color(hue) }}
      />
    );
  }
  // A conflict travels with both of its values, which only the label names.
  const values = /(\w+)\|(\w+)$/.exec(label)?.slice(1) ?? (value === undefined ? [] : [value]);
  if (values.length > 0)
    return (
      <Explained as={!isLost && "Message: carries this value"}>
        {values.map((one, i) => (
          <At key={i} x={0.8 * size * (i - (values.length - 1) / 2)}>
            <circle
              r={size / 2}
              strokeWidth={2.5}
              style={{ fill: SURFACE, stroke: color(hueOf(one)) }}
            />
            <Thing value={one} size={0.68 * size} />
          </At>
        ))}
      </Explained>
    );
  if (label === "Heartbeat")
    return (
      <Explained as={!isLost && "Heartbeat: an “I’m alive” message"}>
        <Emblem name="green-heart" size={0.66 * size} />
      </Explained>
    );
  if (/refused|unknown/.test(label)) return <Mark kind="alert" size={0.66 * size} />;
  const isQuestion = /Query|read|Sync$/i.test(label);
  return (
    <Explained
      as={
        !isLost &&
        (isQuestion ? "Question: asks a replica what it has" : "Reply: answers an earlier message")
      }
    >
      <Envelope hue={isQuestion ? "gray" : "good"} size={0.72 * size} />
    </Explained>
  );
}
