import { afterEach, describe, expect, it, test, vi } from "vitest";
import type { LessonMeta } from "../../../lessons/catalog/lesson-meta.ts";
import { byChapter, chaptersOf } from "../../../lessons/catalog/chapters.ts";
import { lessons } from "../../../lessons/catalog/lessons.ts";
import { minutesOf } from "../../../lessons/catalog/minutes.ts";
import { loadPaths, resolvePath } from "../../../lessons/paths/paths.ts";
import { paths } from "../../../lessons/paths/text.ts";
import type { Done } from "../../store/progress.ts";
import { findLessons } from "./find-lessons.ts";
import { followPath } from "./followed-path.ts";
import { progressMark } from "./marks.ts";
import { lessonAfter, nextLesson } from "./next-lesson.ts";

const makeLesson = (id: string, ...prerequisites: string[]): LessonMeta => ({
  ...{ id, title: `About ${id}`, chapter: "One", summary: "Learn it.", realWorld: ["etcd"] },
  difficulty: "beginner",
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
    expect(lessonAfter(catalog, [opened("b")], "a")?.id).toBe("b");
    expect(lessonAfter(catalog, [opened("b"), met("b")], "a")?.id).toBe("c");
    for (const { id } of lessons) expect(lessonAfter(lessons, [], id)).not.toBeNull();
  });
});

describe("the lesson after this one", () => {
  afterEach(() => void vi.unstubAllGlobals());
  const after = (id: string) => lessonAfter(lessons, [], id)?.id;

  it("follows the stored learning path to its end, and otherwise the chapter order", () => {
    const stored = new Map<string, string>();
    vi.stubGlobal("localStorage", {
      getItem: (key: string) => stored.get(key),
      setItem: (key: string, value: string) => stored.set(key, value),
    });
    expect(after("cap")).toBe("primary-backup");
    followPath("lecture");
    expect(after("cap")).toBe("raft-election");
    expect(after("raft-replication")).toBeUndefined();
    expect(after("client-server")).toBe("two-generals");
    followPath("interview");
    expect(after("cap")).toBe("quorum");
    followPath(null);
    expect(after("cap")).toBe("primary-backup");
  });
});

describe("the teaching order", () => {
  const order = byChapter(lessons);

  it("starts with the recommended first lesson, which is for beginners", () => {
    expect(order[0]).toMatchObject({ id: "client-server", difficulty: "beginner" });
    expect(nextLesson(order, [])).toBe(order[0]);
  });

  it("has no lesson that comes before one of its prerequisites, or is easier than one", () => {
    const rank = ({ difficulty }: LessonMeta) =>
      ["beginner", "intermediate", "advanced"].indexOf(difficulty);
    for (const [i, lesson] of order.entries())
      for (const id of lesson.prerequisites) {
        const earlier = order.slice(0, i).find((candidate) => candidate.id === id);
        expect(earlier, `${id} before ${lesson.id}`).toBeDefined();
        expect(rank(lesson), `${lesson.id} after ${id}`).toBeGreaterThanOrEqual(rank(earlier!));
      }
  });

  it("describes every chapter and gives every lesson's length", () => {
    for (const { title, description } of chaptersOf(lessons))
      expect(description, title).not.toBe("");
    for (const { id } of lessons) expect(minutesOf(id), id).toBeGreaterThan(0);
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
  expect(byChapter(mixed).map(({ id }) => id)).toEqual(["b", "c", "a", "x", "y"]);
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

  it("allow enough time for the lessons in each step of the interview path", () => {
    for (const step of paths.find(({ id }) => id === "interview")!.steps) {
      const needed = step.lessons.reduce((sum, id) => sum + minutesOf(id)!, 0);
      expect(Number.parseInt(step.when, 10), step.title).toBeGreaterThanOrEqual(needed);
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
