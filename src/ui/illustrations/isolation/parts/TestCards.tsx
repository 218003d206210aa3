/** The final challenge's tests. Each card has one of Ann's jobs, the job that Bob overlaps with it, and the result. */
import type { Test } from "../../../../protocols/isolation/jobs.ts";
import { At, Chip, Clickable, Panel, Text, useEnvironment } from "../../kit/index.ts";
import { HUES } from "./Schedule.tsx";

/** Each task's label, and a shorter one for phones. */
const LABELS: Readonly<Record<string, readonly [string, string]>> = {
  admit: ["admits a patient", "admits"],
  count: ["counts twice", "counts"],
  "icu-admit": ["inserts Lee", "inserts"],
  "icu-discharge": ["deletes Lee", "deletes"],
  "icu-list": ["lists ICU twice", "lists"],
  "sign-off": ["signs off", "leaves"],
};

interface TestCardsProps {
  readonly tests: readonly Test[];
  readonly width: number;
  readonly height: number;
}

export function TestCards({ tests, width, height }: TestCardsProps) {
  const { plan, isPlanning, actionOn } = useEnvironment();
  const step = width / tests.length;
  const isNarrow = width < 500;
  const size = isNarrow ? 13 : 15;
  const labelOf = (task: string) => LABELS[task]![isNarrow ? 1 : 0];
  const box = { x: 3 - step / 2, y: 6, width: step - 6, height: height - 12 };
  return tests.map(({ ann, choices, result, isAnomaly }, i) => {
    const bob = choices[plan?.[i] ?? 0];
    const subject = { type: "choice", label: ann } as const;
    // A job leaves an empty slot if it has no test and the learner can't add one.
    if (!bob && !actionOn(subject))
      return (
        <At key={ann} x={step * (i + 0.5)} opacity={0.25}>
          <Panel {...box} hue="gray" />
        </At>
      );
    return (
      <At key={ann} x={step * (i + 0.5)}>
        <Clickable subject={subject} {...box}>
          <Panel {...box} hue={bob ? HUES[1] : "gray"} />
          <Text y={0.24 * height} text={`ann ${labelOf(ann)}`} hue={HUES[0]} size={size} />
          <Text
            y={0.46 * height}
            text={`bob ${bob ? labelOf(bob) : "rests"}`}
            hue={bob ? HUES[1] : "gray"}
            size={size}
          />
          {isPlanning && (
            <Chip y={0.74 * height} text={bob ? "change" : "add test"} look="open" size={size} />
          )}
          {!isPlanning && result && (
            <Chip
              y={0.74 * height}
              text={isNarrow ? result.replace("eatable read", ".") : result}
              hue={isAnomaly ? "bad" : "gray"}
              look={isAnomaly ? "solid" : "soft"}
              size={size}
            />
          )}
        </Clickable>
      </At>
    );
  });
}
