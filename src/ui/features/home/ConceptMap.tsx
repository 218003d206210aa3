import { useMemo, useRef, useState, type KeyboardEvent } from "react";
import type { LessonMeta } from "../../../lessons/catalog/lesson-meta.ts";
import { linkTo } from "../../store/routes.ts";
import type { Done } from "../../store/progress.ts";
import {
  BOX,
  allDependents,
  conceptMap,
  allPrerequisites,
  neighbor,
  type Arrow,
  type Direction,
  type LessonBox,
} from "./concept-map.ts";
import styles from "./ConceptMap.module.css";
import { ProgressMark } from "./ProgressMark.tsx";
import { progressMark } from "./marks.ts";

interface ConceptMapProps {
  readonly lessons: readonly LessonMeta[];
  readonly done: readonly Done[];
  /** The ID of the recommended next lesson. */
  readonly next: string | null;
}

/**
 * Draws the lessons and their prerequisites as a graph. The map is a single tab stop, and the arrow keys move between
 * lessons.
 */
export function ConceptMap({ lessons, done, next }: ConceptMapProps) {
  const map = useMemo(() => conceptMap(lessons), [lessons]);
  const frame = useRef<HTMLElement>(null);
  const [stop, setStop] = useState(next ?? lessons[0]?.id ?? "");
  const [highlighted, setHighlighted] = useState<string | null>(null);
  const path = useMemo(
    () =>
      highlighted === null
        ? null
        : new Set([
            highlighted,
            ...allPrerequisites(map, highlighted),
            ...allDependents(map, highlighted),
          ]),
    [map, highlighted],
  );
  const moveFocus = (event: KeyboardEvent, from: LessonBox): void => {
    if (!event.key.startsWith("Arrow")) return;
    const to = neighbor(map, from.lesson.id, event.key as Direction);
    event.preventDefault();
    if (!to) return;
    setStop(to.lesson.id);
    frame.current?.querySelector<HTMLElement>(`[data-lesson="${to.lesson.id}"]`)?.focus();
  };
  const dim = (id: string): boolean => path !== null && !path.has(id);
  return (
    <nav ref={frame} aria-label="Lesson map" className={styles.frame}>
      <div className={styles.map} style={{ width: map.width, height: map.height }}>
        {map.bands.map(({ title, y, height }) => (
          <div key={title} className={styles.band} style={{ top: y, height }}>
            <h3>{title}</h3>
          </div>
        ))}
        <svg width={map.width} height={map.height} aria-hidden="true">
          {map.arrows.map((arrow) => (
            <path
              key={`${arrow.from.lesson.id} ${arrow.to.lesson.id}`}
              d={curve(arrow)}
              data-lit={
                path !== null && path.has(arrow.from.lesson.id) && path.has(arrow.to.lesson.id)
                  ? "yes"
                  : undefined
              }
              data-dim={dim(arrow.from.lesson.id) || dim(arrow.to.lesson.id) ? "yes" : undefined}
            />
          ))}
        </svg>
        {map.boxes.map((box) => {
          const { lesson, x, y } = box;
          const mark = progressMark(done, lesson.id);
          return (
            <a
              key={lesson.id}
              href={linkTo(lesson.id, null)}
              data-lesson={lesson.id}
              data-next={lesson.id === next ? "yes" : undefined}
              data-dim={dim(lesson.id) ? "yes" : undefined}
              tabIndex={lesson.id === stop ? 0 : -1}
              title={lesson.summary}
              aria-label={[
                `${lesson.title}.`,
                ...describePrerequisites(lesson, lessons),
                lesson.summary,
                `${mark.label}.`,
              ].join(" ")}
              className={styles.box}
              style={{ left: x, top: y, width: BOX.width, height: BOX.height }}
              onKeyDown={(event) => moveFocus(event, box)}
              onFocus={() => {
                setStop(lesson.id);
                setHighlighted(lesson.id);
              }}
              onBlur={() => setHighlighted(null)}
              onPointerEnter={() => setHighlighted(lesson.id)}
              onPointerLeave={() => setHighlighted(null)}
            >
              <ProgressMark mark={mark} />
              <span>{lesson.title}</span>
            </a>
          );
        })}
      </div>
    </nav>
  );
}

/** Lists a lesson's prerequisites for screen readers, which can't see the arrows. */
function describePrerequisites(
  lesson: LessonMeta,
  lessons: readonly LessonMeta[],
): readonly string[] {
  const before = lesson.prerequisites.flatMap(
    (id) => lessons.find((candidate) => candidate.id === id) ?? [],
  );
  return before.length === 0
    ? []
    : [`Prerequisites: ${before.map(({ title }) => title).join(", ")}.`];
}

/** Returns the SVG path of an arrow, including its head, from the right edge of one box to the left edge of another. */
function curve({ from, to }: Arrow): string {
  const [x1, y1] = [from.x + BOX.width, from.y + BOX.height / 2];
  const [x2, y2] = [to.x - 3, to.y + BOX.height / 2];
  // Run the arrow horizontally and bend it only just before the target box, so that it crosses fewer other arrows.
  const bend = Math.min(48, (x2 - x1) / 2);
  const level = x2 - bend * 2;
  return [
    `M${x1} ${y1}`,
    ...(level > x1 ? [`L${level} ${y1}`] : []),
    `C${x2 - bend} ${y1} ${x2 - bend} ${y2} ${x2} ${y2}`,
    `M${x2 - 7} ${y2 - 4.5}L${x2} ${y2}L${x2 - 7} ${y2 + 4.5}`,
  ].join("");
}
