/** The parts of the topic that show the learner's plan in the final challenge. */
import type { Topic } from "../../../../protocols/publish-subscribe/topic.ts";
import { color, Handle, Text, tint, type PictureProps } from "../../kit/index.ts";

/** The longest session timeout that final-challenge.md offers, in µs. */
const LONGEST = 12e6;

/** Draws the session timeout as a labeled bar that is centered on y = 0. */
export function SessionBar({ facts: { sessionTimeout }, width }: PictureProps<Topic>) {
  const xOf = (span: number): number => width * (0.1 + (0.8 * span) / LONGEST);
  return (
    <>
      <Text
        x={xOf(0)}
        y={-15}
        anchor="start"
        text={`A silent mailer is replaced after ${sessionTimeout / 1e6} s`}
        size={width > 500 ? 17 : 13}
      />
      <rect
        x={xOf(0)}
        y={2}
        width={xOf(sessionTimeout) - xOf(0)}
        height={16}
        rx={4}
        style={{ fill: tint("orange", 0.4), stroke: color("orange") }}
      />
      <Handle setting="set session" at={(span) => [xOf(span), 10]} />
    </>
  );
}
