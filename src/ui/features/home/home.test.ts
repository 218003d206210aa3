import { afterEach, describe, expect, it, test, vi } from "vitest";
import type { LessonMeta } from "../../../lessons/catalog/lesson-meta.ts";
import { byChapter, chaptersOf } from "../../../lessons/catalog/chapters.ts";
import { lessons } from "../../../lessons/catalog/lessons.ts";
import { minutesOf } from "../../../lessons/catalog/minutes.ts";
import type { Stop } from "../../../lessons/paths/path.ts";
import { stopsOf } from "../../../lessons/paths/paths.ts";
import { paths } from "../../../lessons/paths/text.ts";
import { CHALLENGES } from "../../../sandbox/content/challenges.ts";
import { EXAMPLES } from "../../../sandbox/content/examples.ts";
import type { Done } from "../../store/progress.ts";
import { experimentEntry } from "../sandbox/examples/example-progress.ts";
import { findLessons } from "./find-lessons.ts";
import { followedPath, followPath } from "./followed-path.ts";
import { progressMark } from "./marks.ts";
import { lessonAfter, nextLesson } from "./next-lesson.ts";
import { describeStops, stopAfter } from "./stops.ts";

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

describe("the stop after this one", () => {
  afterEach(() => void vi.unstubAllGlobals());
  const after = (id: string, type: Stop["type"] = "lesson", done: readonly Done[] = []) =>
    stopAfter(followedPath(), { type, id }, done)?.href;
  const follow = (path: string | null) => {
    const stored = new Map<string, string>();
    vi.stubGlobal("localStorage", {
      getItem: (key: string) => stored.get(key),
      setItem: (key: string, value: string) => stored.set(key, value),
    });
    followPath(path);
  };

  it("follows the stored learning path to its end", () => {
    follow("lecture");
    expect(after("cap")).toBe("#/raft-election");
    expect(after("raft-replication")).toBeUndefined();
    expect(after("client-server")).toBeUndefined();
    follow(null);
    expect(after("cap")).toBeUndefined();
  });

  it("leads from a lesson to its example, to a challenge, and to the next lesson", () => {
    follow("interview");
    expect(after("exactly-once")).toBe("#/sandbox?example=idempotency");
    expect(after("idempotency", "example")).toBe("#/sandbox?challenge=payments");
    expect(after("payments", "challenge")).toBe("#/message-queue");
    // A lesson and an example can have the same ID.
    expect(after("sharding")).toBe("#/scatter-gather");
    expect(after("sharding", "example")).toBe("#/sandbox?example=fan-out");
  });

  it("skips an example only once all of its experiments have been tried", () => {
    follow("interview");
    const example = EXAMPLES.find(({ id }) => id === "idempotency")!;
    const tried = example.experiments.map((_, i) => experimentEntry(example, i));
    expect(after("exactly-once", "lesson", tried.slice(1))).toContain("idempotency");
    expect(after("exactly-once", "lesson", tried)).toContain("payments");
  });
});

describe("the teaching order", () => {
  const order = byChapter(lessons);

  it("starts with the recommended first lesson, which is for beginners", () => {
    expect(order[0]).toMatchObject({ id: "system-models", difficulty: "beginner" });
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
  it("name only lessons, examples, and challenges that exist", () => {
    const stops = paths.flatMap(({ steps }) => steps.flatMap(stopsOf));
    expect(describeStops(stops, [])).toMatchObject(stops);
  });

  it("include every example and challenge once in the interview path", () => {
    const { steps } = paths.find(({ id }) => id === "interview")!;
    const ids = (all: readonly { readonly id: string }[]) => all.map(({ id }) => id).toSorted();
    const named = (type: Stop["type"]) => steps.flatMap(stopsOf).filter((one) => one.type === type);
    expect(ids(named("example"))).toEqual(ids(EXAMPLES));
    expect(ids(named("challenge"))).toEqual(ids(CHALLENGES));
  });

  it("allow enough time for the lessons in each step of the interview path", () => {
    for (const step of paths.find(({ id }) => id === "interview")!.steps) {
      const needed = step.lessons.reduce((sum, id) => sum + minutesOf(id)!, 0);
      expect.soft(Number.parseInt(step.when, 10), step.title).toBeGreaterThanOrEqual(needed);
    }
  });

  it("cover every lesson", () => {
    const named = paths.flatMap(({ steps }) => steps.flatMap((step) => step.lessons));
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
