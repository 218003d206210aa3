import { expect, test } from "vitest";
import { payments } from "../../sandbox/content/challenges/payments.ts";
import { startOf } from "../../sandbox/content/challenges/rules.ts";
import { applyEdit } from "../../sandbox/design/edit.ts";
import type { GradingReply } from "../../worker/messages/grading.ts";
import { createGrading, fingerprintOf, isSolved } from "./grading.ts";
import type { WorkerLike } from "./port.ts";
import { Progress } from "./progress.ts";

const START = startOf(payments);

class FakeWorker implements WorkerLike {
  onmessage: WorkerLike["onmessage"] = null;
  onerror: WorkerLike["onerror"] = null;
  onmessageerror = null;
  isTerminated = false;

  postMessage(): void {}

  terminate(): void {
    this.isTerminated = true;
  }

  finish(isMet: boolean): void {
    const results = [{ goal: payments.goals[0]!, value: 0, isMet, at: null, example: null }];
    const data: GradingReply = { type: "graded", run: { seed: 1, script: "", results } };
    this.onmessage?.({ data } as MessageEvent);
  }
}

function start() {
  const workers: FakeWorker[] = [];
  const progress = new Progress(null);
  const grading = createGrading(() => workers[workers.push(new FakeWorker()) - 1]!, progress);
  const grade = grading.test(payments, START);
  return { grading, grade, workers, solved: () => isSolved(progress.list.getState(), payments) };
}

test.each([true, false])(
  "a challenge is solved only if the last seed passes too: %s",
  async (passes) => {
    const { grade, workers, solved } = start();
    for (const [i, worker] of workers.entries()) {
      expect(solved()).toBe(false);
      worker.finish(i < 2 || passes);
    }
    expect((await grade)?.runs).toHaveLength(3);
    expect(solved()).toBe(passes);
  },
);

test("canceling ends the workers and ignores their late results", async () => {
  const { grading, grade, workers, solved } = start();
  grading.cancel();
  for (const worker of workers) worker.finish(true);
  expect(await grade).toBeNull();
  expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, true, true]);
  expect(grading.store.getState()).toEqual({ running: null, grades: {}, failure: null });
  expect(solved()).toBe(false);
});

test("a worker's failure ends the test and is reported", async () => {
  const { grading, grade, workers } = start();
  workers[1]!.onerror!({ message: "out of memory" } as ErrorEvent);
  expect(await grade).toBeNull();
  expect(grading.store.getState()).toMatchObject({
    running: null,
    failure: { why: "out of memory" },
  });
});

test.each([
  ["place api 10 10", false],
  ["set api.label Till", false],
  ["set customers.rate 5", false],
  ["set api.queue 100", false],
  ["set api.queue 99", true],
  ["set api>bank.retries 1", true],
])("“%s” outdates a test: %s", (line, outdates) => {
  expect(fingerprintOf(payments, applyEdit(START, line)) !== fingerprintOf(payments, START)).toBe(
    outdates,
  );
});
