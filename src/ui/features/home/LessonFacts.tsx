import type { LessonMeta } from "../../../lessons/catalog/lesson-meta.ts";
import { minutesOf } from "../../../lessons/catalog/minutes.ts";
import styles from "./Cards.module.css";

const DIFFICULTIES = {
  beginner: { label: "Beginner", bars: 1 },
  intermediate: { label: "Intermediate", bars: 2 },
  advanced: { label: "Advanced", bars: 3 },
} as const;

/** Shows how long a lesson takes and how hard it is. */
export function LessonFacts({ lesson }: { readonly lesson: LessonMeta }) {
  const minutes = minutesOf(lesson.id);
  const { label, bars } = DIFFICULTIES[lesson.difficulty];
  return (
    <span className={styles.facts}>
      {minutes !== null && (
        <span title="Reading and watching, without the exercises">{`${minutes} min `}</span>
      )}
      <span>
        <svg viewBox="0 0 14 12" width="14" height="12" aria-hidden="true">
          {[0, 1, 2].map((i) => (
            <rect
              key={i}
              x={i * 5}
              y={8 - i * 4}
              width="4"
              height={4 + i * 4}
              rx="1"
              fill={i < bars ? "var(--act)" : "var(--line)"}
            />
          ))}
        </svg>
        {label}
      </span>
    </span>
  );
}
