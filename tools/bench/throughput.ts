import { Engine } from "../../src/sim/engine.ts";
import type { Script } from "../../src/sim/intervention.ts";
import { Run } from "../../src/sim/run.ts";
import type { LessonScenario } from "../../src/sdk/lesson-scenario.ts";
import { startingSettings } from "../../src/sim/settings.ts";
import type { Micros } from "../../src/sim/time.ts";
import { scenarioAt } from "../../src/sim/variant.ts";
import { bestRate, report } from "./report.ts";

/**
 * Simulates `span` µs and reports how many messages are delivered per real second. It measures the engine alone, and
 * then a full run with the trace, checkpoints, and invariant checks that the page uses.
 */
export function reportThroughput(
  name: string,
  lesson: LessonScenario,
  script: Script,
  span: Micros,
): void {
  const scenario = scenarioAt(lesson, script.parameters);
  const settings = startingSettings(lesson, script);
  const alone = bestRate(() => {
    const engine = new Engine(scenario, script.seed, settings, { monitored: false });
    engine.start();
    while (engine.next(span)) continue;
    return engine.world.counters.delivered;
  });
  report(`${name}, engine alone`, alone, "messages/s");
  const checked = bestRate(() => {
    const run = new Run(lesson, script);
    run.advance(span);
    return run.world.counters.delivered;
  });
  report(`${name}, with trace, checkpoints, judges`, checked, "messages/s");
}
