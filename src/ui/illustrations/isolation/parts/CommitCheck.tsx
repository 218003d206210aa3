/** The rows that the database checks when the second doctor asks to commit a sign-off. */
import type { Ward } from "../../../../protocols/isolation/ward.ts";
import { At, Panel, Text } from "../../kit/index.ts";

const HUES = { "not checked": "gray", "changed!": "warning", "no conflict": "good" } as const;

interface Checks {
  readonly by: string;
  readonly rows: readonly (readonly [id: string, finding: keyof typeof HUES])[];
}

/** Returns what the database found in each row, once it has ruled on the second sign-off. */
export function checksOf({
  table,
  level,
  steps,
}: Pick<Ward, "table" | "level" | "steps">): Checks | null {
  if (table !== "on call" || !["Snapshot", "Repeatable read"].includes(level)) return null;
  const [first, second] = steps.filter(({ text }) => text === "commit" || text === "abort");
  if (first?.kind !== "commit" || !second) return null;
  return {
    by: second.by,
    rows: [
      [first.by, level === "Snapshot" ? "not checked" : "changed!"],
      [second.by, "no conflict"],
    ],
  };
}

/** Draws the checklist, centered on its origin. */
export function CommitCheck({
  checks: { by, rows },
  isSmall,
}: {
  readonly checks: Checks;
  readonly isSmall: boolean;
}) {
  const [w, line, size] = isSmall ? [62, 18, 13] : [125, 22, 16];
  return (
    <>
      <Panel x={-w} y={-1.6 * line} width={2 * w} height={3.2 * line} hue="blue" />
      <Text
        y={-line}
        text={isSmall ? "Commit check" : `Checking ${by}’s sign-off`}
        size={size}
        weight={800}
      />
      {rows.map(([id, finding], i) => (
        <At key={i} y={i * line}>
          <Text
            x={8 - w}
            anchor="start"
            text={isSmall ? id : `${id}’s row`}
            size={size}
            weight={500}
          />
          <Text
            x={w - 8}
            anchor="end"
            text={finding}
            hue={HUES[finding]}
            size={size}
            weight={800}
          />
        </At>
      ))}
    </>
  );
}
