import { Arrow, Chip, type Point } from "../../kit/index.ts";
import type { Cause } from "./trail.ts";

interface CausesProps {
  readonly trail: readonly Cause[];
  /** How many copies of the award have arrived, which can be more than the trail holds. */
  readonly copies: number;
  /** The link's ends, at Alice and at the agent. */
  readonly from: Point;
  readonly to: Point;
  /** The extra room between the link and the arrows above it. */
  readonly gap: number;
  readonly isWide: boolean;
}

/** Draws earlier messages as arrows above a link, or sums them up below a link that is too short for labels. */
export function Causes({ trail, copies, from, to, gap, isWide }: CausesProps) {
  if (isWide)
    return trail.map(({ kind, label }, i) => {
      const y = from[1] - gap - 26 * (trail.length - i);
      const [start, end] = kind === "report" ? [to[0], from[0]] : [from[0], to[0]];
      const hue = kind === "report" ? "gray" : "blue";
      return <Arrow key={i} from={[start, y]} to={[end, y]} gap={3} hue={hue} label={label} />;
    });
  const awards = trail.filter(({ kind }) => kind === "award").length;
  const text =
    awards > 1 ? `${copies} awards` : trail.some(({ kind }) => kind === "poll") ? "asked" : null;
  return (
    text && (
      <Chip
        x={(from[0] + to[0]) / 2}
        y={from[1] + 28}
        text={text}
        hue="blue"
        points="right"
        size={13}
      />
    )
  );
}
