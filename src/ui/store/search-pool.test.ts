import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import type { PoolListener } from "../../worker/messages/search-pool.ts";
import type {
  Explored,
  SearchCall,
  SearchReply,
  DescribedCounterexample,
} from "../../worker/messages/searching.ts";
import type { WorkerLike } from "./port.ts";
import { createSearchPool } from "./search-pool.ts";

/** A fake worker whose replies are sent by the test. */
class FakeWorker implements WorkerLike {
  onmessage: WorkerLike["onmessage"] = null;
  onerror: WorkerLike["onerror"] = null;
  onmessageerror: WorkerLike["onmessageerror"] = null;
  over = false;
  readonly requests: SearchCall[] = [];

  postMessage(message: unknown): void {
    this.requests.push(message as SearchCall);
  }
  terminate(): void {
    this.over = true;
  }
  emit(reply: SearchReply): void {
    this.onmessage?.({ data: reply } as MessageEvent);
  }
  die(message: string): void {
    this.onerror?.({ message } as ErrorEvent);
  }
  get stopped(): boolean {
    return this.requests.at(-1)?.type === "stop";
  }
}

const explored = (runs: number, more: Partial<Explored> = {}): Explored => ({
  runs,
  states: runs * 10,
  depth: 0,
  frontier: 0,
  steps: runs * 100,
  complete: false,
  ...more,
});
const progress = (runs: number): SearchReply => ({
  type: "progress",
  progress: { phase: "walks", explored: explored(runs), best: null },
});
const counterexample = (interventions: number) => ({ interventions }) as DescribedCounterexample;

function pool(count: number, enough: (found: DescribedCounterexample) => boolean = () => true) {
  const workers: FakeWorker[] = [];
  const events = {
    onFound: vi.fn<PoolListener<DescribedCounterexample>["onFound"]>(enough),
    onCrashed: vi.fn<PoolListener<DescribedCounterexample>["onCrashed"]>(),
    onFinished: vi.fn<PoolListener<DescribedCounterexample>["onFinished"]>(),
    onRejected: vi.fn<PoolListener<DescribedCounterexample>["onRejected"]>(),
  };
  const made = createSearchPool(() => {
    workers.push(new FakeWorker());
    return workers.at(-1)!;
  }, events);
  const order = {
    type: "search",
    script: "",
    from: 0,
    method: "walks",
    seed: 5,
    runs: null,
  } as const;
  const allowance = {} as Extract<SearchCall, { type: "search" }>["allowance"];
  made.start(
    Array.from({ length: count }, (_, index) => ({
      ...order,
      allowance,
      share: { index, of: count },
    })),
  );
  return { pool: made, workers: workers, events };
}

describe("the search pool", () => {
  beforeEach(() => vi.useFakeTimers());
  afterEach(() => vi.useRealTimers());

  test("sums the progress of all workers", () => {
    const { pool: all, workers } = pool(3);
    workers.forEach((worker, i) => worker.emit(progress(i + 1)));
    workers[0]!.emit(progress(10));
    expect(all.progress.explored).toEqual(explored(15));
  });

  test("reports a crash once, keeps that worker's progress, and lets the others continue", () => {
    const { pool: all, workers, events } = pool(3);
    workers.forEach((worker) => worker.emit(progress(4)));
    workers[1]!.die("out of memory");
    expect(events.onCrashed.mock.calls).toEqual([["out of memory", 1]]);
    expect(all.searching).toBe(2);
    expect(all.progress.explored.runs).toBe(12);
    workers[0]!.emit({ type: "found", found: counterexample(3), explored: explored(5) });
    workers[2]!.emit({ type: "nothing", explored: explored(6) });
    expect(events.onFinished).toHaveBeenCalledTimes(1);
    expect(all.progress.explored.runs).toBe(15);
  });

  test("finishes and keeps the totals when every worker has crashed", () => {
    const { pool: all, workers, events } = pool(2);
    workers[0]!.emit(progress(7));
    workers.forEach((worker) => worker.die("gone"));
    expect(events.onCrashed).toHaveBeenCalledTimes(2);
    expect(events.onFinished).toHaveBeenCalledTimes(1);
    expect(all.progress.explored.runs).toBe(7);
  });

  test("stops the other workers after the first result", () => {
    const { workers, events } = pool(2);
    workers[1]!.emit({ type: "found", found: counterexample(3), explored: explored(1) });
    expect(workers[0]!.stopped).toBe(true);
    expect(events.onFinished).not.toHaveBeenCalled();
    workers[0]!.emit({ type: "nothing", explored: explored(2) });
    expect(events.onFinished).toHaveBeenCalledTimes(1);
    expect(workers.every((worker) => worker.over)).toBe(true);
  });

  test("restarts a worker with a new seed if its result isn't good enough", () => {
    const { pool: all, workers, events } = pool(2, ({ interventions }) => interventions < 4);
    workers[0]!.emit({ type: "found", found: counterexample(9), explored: explored(3) });
    expect(workers[0]!.requests).toHaveLength(2);
    expect(workers[0]!.requests[1]).toMatchObject({ type: "search", seed: 7, share: { index: 0 } });
    expect(workers[1]!.requests).toHaveLength(1);
    workers[0]!.emit(progress(2));
    expect(all.progress.explored.runs).toBe(5);
    workers[0]!.emit({ type: "found", found: counterexample(2), explored: explored(4) });
    expect(events.onFound).toHaveBeenCalledTimes(2);
    expect(workers[1]!.stopped).toBe(true);
    expect(all.progress.explored.runs).toBe(7);
  });

  test("lets workers with other seeds continue after one exhausts its search", () => {
    const { pool: all, workers, events } = pool(2);
    workers[1]!.emit({ type: "nothing", explored: explored(1, { complete: true }) });
    expect(workers[0]!.stopped).toBe(false);
    expect(all.progress.explored.complete).toBe(true);
    workers[0]!.emit({ type: "nothing", explored: explored(1) });
    expect(events.onFinished).toHaveBeenCalledTimes(1);
  });

  test("terminates a worker that ignores a stop request, and keeps its reported progress", () => {
    const { pool: all, workers, events } = pool(2);
    workers.forEach((worker) => worker.emit(progress(5)));
    all.stop();
    workers[0]!.emit({ type: "nothing", explored: explored(6) });
    expect(events.onFinished).not.toHaveBeenCalled();
    vi.advanceTimersByTime(10_000);
    expect(events.onFinished).toHaveBeenCalledTimes(1);
    expect(workers[1]!.over).toBe(true);
    expect(all.progress.explored.runs).toBe(11);
  });

  test("ends the search on the first rejection and reports nothing afterward", () => {
    const { workers, events } = pool(3);
    workers[0]!.emit({ type: "refused", why: "no" });
    workers[1]!.emit({ type: "refused", why: "no" });
    workers[2]!.die("late");
    expect(events.onRejected.mock.calls).toEqual([["no"]]);
    expect(events.onCrashed).not.toHaveBeenCalled();
    expect(events.onFinished).not.toHaveBeenCalled();
    expect(workers.every((worker) => worker.over)).toBe(true);
  });
});
