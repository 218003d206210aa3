import type { Step, Street } from "../../../../protocols/session-guarantees/illustrations.ts";
import { At, Chip, hueOf, Text, useEnvironment } from "../../kit/index.ts";
import { useWriteName } from "./Props.tsx";

export const labelOf = ({ f, key, value, server }: Step) =>
  `${f === "read" ? "saw" : "wrote"} ${value}${key === "day" ? "" : ` ${key}`}${server ? ` at ${server}` : ""}`;

/** Draws the visitor's latest reads and writes, from left to right. Those that went wrong are red. */
export function Trail({
  facts,
  client,
  size,
  width,
}: {
  facts: Street;
  client: string;
  size: number;
  width: number;
}) {
  const { measure } = useEnvironment();
  const nameWrite = useWriteName();
  /** Labels a write with its name, which says more than its server does. */
  const textOf = (step: Step): string => {
    const stamp = step.f === "write" && width > 500 && step.stamp;
    return stamp
      ? `${labelOf({ ...step, server: null })} (${nameWrite(stamp.by, stamp.counter)})`
      : labelOf(step);
  };
  const endOf = (steps: readonly Step[]) =>
    steps.reduce((x, step) => x + measure(textOf(step), size) + 2 * size, 4.2 * size);
  // A phone has no room for the servers' names.
  const all = facts.trail.map((step) => (width > 500 ? step : { ...step, server: null }));
  const steps = all.filter((_, i) => endOf(all.slice(i)) < width + size);
  return (
    <>
      <Text
        x={10}
        text={`${client}:${steps.length === 0 ? " no reads or writes yet" : ""}`}
        anchor="start"
        size={size}
      />
      {steps.map((step, i) => {
        const isHarmed = step.isBadRead || (facts.harm !== null && i === steps.length - 1);
        return (
          <At key={i} x={endOf(steps.slice(0, i))}>
            {i > 0 && <Text x={6 - size} text="›" size={size} />}
            <Chip
              text={textOf(step)}
              anchor="start"
              size={size}
              hue={isHarmed ? "bad" : hueOf(step.value)}
              look={isHarmed ? "solid" : "soft"}
            />
          </At>
        );
      })}
    </>
  );
}
