/** The termination protocol's rules, listed in the order in which a backup tries them. */
import { At, Chip, EDGE, Emblem, Panel, SCENERY, Text } from "../../kit/index.ts";

export const RULES = [
  { finds: "Someone has decided", action: "Forward that decision", hue: "good" },
  { finds: "Someone is committable", action: "Pre-commit, then commit", hue: "purple" },
  { finds: "Everyone is uncertain", action: "Abort", hue: "blue" },
] as const;

interface RulebookProps {
  readonly width: number;
  readonly height: number;
  readonly size: number;
  /** The index of the rule that applies now. */
  readonly active: number;
  /** The indexes of the rules that the learner has triggered, which each get a star. */
  readonly used: readonly number[];
}

/** Draws the list with the origin at its top left corner. */
export function Rulebook({ width, height, size, active, used }: RulebookProps) {
  const row = (height - 8) / RULES.length;
  const isWide = width > 500;
  const actionWidth = (isWide ? 0.38 : 0.455) * width;
  return (
    <>
      <rect
        width={width}
        height={height}
        rx={10}
        strokeWidth={2}
        style={{ fill: SCENERY.paper, stroke: EDGE }}
      />
      {RULES.map(({ finds, action, hue }, i) => (
        <At key={finds} y={4 + (i + 0.5) * row}>
          {i === active && <Panel x={4} y={-row / 2} width={width - 8} height={row} hue={hue} />}
          {used.includes(i) && <Emblem name="glowing-star" x={1.2 * size} size={1.3 * size} />}
          <Text
            x={2.1 * size}
            anchor="start"
            text={isWide ? `Rule ${i + 1}: ${finds}` : finds}
            size={size}
          />
          <Chip
            x={width - actionWidth / 2 - 9}
            width={actionWidth}
            text={action}
            hue={i === active ? hue : "gray"}
            look={i === active ? "solid" : "open"}
            size={size}
          />
        </At>
      ))}
    </>
  );
}
