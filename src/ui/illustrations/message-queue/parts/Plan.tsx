/** The parts of the mailroom that show the learner's plan in the final challenge. */
import type { Mailroom } from "../../../../protocols/message-queue/mailroom.ts";
import { color, Handle, Text, tint, useEnvironment } from "../../kit/index.ts";

/** The longest visibility timeout that final-challenge.md offers, in µs. */
const LONGEST = 8e6;

/** Draws the visibility timeout as a labeled bar that starts at the origin. */
export function TimeoutBar({
  facts: { visibility: timeout, waitsForAck },
  width,
}: {
  readonly facts: Mailroom;
  readonly width: number;
}) {
  const xOf = (span: number): number => (width * span) / LONGEST;
  const hue = waitsForAck ? "orange" : "gray";
  return (
    <>
      <Text
        y={-22}
        anchor="start"
        text={waitsForAck ? `Timeout: ${timeout / 1e6} s` : "Timeout: unused"}
        size={width > 200 ? 16 : 13}
      />
      <rect
        y={-7}
        width={xOf(timeout)}
        height={14}
        rx={4}
        style={{ fill: tint(hue, 0.4), stroke: color(hue) }}
      />
      <Handle setting="set visibility" at={(span) => [xOf(span), 0]} />
    </>
  );
}

/** Draws a crate around the belt's first batch, from its top left corner. */
export function Crate({ slot, height }: { readonly slot: number; readonly height: number }) {
  const batch = useEnvironment().dialFor("set batch")?.value;
  if (batch === undefined) return null;
  return (
    <>
      <rect
        width={slot * batch}
        height={height}
        rx={6}
        strokeWidth={2}
        style={{ fill: tint("orange", 0.3), stroke: color("orange") }}
      />
      <Text
        x={slot * batch + 18}
        y={10}
        anchor="start"
        text={`Batch of ${batch}`}
        size={slot > 60 ? 17 : 13}
      />
      <Handle setting="set batch" at={(count) => [slot * count, 10]} isBare />
    </>
  );
}
