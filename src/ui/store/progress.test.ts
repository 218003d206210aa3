import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { formatProgress, ProgressFileError, readProgress } from "./progress-file.ts";
import {
  ACHIEVEMENTS,
  merged,
  MAX_DONE,
  Progress,
  type Done,
  type ProgressStorage,
} from "./progress.ts";

function shelf(): ProgressStorage & { readonly items: Map<string, string> } {
  const items = new Map<string, string>();
  return {
    items,
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, value) => void items.set(key, value),
    removeItem: (key) => void items.delete(key),
  };
}

const id = fc.stringMatching(/^[a-z0-9][a-z0-9-]{0,12}$/);
const entry: fc.Arbitrary<Done> = fc
  .record(
    {
      lesson: id,
      what: fc.constantFrom(...ACHIEVEMENTS),
      id,
      stars: fc.integer({ min: 0, max: 3 }),
    },
    { requiredKeys: ["lesson", "what", "id"] },
  )
  .map((item) => ({ ...item }));
const entries = fc.array(entry, { maxLength: 30 });

describe("progress", () => {
  it("survives being kept and being written to a file and read back", () => {
    fc.assert(
      fc.property(entries, (list) => {
        const kept = shelf();
        const one = new Progress(kept);
        for (const done of list) one.done(done);
        expect(new Progress(kept).list.getState()).toEqual(one.list.getState());
        const two = new Progress(null);
        two.add(readProgress(formatProgress(one.list.getState())));
        expect(two.list.getState()).toEqual(one.list.getState());
      }),
    );
  });

  it("merges without losing an entry or a star, and merging again changes nothing", () => {
    fc.assert(
      fc.property(entries, entries, (a, b) => {
        const both = merged(a, b);
        for (const done of [...a, ...b]) {
          const found = both.find(
            (one) => one.lesson === done.lesson && one.what === done.what && one.id === done.id,
          );
          expect(found?.stars ?? -1).toBeGreaterThanOrEqual(done.stars ?? -1);
        }
        expect(merged(both, a, b)).toEqual(both);
      }),
    );
  });

  it("tells only of what is new", () => {
    const progress = new Progress(shelf());
    const told: number[] = [];
    progress.subscribe((list) => told.push(list.length));
    const done: Done = { lesson: "cap", what: "challenge", id: "stale-read", stars: 2 };
    progress.done(done);
    progress.done(done);
    progress.done({ ...done, stars: 1 });
    progress.done({ ...done, stars: 3 });
    expect(told).toEqual([1, 1]);
    expect(progress.of("cap", "challenge")).toEqual([{ ...done, stars: 3 }]);
    expect(progress.has("cap", "challenge", "stale-read")).toBe(true);
    expect(progress.has("cap", "tour", "stale-read")).toBe(false);
  });

  it("keeps what another tab has noted meanwhile", () => {
    const kept = shelf();
    const [here, there] = [new Progress(kept), new Progress(kept)];
    here.done({ lesson: "cap", what: "opened", id: "cap" });
    there.done({ lesson: "raft-reads", what: "opened", id: "raft-reads" });
    expect(there.list.getState()).toHaveLength(2);
    here.refresh();
    expect(here.list.getState()).toHaveLength(2);
  });

  it("is bounded, and forgets everything when asked to", () => {
    const kept = shelf();
    const progress = new Progress(kept);
    progress.add(
      Array.from({ length: MAX_DONE + 5 }, (_, i) => ({
        lesson: "cap",
        what: "challenge",
        id: `c${i}`,
      })),
    );
    expect(progress.list.getState()).toHaveLength(MAX_DONE);
    progress.reset();
    expect(progress.list.getState()).toEqual([]);
    expect(kept.items.size).toBe(0);
  });

  it("passes over what is damaged on the shelf, and works where nothing can be kept", () => {
    for (const text of ["{", "[]", "null", '{"version":2,"done":[]}', '{"version":1,"done":7}']) {
      const kept = shelf();
      kept.items.set("netsplit.progress", text);
      expect(new Progress(kept).list.getState()).toEqual([]);
    }
    const kept = shelf();
    kept.items.set(
      "netsplit.progress",
      '{"version":1,"done":[{"lesson":"cap","what":"opened","id":"cap"},{"lesson":"<b>"},null]}',
    );
    expect(new Progress(kept).list.getState()).toHaveLength(1);
    const forbidden: ProgressStorage = {
      getItem: () => {
        throw new Error("forbidden");
      },
      setItem: () => {
        throw new Error("full");
      },
      removeItem: () => {
        throw new Error("forbidden");
      },
    };
    const progress = new Progress(forbidden);
    progress.done({ lesson: "cap", what: "opened", id: "cap" });
    expect(progress.has("cap", "opened")).toBe(true);
    progress.reset();
    expect(progress.has("cap", "opened")).toBe(false);
  });
});

