/** Implements `netsplit fuzz --stress`, which plays runs whose faults ignore the protocols' fault models. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { findProblem, stressScript } from "../../search/stress.ts";
import type { CounterexampleJson } from "./counterexamples.ts";
import type { FuzzConfig, FuzzJson } from "./fuzz.ts";

/** Each `--seed` gets this many run seeds of its own. */
const RUNS_PER_SEED = 100_000;

/**
 * Plays stress runs until `signal` aborts, giving every lesson the same amount of time. It saves the script with the
 * fewest interventions for each lesson and problem.
 */
export async function stress(
  { scenarios, seed, folder, signal }: FuzzConfig,
  onSaved: (counterexample: CounterexampleJson) => void,
): Promise<FuzzJson> {
  const lessons = scenarios.map((scenario) => ({
    scenario,
    configurations: new Set<string>(),
    walks: 0,
    milliseconds: 0,
  }));
  const saved = new Map<string, CounterexampleJson>();
  while (!signal.aborted) {
    const lesson = lessons.reduce((a, b) => (b.milliseconds < a.milliseconds ? b : a));
    const { id } = lesson.scenario;
    const began = performance.now();
    const script = stressScript(lesson.scenario, seed * RUNS_PER_SEED + lesson.walks++);
    const message = findProblem(lesson.scenario, script);
    lesson.milliseconds += performance.now() - began;
    lesson.configurations.add(script.match(/^set .*/gm)?.join("\n") ?? "");
    if (message !== null) {
      const invariant = /^(\S+) is violated/.exec(message)?.[1] ?? "error";
      const file = join(folder, `${id}-${invariant}-stress.txt`);
      const interventions = script.match(/^at /gm)!.length;
      if (interventions < (saved.get(file)?.interventions ?? Infinity)) {
        mkdirSync(folder, { recursive: true });
        writeFileSync(file, `# ${message}\n${script}\n`);
        saved.set(file, { lesson: id, invariant, message, interventions, file });
        onSaved(saved.get(file)!);
      }
    }
    // Yield to the event loop, so that the time limit and Ctrl-C can take effect.
    await setImmediate();
  }
  const counterexamples = [...saved.values()];
  return {
    seed,
    lessons: lessons.map(({ scenario, configurations, walks, milliseconds }) => ({
      lesson: scenario.id,
      configurations: configurations.size,
      walks,
      seconds: Math.round(milliseconds / 1_000),
      counterexamples: counterexamples.filter(({ lesson }) => lesson === scenario.id).length,
    })),
    counterexamples,
  };
}
