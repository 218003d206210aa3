import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { assuming, disksSurvive } from "../../kernel/assumptions.ts";
import type { LessonScenario } from "../../sdk/lesson-scenario.ts";
import { bareKnob } from "../../kernel/testing/bare.ts";
import { convictAgain } from "../../search/found.ts";
import type { Outcome, SearchRequest } from "../../search/request.ts";
import { search } from "../../search/search.ts";
import { planted } from "../../search/testing/planted.ts";
import { printHunt } from "./command.ts";
import { hunt, type HuntOutcome } from "./hunt.ts";
import { triesOf } from "./tries.ts";

const knobs = [bareKnob("mood", "good", "bad"), bareKnob("pace", "1", "2", "3")];
const sound: LessonScenario = {
  ...planted,
  id: "sound",
  knobs,
  monitors: planted.monitors.map((monitor) => assuming(monitor, disksSurvive)),
};
/** Without its rules the protocol is wrong, however its knobs are turned. */
const faulty: LessonScenario = { ...sound, id: "faulty", rules: [] };

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "netsplit-hunt-"));
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

function outcomeOf(scenario: LessonScenario, request: SearchRequest): Outcome {
  const steps = search(scenario, request);
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}

/** A hunt with one worker that ends after so many searches. */
async function hunted(
  scenarios: readonly LessonScenario[],
  searches: number,
): Promise<{ readonly outcome: HuntOutcome; readonly requests: readonly SearchRequest[] }> {
  const end = new AbortController();
  const requests: SearchRequest[] = [];
  const outcome = await hunt(
    { scenarios, seed: 5, workers: 1, folder, end: end.signal },
    (lesson, request) => {
      requests.push(request);
      if (requests.length === searches) end.abort();
      const scenario = scenarios.find(({ id }) => id === lesson)!;
      return Promise.resolve({ ...outcomeOf(scenario, request), seconds: 1, interrupted: false });
    },
    () => {},
  );
  return { outcome, requests };
}

describe("settings", () => {
  const first = (seed: number) => {
    const tries = triesOf([sound, faulty], seed);
    return Array.from({ length: 12 }, () => tries.next().value);
  };

  test("the same seed tries the same, another seed others", () => {
    expect(first(1)).toEqual(first(1));
    expect(first(2)).not.toEqual(first(1));
  });

  test("lessons take turns, each time with a knob off its default", () => {
    const tries = first(1);
    expect(tries.map(({ scenario }) => scenario.id).slice(0, 4)).toEqual([
      "sound",
      "faulty",
      "sound",
      "faulty",
    ]);
    for (const each of tries) expect(each.knobs).not.toEqual({});
    expect(new Set(tries.map((each) => JSON.stringify(each.knobs))).size).toBeGreaterThan(3);
  });

  test("those that cannot work are not tried", () => {
    const choosy: LessonScenario = {
      ...sound,
      validateSettings: (settings) =>
        settings.knobs["mood"] === "bad" ? "not in this mood" : null,
    };
    const tries = triesOf([choosy], 1);
    for (let i = 0; i < 20; i++) expect(tries.next().value.knobs).not.toHaveProperty("mood");
  });
});

describe("finds", () => {
  test("a planted fault is filed as a script that convicts, each promise once", async () => {
    const { outcome, requests } = await hunted([faulty, sound], 10);
    const promises = outcome.finds.map(({ promise }) => promise);
    expect(promises.toSorted()).toEqual(["in-order", "nothing-forgotten", "nothing-twice"]);
    for (const { file, promise } of outcome.finds)
      expect(convictAgain(faulty, readFileSync(file, "utf8"), promise)).not.toBe(null);
    // No knob matters to them, so all stand at their defaults again.
    expect(readdirSync(folder).toSorted()).toEqual(
      promises.toSorted().map((promise) => `faulty-${promise}-defaults.txt`),
    );
    expect(requests.at(-2)!.except).toHaveLength(3);
    expect(outcome.lessons).toMatchObject([
      { lesson: "faulty", finds: 3 },
      { lesson: "sound", finds: 0, walks: 300, seconds: 5 },
    ]);
    expect(printHunt(outcome)).toContain("faulty-in-order-defaults.txt breaks in-order\n");
  });

  test("a promise that does not say that it needs the disks is found out", async () => {
    const trusting: LessonScenario = { ...sound, monitors: planted.monitors };
    const { finds } = (await hunted([trusting], 4)).outcome;
    expect(finds.map(({ promise }) => promise)).toEqual(["nothing-forgotten"]);
    expect(readFileSync(finds[0]!.file, "utf8")).toMatch(/restart r\d wiped/);
  });

  test("what a knob takes out of the promise is none", async () => {
    const monitors = planted.monitors.map((monitor) => ({
      ...monitor,
      promised: ({ knobs: now }: { knobs: Readonly<Record<string, string>> }) =>
        now["mood"] !== "bad",
    }));
    const moody: LessonScenario = {
      ...faulty,
      monitors,
      knobs: [bareKnob("mood", "bad", "worse")],
    };
    const calm: LessonScenario = {
      ...moody,
      monitors: monitors.map((monitor) => ({ ...monitor, promised: () => false })),
    };
    expect((await hunted([calm], 2)).outcome.finds).toEqual([]);
    const { finds } = (await hunted([moody], 4)).outcome;
    expect(finds.length).toBeGreaterThan(0);
    for (const { file } of finds)
      expect(readFileSync(file, "utf8")).toMatch(/^(at .* )?set mood worse$/m);
  });
});