describe("a progress file from elsewhere", () => {
  it("keeps its format when it is imported and exported again", () => {
    const text = `{"netsplit":"progress","version":1,"done":[
    {"lesson":"cap","what":"opened","id":"cap"},
    {"lesson":"cap","what":"tour","id":"a"},
    {"lesson":"cap","what":"prediction","id":"a"},
    {"lesson":"cap","what":"challenge","id":"stale-read","stars":2},
    {"lesson":"cap","what":"scene","id":"1"},
    {"lesson":"cap","what":"turn","id":"1"},
    {"lesson":"cap","what":"lesson","id":"cap"}
]}
`;
    const progress = new Progress(shelf());
    progress.add(readProgress(text));
    expect(formatProgress(progress.list.getState())).toBe(text);
  });

  it.each([
    ["", /isn’t valid JSON/],
    ["[1]", /doesn’t contain a JSON object/],
    ['{"a":1}', /missing “netsplit”/],
    ['{"netsplit":"progress","version":9,"done":[]}', /version 9, but Netsplit reads version 1/],
    ['{"netsplit":"progress","version":1}', /no “done” list/],
    ['{"netsplit":"progress","version":1,"done":[{"lesson":"cap"}]}', /^Entry 1 .*“what”\.$/],
    [
      '{"netsplit":"progress","version":1,"done":[{"lesson":"cap","what":"opened","id":"cap"},{"lesson":"cap","what":"won","id":"x"}]}',
      /^Entry 2 .*“what”\.$/,
    ],
    [
      '{"netsplit":"progress","version":1,"done":[{"lesson":"cap","what":"challenge","id":"x","stars":9}]}',
      /^Entry 1 .*must have 0 to 3 stars\.$/,
    ],
    [
      '{"netsplit":"progress","version":1,"done":[{"lesson":"../x","what":"tour","id":"x"}]}',
      /^Entry 1 .*“lesson”\.$/,
    ],
    [
      `{"netsplit":"progress","version":1,"done":[${Array(MAX_DONE + 1)
        .fill("1")
        .join()}]}`,
      /the limit is 4000/,
    ],
    [" ".repeat(1_000_001), /too large/],
  ])("is refused in one sentence: %.60s", (text, why) => {
    expect(() => readProgress(text)).toThrow(ProgressFileError);
    expect(() => readProgress(text)).toThrow(why);
  });

  it("never throws anything else, and never takes in what is no entry", () => {
    fc.assert(
      fc.property(fc.oneof(fc.string(), fc.json()), (text) => {
        expect(() => readProgress(text)).toThrow(ProgressFileError);
      }),
    );
  });
});

describe("progress is never destroyed", () => {
  const scene = (number: string): Done => ({ lesson: "cap", what: "scene", id: number });

  it("by an older version: it keeps its own beside a newer one's", () => {
    const kept = shelf();
    kept.setItem("netsplit.progress", '{"version":2,"lessons":{}}');
    new Progress(kept).done(scene("1"));
    expect(kept.getItem("netsplit.progress")).toBe('{"version":2,"lessons":{}}');
    expect(new Progress(kept).list.getState()).toEqual([scene("1")]);
  });

  it("by not being understood", () => {
    const kept = shelf();
    const done = [
      { lesson: "cap", what: "exam", id: "1" },
      { ...scene("1"), seconds: 40 },
    ];
    kept.setItem("netsplit.progress", JSON.stringify({ version: 1, done }));
    new Progress(kept).done(scene("2"));
    expect(JSON.parse(kept.getItem("netsplit.progress")!).done).toEqual([...done, scene("2")]);
  });

  it("but what one tab forgets, another does not bring back", () => {
    const kept = shelf();
    const other = new Progress(kept);
    other.done(scene("1"));
    new Progress(kept).reset();
    other.done(scene("2"));
    expect(new Progress(kept).list.getState()).toEqual([scene("2")]);
  });
});
