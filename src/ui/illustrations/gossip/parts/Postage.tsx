/** A row of envelopes that makes the message counts of two runs easy to compare. */
import { Envelope, Explained } from "../../kit/index.ts";

const MESSAGES_PER_ENVELOPE = 100;

/** Draws the row to the left of the origin. */
export function Postage({ sent, size }: { readonly sent: number; readonly size: number }) {
  return Array.from({ length: Math.round(sent / MESSAGES_PER_ENVELOPE) }, (_, i) => (
    <Explained
      key={i}
      as={`Envelope: about ${MESSAGES_PER_ENVELOPE} messages`}
      forChild={`Envelope: about ${MESSAGES_PER_ENVELOPE} calls`}
    >
      <Envelope x={-(i + 0.5) * (size + 3)} y={0} hue="blue" size={size} />
    </Explained>
  ));
}
