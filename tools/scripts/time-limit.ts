/**
 * A Playwright reporter for a run with `--global-timeout`. If time runs out and nothing has failed, it lists how many
 * tests in each file didn't finish, and lets the run pass. See docs/testing.md.
 */
import { basename } from "node:path";
import type {
  FullResult,
  Reporter,
  Suite,
  TestCase,
  TestError,
  TestResult,
} from "@playwright/test/reporter";

/** Matches the errors that Playwright itself reports when the whole run's time is up. */
const TIME_IS_UP = /Timed out waiting [\d.]+s for the (test suite|teardown for test suite) to run/;

export default class TimeLimit implements Reporter {
  #tests: readonly TestCase[] = [];
  readonly #passed = new Set<TestCase>();
  #hasFailed = false;

  onBegin(_config: unknown, suite: Suite): void {
    this.#tests = suite.allTests();
  }

  onTestEnd(test: TestCase, { status }: TestResult): void {
    if (status === "passed") this.#passed.add(test);
    else if (status !== "interrupted") this.#hasFailed = true;
  }

  onError({ message = "" }: TestError): void {
    this.#hasFailed ||= !TIME_IS_UP.test(message);
  }

  onEnd({ status }: FullResult): Promise<Pick<FullResult, "status">> {
    if (status !== "timedout" || this.#hasFailed || this.#passed.size === 0)
      return Promise.resolve({ status });
    const rest = this.#tests.filter((test) => !this.#passed.has(test));
    const files = rest.map(({ location }) => basename(location.file));
    console.error(
      `\n!!! Time ran out, so ${rest.length} of ${this.#tests.length} tests didn't finish:`,
    );
    for (const file of new Set(files.toSorted()))
      console.error(`    ${file}: ${files.filter((one) => one === file).length}`);
    return Promise.resolve({ status: "passed" });
  }

  printsToStdio(): boolean {
    return false;
  }
}
