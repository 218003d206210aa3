/** The parts of the street that show the learner's plan in the final challenge. */
import type { Customer, Street } from "../../../../protocols/exactly-once/street.ts";
import { At, Chip, color, Envelope, Handle, Text, tint, useEnvironment } from "../../kit/index.ts";

interface PlanProps {
  readonly facts: Street;
  readonly width: number;
}

/** The longest timeout that final-challenge.md offers, in µs. */
const LONGEST = 1_500_000;

/** Draws the retry timeout, centered on y = 0. It has a bar only while the learner can change it. */
export function TimeoutBar({ facts: { timeout, customers }, width }: PlanProps) {
  const { dialFor } = useEnvironment();
  const [left, size] = width > 500 ? [190, 17] : [140, 13];
  const xOf = (span: number): number => left + ((width - left - 24) * span) / LONGEST;
  if (customers[0]!.givesUp) return <Text x={width / 2} text="No retries" size={size} />;
  const text = `Retry after ${timeout / 1e6} s`;
  if (!dialFor("set resend")) return <Text x={width / 2} text={text} size={size} />;
  return (
    <>
      <Text x={left - 8} anchor="end" text={text} size={size} />
      <rect
        x={left}
        y={-8}
        width={xOf(timeout) - left}
        height={16}
        rx={4}
        style={{ fill: tint("orange", 0.4), stroke: color("orange") }}
      />
      <Handle setting="set resend" at={(span) => [xOf(span), 0]} />
    </>
  );
}

/** Draws a client's retries in a row that starts at the origin. The ones that the bank has handled are gray. */
export function Retries({
  customer,
  width,
}: {
  readonly customer: Customer;
  readonly width: number;
}) {
  const { attempts, tries } = customer;
  if (tries < 2) return null;
  const [label, size] = width > 200 ? [96, 28] : [68, 18];
  const pitch = Math.min(size + 4, (width - label - size) / Math.max(1, attempts.length - 2));
  return (
    <>
      <Text
        anchor="start"
        text={tries === 2 ? "1 retry" : `${tries - 1} retries`}
        hue="orange"
        size={width > 200 ? 17 : 13}
      />
      {attempts.slice(1).map(({ request, result }, i) => (
        <Envelope
          key={request.message}
          x={label + size / 2 + pitch * i}
          size={size}
          hue={result ? "gray" : "orange"}
        />
      ))}
    </>
  );
}

/** Says where the bank saves each ID. */
export function IdLabel({ facts: { bank }, width }: PlanProps) {
  const onDisk = bank.isAtomic ? "atomic" : "separate";
  return (
    <Chip
      text={`IDs: ${bank.keepsIdsInMemory ? "in memory" : onDisk}`}
      hue={bank.ids ? "indigo" : "gray"}
      size={width > 500 ? 17 : 13}
    />
  );
}

/** Draws the requests that an app would send without a response, centered on the origin. */
export function Preview({ facts: { customers, bank }, width }: PlanProps) {
  const [pitch, size] = width > 500 ? [76, 17] : [42, 13];
  const { givesUp } = customers[0]!;
  return (givesUp ? ["one try, then give up"] : ["try", "retry", "retry"]).map((text, i, all) => (
    <At key={i} x={pitch * (i - (all.length - 1) / 2)}>
      {bank.ids && <Text y={-0.45 * pitch} text="#1" hue="indigo" size={size} />}
      <Envelope size={0.66 * pitch} hue={i === 0 ? "blue" : "orange"} />
      <Text y={0.45 * pitch} text={text} size={size} />
    </At>
  ));
}
