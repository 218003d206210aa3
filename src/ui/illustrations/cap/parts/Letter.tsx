import {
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
  if (value !== undefined)
    return (
      <Explained as={!isLost && "Message: carries this value"}>
        <circle
          r={size / 2}
          strokeWidth={2.5}
          style={{ fill: SURFACE, stroke: color(hueOf(value)) }}
        />
        <Thing value={value} size={0.68 * size} />
      </Explained>
    );
  if (label === "Heartbeat")
    return (
      <Explained as={!isLost && "Heartbeat: an “I’m alive” message"}>
        <Emblem name="green-heart" size={0.66 * size} />
      </Explained>
    );
  if (/refused|unknown/.test(label)) return <Mark kind="alert" size={0.66 * size} />;
  const isQuestion = /Query|read/i.test(label);
  return (
    <Explained
      as={
        !isLost &&
        (isQuestion
          ? "Question: asks a replica for the value"
          : "Reply: answers an earlier message")
      }
    >
      <Envelope hue={isQuestion ? "gray" : "good"} size={0.72 * size} />
    </Explained>
  );
}
