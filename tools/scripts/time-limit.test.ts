import type { FullResult, Suite, TestCase, TestResult } from "@playwright/test/reporter";
import { afterEach, expect, test, vi } from "vitest";
import TimeLimit from "./time-limit.ts";

const TIME_IS_UP = "Timed out waiting 60s for the test suite to run";

afterEach(() => void vi.restoreAllMocks());

/** Reports a run whose tests end with these results, followed by one test that never starts. */
async function report(
  results: readonly TestResult["status"][],
  error = TIME_IS_UP,
  status: FullResult["status"] = "timedout",
) {
  const log = vi.spyOn(console, "error").mockImplementation(() => undefined);
  const tests = [...results, null].map(() => ({ location: { file: "e2e/a.spec.ts" } }) as TestCase);
  const reporter = new TimeLimit();
  reporter.onBegin(null, { allTests: () => tests } as Suite);
  for (const [i, one] of results.entries())
    reporter.onTestEnd(tests[i]!, { status: one } as TestResult);
  reporter.onError({ message: error });
  return { ...(await reporter.onEnd({ status } as FullResult)), log: log.mock.calls.join("\n") };
}

test("a run that only ran out of time passes, and lists what didn't finish", async () => {
  const { status, log } = await report(["passed", "interrupted"]);
  expect(status).toBe("passed");
  expect(log).toMatch(/2 of 3 tests didn't finish:\s+a\.spec\.ts: 2/);
});

test.each(["failed", "timedOut", "skipped"] as const)(
  "running out of time doesn't hide a test whose status is %s",
  async (result) => expect((await report(["passed", result])).status).toBe("timedout"),
);

test("a run doesn't pass if no test passed, something else went wrong, or it was canceled", async () => {
  expect((await report(["interrupted"])).status).toBe("timedout");
  expect((await report(["passed"], "The worker exited")).status).toBe("timedout");
  expect((await report(["passed"], TIME_IS_UP, "interrupted")).status).toBe("interrupted");
});
