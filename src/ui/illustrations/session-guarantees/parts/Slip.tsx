/** A request on its way up to a counter, or the response on its way down. The visitor stands at x = 0. */
import { along, Chip, Envelope, hueOf, type Point, type Traveler } from "../../kit/index.ts";

interface SlipProps {
  readonly message: Traveler;
  readonly isRequest: boolean;
  /** The heights of the counter and of the visitor's head. */
  readonly top: number;
  readonly bottom: number;
  readonly size: number;
  /** The path from the visitor to the counter, if a token is in the way. It has room for only an envelope. */
  readonly detour: { readonly from: Point; readonly to: Point; readonly bend: number } | null;
}

export function Slip({
  message: { label, progress },
  isRequest,
  top,
  bottom,
  size,
  detour,
}: SlipProps) {
  const day = /\b[A-Z][a-z]+$/.exec(label)?.[0];
  const hue = day === undefined ? "gray" : hueOf(day);
  const t = isRequest ? progress : 1 - progress;
  if (detour) {
    const [x, y] = along(detour.from, detour.to, t, detour.bend);
    return <Envelope x={x} y={y} hue={hue} size={1.7 * size} />;
  }
  const [, y] = along([0, bottom - size], [0, top + size], t);
  const text = `${label.replace(/^write (day )?|^day = | day$/, "")} ${isRequest ? "↑" : "↓"}`;
  return <Chip y={y} text={text} hue={hue} look="solid" size={size} />;
}
