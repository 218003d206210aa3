/** A Vitest reporter that fails the run if any test is skipped, because a skipped test looks like a pass. */
import type { Reporter, Vitest } from "vitest/node";

export function noSkips(): Reporter {
  let vitest: Vitest;
  return {
    onInit(instance) {
      vitest = instance;
    },
    onTestRunEnd(modules, _errors, reason) {
      // Don't check a run that failed or was filtered with `-t`, because Vitest also reports the tests that didn't run
      // as skipped.
      if (reason !== "passed" || vitest.getGlobalTestNamePattern()) return;
      for (const module of modules)
        for (const test of module.children.allTests("skipped")) {
          vitest.logger.error(
            `${module.relativeModuleId}: "${test.fullName}" was skipped. Register only the tests that apply.`,
          );
          process.exitCode = 1;
        }
    },
  };
}
