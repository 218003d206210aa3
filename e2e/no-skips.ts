/** A Playwright reporter that fails the run if any test is skipped, because a skipped test looks like a pass. */
import type { FullResult, Reporter, TestCase, TestResult } from "@playwright/test/reporter";

export default class NoSkips implements Reporter {
  readonly #skipped: TestCase[] = [];

  onTestEnd(test: TestCase, result: TestResult): void {
    if (result.status === "skipped") this.#skipped.push(test);
  }

  onEnd({ status }: FullResult): Promise<Pick<FullResult, "status">> {
    if (status !== "passed" || this.#skipped.length === 0) return Promise.resolve({ status });
    for (const { location, title } of this.#skipped)
      console.error(
        `${location.file}: "${title}" was skipped. Register only the tests that apply.`,
      );
    return Promise.resolve({ status: "failed" });
  }

  printsToStdio(): boolean {
    return false;
  }
}
