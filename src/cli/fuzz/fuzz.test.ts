import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { assuming, disksSurvive } from "../../sim/assumptions.ts";
import type { LessonScenario } from "../../sdk/lesson-scenario.ts";
import { bareParameter } from "../../sim/testing/bare.ts";
import { reproduceAgain } from "../../search/counterexample.ts";
import type { Outcome, SearchRequest } from "../../search/request.ts";
import { search } from "../../search/search.ts";
import { planted } from "../../search/testing/planted.ts";
import { fieldNames } from "../testing/field-names.ts";
import { generateAttempts } from "./attempts.ts";
import { formatFuzz } from "./command.ts";
import { fuzz, type FuzzJson } from "./fuzz.ts";
import { stress } from "./stress.ts";

const parameters = [bareParameter("mood", "good", "bad"), bareParameter("pace", "1", "2", "3")];
const sound: LessonScenario = {
  ...planted,
  id: "sound",
  parameters,
  monitors: planted.monitors.map((monitor) => assuming(monitor, disksSurvive)),
};
/** With its safety rules removed, the protocol has bugs no matter which parameters the fuzzer picks. */
const faulty: LessonScenario = { ...sound, id: "faulty", rules: [] };

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "netsplit-fuzz-"));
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

/** Fuzzes with one worker for the given number of searches. */
async function runFuzz(
  scenarios: readonly LessonScenario[],
  searches: number,
): Promise<{ readonly outcome: FuzzJson; readonly requests: readonly SearchRequest[] }> {
  const end = new AbortController();
  const requests: SearchRequest[] = [];
  const outcome = await fuzz(
    { scenarios, seed: 5, workers: 1, folder, signal: end.signal },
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
    const tries = generateAttempts([sound, faulty], seed);
    return Array.from({ length: 12 }, () => tries.next().value);
  };

  test("the seed determines the attempts", () => {
    expect(first(1)).toEqual(first(1));
    expect(first(2)).not.toEqual(first(1));
  });

  test("lessons take turns, each time with a non-default parameter", () => {
    const tries = first(1);
    expect(tries.map(({ scenario }) => scenario.id).slice(0, 4)).toEqual([
      "sound",
      "faulty",
      "sound",
      "faulty",
    ]);
    for (const attempt of tries) expect(attempt.parameters).not.toEqual({});
    expect(
      new Set(tries.map((attempt) => JSON.stringify(attempt.parameters))).size,
    ).toBeGreaterThan(3);
  });

  test("invalid settings are skipped", () => {
    const choosy: LessonScenario = {
      ...sound,
      validateSettings: (settings) =>
        settings.parameters["mood"] === "bad" ? "not in this mood" : null,
    };
    const tries = generateAttempts([choosy], 1);
    for (let i = 0; i < 20; i++) expect(tries.next().value.parameters).not.toHaveProperty("mood");
  });
});

describe("counterexamples", () => {
  test("a planted bug is saved as a script that reproduces it, once per invariant", async () => {
    const { outcome, requests } = await runFuzz([faulty, sound], 10);
    const invariants = outcome.counterexamples.map(({ invariant }) => invariant);
    expect(invariants.toSorted()).toEqual(["in-order", "nothing-forgotten", "nothing-twice"]);
    for (const { file, invariant } of outcome.counterexamples)
      expect(reproduceAgain(faulty, readFileSync(file, "utf8"), invariant)).not.toBe(null);
    // These bugs occur with any parameters, so minimizing the counterexamples resets the parameters to their defaults.
    expect(readdirSync(folder).toSorted()).toEqual(
      invariants.toSorted().map((id) => `faulty-${id}-defaults.txt`),
    );
    expect(requests.at(-2)!.except).toHaveLength(3);
    expect(outcome.lessons).toMatchObject([
      { lesson: "faulty", counterexamples: 3 },
      { lesson: "sound", counterexamples: 0, walks: 300, seconds: 5 },
    ]);
    expect(formatFuzz(outcome)).toContain("faulty-in-order-defaults.txt violates in-order\n");
    expect(fieldNames(outcome)).toBe(
      "seed lessons{lesson configurations walks seconds counterexamples} counterexamples{lesson invariant message interventions file}",
    );
  });

  test("an invariant that omits its assumption about disks is violated", async () => {
    const trusting: LessonScenario = { ...sound, monitors: planted.monitors };
    const { counterexamples } = (await runFuzz([trusting], 4)).outcome;
    expect(counterexamples.map(({ invariant }) => invariant)).toEqual(["nothing-forgotten"]);
    expect(readFileSync(counterexamples[0]!.file, "utf8")).toMatch(/restart r\d wiped/);
  });

  test("a violation doesn't count if the parameters waive the guarantee", async () => {
    const monitors = planted.monitors.map((monitor) => ({
      ...monitor,
      guaranteed: ({ parameters: now }: { parameters: Readonly<Record<string, string>> }) =>
        now["mood"] !== "bad",
    }));
    const moody: LessonScenario = {
      ...faulty,
      monitors,
      parameters: [bareParameter("mood", "bad", "worse")],
    };
    const calm: LessonScenario = {
      ...moody,
      monitors: monitors.map((monitor) => ({ ...monitor, guaranteed: () => false })),
    };
    expect((await runFuzz([calm], 2)).outcome.counterexamples).toEqual([]);
    const { counterexamples } = (await runFuzz([moody], 4)).outcome;
    expect(counterexamples.length).toBeGreaterThan(0);
    for (const { file } of counterexamples)
      expect(readFileSync(file, "utf8")).toMatch(/^(at .* )?set mood worse$/m);
  });
});

test("a stress run finds an invariant that omits its assumption about disks, and saves the script", async () => {
  const trusting: LessonScenario = { ...sound, monitors: planted.monitors };
  const controller = new AbortController();
  const config = { scenarios: [trusting], seed: 1, workers: 1, folder, signal: controller.signal };
  const { counterexamples } = await stress(config, () => controller.abort());
  expect(counterexamples.map(({ invariant }) => invariant)).toEqual(["nothing-forgotten"]);
  expect(readFileSync(counterexamples[0]!.file, "utf8")).toMatch(/restart r\d wiped/);
});
