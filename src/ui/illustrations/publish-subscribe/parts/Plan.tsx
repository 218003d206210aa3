/** The parts of the topic that show the learner's plan in the final challenge. */
import type { Topic } from "../../../../protocols/publish-subscribe/topic.ts";
import { At, color, Handle, Text, tint, type PictureProps } from "../../kit/index.ts";
import { CustomerHead } from "./Subscribers.tsx";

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
        width={xOf(LONGEST) - xOf(0)}
        height={16}
        rx={4}
        style={{ fill: tint("gray", 0.3) }}
      />
      <rect
        x={xOf(0)}
        y={2}
        width={xOf(sessionTimeout) - xOf(0)}
        height={16}
        rx={4}
        style={{ fill: tint("orange", 0.4), stroke: color("orange") }}
      />
      <Handle setting="set session" at={(span) => [xOf(span), 10]} isBare />
    </>
  );
}

/** These customers cause the rush in final-challenge.md. */
const SHOPPERS = ["Ann", "Dan"];

interface ShoppersProps {
  readonly partition: number;
  readonly partitions: number;
  readonly pitch: number;
}

/** Draws the customers in the rush whose first letter picks this partition, one to a slot, starting at x = 0. */
export function Shoppers({ partition, partitions, pitch }: ShoppersProps) {
  return SHOPPERS.map(
    (name, i) =>
      (name.charCodeAt(0) - "A".charCodeAt(0)) % partitions === partition && (
        <At key={name} x={pitch * (i + 0.5)}>
          {pitch > 80 && <CustomerHead name={name} x={-24} y={-4} size={36} mood="neutral" />}
          <Text x={pitch > 80 ? 20 : 0} text={name} size={pitch > 80 ? 17 : 13} weight={800} />
        </At>
      ),
  );
}
