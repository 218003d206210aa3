/** A client's message travels between the band's banner and the server below it. */
import { Arrow, At, Envelope, Head, type Traveler } from "../../kit/index.ts";

interface ErrandProps {
  readonly message: Traveler;
  readonly isRequest: boolean;
  readonly isWide: boolean;
}

/** Draws an envelope with its client's face. The origin is just above the server. */
export function Errand({ message, isRequest, isWide }: ErrandProps) {
  const [size, high, low] = isWide ? [24, -62, -16] : [15, -38, -10];
  const [start, end] = isRequest ? [high, low] : [low, high];
  return (
    <>
      <Arrow from={[0, start]} to={[0, end]} hue="blue" width={2} />
      <At y={start + (end - start) * (0.15 + 0.7 * message.progress)}>
        <Head id={isRequest ? message.from : message.to} mood="neutral" x={-size} size={size} />
        <Envelope x={size} size={size} />
      </At>
    </>
  );
}
