/** A note on the shop's wall with the repair times that the learner has planned in the final challenge. */
import { At, Chip, Emblem, useEnvironment } from "../../kit/index.ts";

/** The options of the first two questions in `final-challenge.md`, in seconds. */
const TIMES = [
  [2, 4, 6, 8],
  [10, 12, 14],
] as const;

interface RepairsProps {
  /** How many of the planned repairs occur before the round ends. */
  readonly count: number;
  readonly isWide: boolean;
}

export function Repairs({ count, isWide }: RepairsProps) {
  const { plan } = useEnvironment();
  if (!plan) return null;
  const size = isWide ? 16 : 13;
  return TIMES.slice(0, count).map((times, i) => (
    <At key={i} x={(i - (count - 1) / 2) * (isWide ? 126 : 52)}>
      <Emblem name="hammer-and-wrench" y={-size} size={1.8 * size} />
      <Chip y={size} text={`${isWide ? "Repair at " : ""}${times[plan[i]!]!} s`} size={size} />
    </At>
  ));
}
