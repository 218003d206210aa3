/** The cards from which the learner picks a defense in the last role-play. */
import { At, Clickable, Emblem, Envelope, Text } from "../../kit/index.ts";
import { hueFor } from "./Charts.tsx";

/** Each label is a choice in lesson.md. */
export const DEFENSES = [
  { label: "Plain retries", emblem: null },
  { label: "Jitter", emblem: "game-die" },
  { label: "Retry budget", emblem: "coin" },
  { label: "Breaker", emblem: "high-voltage" },
];

/** Draws the cards in a row below the origin. */
export function Defenses({ width, height }: { readonly width: number; readonly height: number }) {
  const step = (width - 12) / DEFENSES.length;
  return DEFENSES.map(({ label, emblem }, i) => (
    <At key={label} x={6 + step * (i + 0.5)} y={height / 2}>
      <Clickable
        subject={{ type: "choice", label }}
        x={3 - step / 2}
        y={10 - height / 2}
        width={step - 6}
        height={height - 20}
      >
        <At y={-0.14 * height}>
          {emblem ? (
            <Emblem name={emblem} size={0.48 * height} />
          ) : (
            <Envelope hue={hueFor(true)} size={0.48 * height} />
          )}
        </At>
        <Text y={0.25 * height} text={label} max={step - 16} size={width > 500 ? 18 : 13} />
      </Clickable>
    </At>
  ));
}
