import { describe, expect, it, test } from "vitest";
import type { LessonMeta } from "../../../lessons/catalog/lesson-meta.ts";
import { byChapter } from "../../../lessons/catalog/chapters.ts";
import { lessons } from "../../../lessons/catalog/lessons.ts";
import { loadPaths, resolvePath } from "../../../lessons/paths/paths.ts";
import { paths } from "../../../lessons/paths/text.ts";
import type { Done } from "../../store/progress.ts";
import { findLessons } from "./find-lessons.ts";
import { progressMark } from "./marks.ts";
import { lessonAfter, nextLesson } from "./next-lesson.ts";

const makeLesson = (id: string, ...prerequisites: string[]): LessonMeta => ({
  ...{ id, title: `About ${id}`, chapter: "One", summary: "Learn it.", realWorld: ["etcd"] },
  prerequisites,
});
const catalog = [makeLesson("a"), makeLesson("b", "a"), makeLesson("c", "b")];
const opened = (id: string): Done => ({ lesson: id, what: "opened", id });
const met = (lesson: string): Done => ({ lesson, what: "challenge", id: "x", stars: 2 });

describe("the recommended next lesson", () => {
  it("is the first lesson, then one in progress, then one whose prerequisites were opened", () => {
    expect(nextLesson(catalog, [])?.id).toBe("a");
    expect(nextLesson(catalog, [opened("a")])?.id).toBe("a");
    expect(nextLesson(catalog, [opened("a"), met("a")])?.id).toBe("b");
    expect(nextLesson(catalog, [opened("c"), met("c")])?.id).toBe("a");
    expect(nextLesson([], [])).toBeNull();
  });

  it("follows the map after a lesson that nothing builds on", () => {
    const flat = [makeLesson("a"), makeLesson("b"), makeLesson("c")];
    expect(flat.map(({ id }) => lessonAfter(flat, [], id)?.id)).toEqual(["b", "c", "a"]);
  });

  it("always exists if there are lessons, even when all are done", () => {
    expect(
      nextLesson(
        catalog,
        catalog.flatMap(({ id }) => [opened(id), met(id)]),
      ),
    ).not.toBeNull();
    for (const { id } of catalog) expect(lessonAfter(catalog, [], id)).not.toBeNull();
    expect(lessonAfter(catalog, [], "a")?.id).toBe("b");
    expect(lessonAfter(catalog, [opened("b")], "a")?.id).toBe("c");
    for (const { id } of lessons) expect(lessonAfter(lessons, [], id)).not.toBeNull();
  });
});

test("chapters are sorted in teaching order with unknown ones last, and lessons keep their order", () => {
  const of = (id: string, chapter: string): LessonMeta => ({ ...makeLesson(id), chapter });
  const mixed = [
    of("x", "Elsewhere"),
    of("c", "Consensus and commit"),
    of("b", "Time and order"),
    of("a", "Consensus and commit"),
    of("y", "Nowhere"),
  ];
  expect(byChapter(mixed).map(({ id }) => id)).toEqual(["c", "a", "b", "x", "y"]);
  // A lesson whose chapter is unknown, such as a misspelled one, is sorted last.
  const known = byChapter([...lessons, of("z", "Elsewhere")]);
  expect(known.at(-1)?.id).toBe("z");
});

test("progress marks have text labels", () => {
  expect(progressMark([], "a")).toEqual({ type: "new", label: "Not started" });
  expect(progressMark([opened("a")], "a")).toEqual({ type: "begun", label: "opened" });
  expect(progressMark([opened("a"), met("a")], "a")).toEqual({
    type: "done",
    label: "1 challenge, 2 stars",
  });
  expect(progressMark([met("b")], "a").type).toBe("new");
  const scene: Done = { lesson: "a", what: "scene", id: "1" };
  expect(progressMark([scene], "a")).toEqual({ type: "begun", label: "1 scene" });
  const all: Done = { lesson: "a", what: "lesson", id: "a" };
  const exercise: Done = { lesson: "a", what: "turn", id: "1" };
  expect(progressMark([scene, exercise, all], "a")).toEqual({
    type: "done",
    label: "finished, 1 exercise completed",
  });
});

test("search matches lesson metadata and glossary terms", () => {
  const terms = (id: string) => (id === "b" ? ["quorum", "lease"] : []);
  expect(findLessons(catalog, "", terms)).toHaveLength(3);
  expect(findLessons(catalog, "ETCD about", terms)).toHaveLength(3);
  expect(findLessons(catalog, "about b", terms).map((match) => match.lesson.id)).toContain("b");
  expect(findLessons(catalog, "lease", terms)).toEqual([
    { lesson: catalog[1], matchedTerms: ["lease"] },
  ]);
  expect(findLessons(catalog, "lease etcd", terms)).toHaveLength(1);
  expect(findLessons(catalog, "nonsense", terms)).toEqual([]);
});

describe("learning paths", () => {
  it("include only existing lessons, and count the missing parts", async () => {
    for (const path of await loadPaths(lessons)) {
      expect(path.steps.length, path.id).toBeGreaterThan(0);
      for (const step of path.steps) {
        expect(step.lessons.length).toBeGreaterThan(0);
        for (const lesson of step.lessons) expect(lessons).toContain(lesson);
      }
      const whole = paths.find(({ id }) => id === path.id)!;
      expect(path.steps.length + path.missing).toBe(whole.steps.length);
    }
  });

  it("cover every lesson", () => {
    const named = paths.flatMap((path) =>
      resolvePath(path, lessons).steps.flatMap((step) => step.lessons.map(({ id }) => id)),
    );
    for (const { id } of lessons) expect(named).toContain(id);
  });

  it("include a twelve-week course, and list each lesson after its prerequisites", () => {
    expect(paths.find(({ id }) => id === "course")!.steps).toHaveLength(12);
    for (const path of paths) {
      const order = path.steps.flatMap((step) => step.lessons);
      expect(new Set(order).size, path.id).toBe(order.length);
      for (const { id, prerequisites } of lessons)
        for (const before of prerequisites)
          if (order.includes(id) && order.includes(before))
            expect(order.indexOf(before)).toBeLessThan(order.indexOf(id));
    }
  });
});
