import { along, Arrow, Envelope, type Point, type Traveler } from "../../kit/index.ts";
import { hueOfLetter } from "./letters.ts";

interface FaintLetterProps {
  readonly message: Traveler;
  readonly from: Point;
  readonly to: Point;
  readonly bend: number;
  readonly size: number;
}

/** Draws a letter in flight as a small envelope on a faint arrow. */
export function FaintLetter({ message, from, to, bend, size }: FaintLetterProps) {
  const hue = hueOfLetter(message);
  // The envelope speeds up, so that two opposite letters aren't side by side when a beat stops halfway.
  const [x, y] = along(from, to, 0.1 + 0.8 * message.progress ** 1.6, bend);
  return (
    <>
      <g opacity={0.35}>
        <Arrow {...{ from, to, bend, hue }} gap={12} width={1.8} isDashed />
      </g>
      <Envelope {...{ x, y, hue, size }} />
    </>
  );
}
