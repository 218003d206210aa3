import { Chip, Envelope, Explained, Mark, type Traveler } from "../../kit/index.ts";
import { Walker } from "./Customer.tsx";

/** Draws a message at the origin. A health check is a question mark, and its answer is a green envelope. */
export function Message({
  message: { label, fate },
  size,
  isNamed,
}: {
  readonly message: Traveler;
  readonly size: number;
  readonly isNamed: boolean;
}) {
  const [kind, name] = label.split(" ");
  const complaint = fate === "lost" && "lost";
  return (
    <>
      {name ? (
        <Walker
          name={name}
          size={size}
          mood={complaint ? "sad" : kind === "For" ? "happy" : "neutral"}
          isServed={kind === "For" && !complaint}
        />
      ) : kind === "Alive" ? (
        <Explained as="Alive: a server’s reply to a health check">
          <Envelope hue="good" size={0.6 * size} />
        </Explained>
      ) : (
        <Explained as={kind === "Probe" && "Health check: “Are you alive?”"}>
          <Mark kind="unknown" size={0.55 * size} />
        </Explained>
      )}
      {(fate === "lost" || kind === "Refused") && (
        <Mark kind="cross" x={0.6 * size} y={-0.4 * size} />
      )}
      {name && isNamed && (
        <Chip
          y={-0.72 * size - 10}
          text={complaint ? `${name}: ${complaint}` : label}
          size={13}
          hue={complaint ? "bad" : kind === "For" ? "good" : "blue"}
        />
      )}
    </>
  );
}
