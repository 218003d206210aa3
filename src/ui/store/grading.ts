/** Tests designs against the Sandbox's challenges, with one worker for each seed. */
import { createStore } from "zustand/vanilla";
import { SEEDS, type Challenge } from "../../sandbox/content/challenges/challenge.ts";
import type { GradedRun } from "../../sandbox/content/challenges/grades.ts";
import { impose } from "../../sandbox/content/challenges/rules.ts";
import type { Design } from "../../sandbox/design/design.ts";
import type { GradingCall, GradingReply } from "../../worker/messages/grading.ts";
import type { WorkerLike } from "./port.ts";
import { doneIn, type Done, type Progress } from "./progress.ts";
import { SANDBOX } from "./routes.ts";

/** A finished test. */
export interface Grade {
  /** The `fingerprintOf` the design that was tested. */
  readonly fingerprint: string;
  /** One run for each seed, in order. */
  readonly runs: readonly GradedRun[];
}

interface GradingState {
  /** The test in progress, with the fraction of it that is done. */
  readonly running: { readonly challenge: string; readonly fraction: number } | null;
  /** The latest finished test of each challenge, by its ID. */
  readonly grades: Readonly<Record<string, Grade>>;
  /** Why the latest test didn't finish, if a worker failed. */
  readonly failure: { readonly challenge: string; readonly why: string } | null;
}

/** Returns a text that changes with any edit that can change a test's result. Labels, places, and fixed settings can't. */
export function fingerprintOf(challenge: Challenge, design: Design): string {
  const { components, wires } = impose(challenge, design).design;
  return JSON.stringify([
    components.map(({ name, kind, regions, values }) => [name, kind, regions, values]),
    wires,
  ]);
}

export function isSolved(list: readonly Done[], { id }: Challenge): boolean {
  return doneIn(list, SANDBOX, "challenge").some((entry) => entry.id === id);
}

export function createGrading(createWorker: () => WorkerLike, progress: Progress) {
  const store = createStore<GradingState>(() => ({ running: null, grades: {}, failure: null }));
  let stop: (() => void) | null = null;

  /**
   * Tests a design that the challenge's rules accept, and records the challenge as solved if it passes. It cancels any
   * test in progress. Resolves to null if the test is canceled or a worker fails.
   */
  function test(challenge: Challenge, design: Design): Promise<Grade | null> {
    stop?.();
    const { id } = challenge;
    store.setState({ running: { challenge: id, fraction: 0 }, failure: null });
    return new Promise((resolve) => {
      const jobs = SEEDS.map((seed) => ({
        seed,
        worker: createWorker(),
        fraction: 0,
        run: null as GradedRun | null,
      }));
      const finish = (grade: Grade | null, why?: string): void => {
        stop = null;
        for (const { worker } of jobs) {
          worker.onmessage = worker.onerror = null;
          worker.terminate();
        }
        store.setState(({ grades }) => ({
          running: null,
          grades: grade ? { ...grades, [id]: grade } : grades,
          failure: why === undefined ? null : { challenge: id, why },
        }));
        resolve(grade);
      };
      const update = (): void => {
        const runs = jobs.flatMap(({ run }) => run ?? []);
        const fraction = jobs.reduce((sum, job) => sum + job.fraction, 0) / jobs.length;
        if (runs.length < jobs.length)
          return store.setState({ running: { challenge: id, fraction } });
        if (runs.every(({ results }) => results.every(({ isMet }) => isMet)))
          progress.done({ lesson: SANDBOX, what: "challenge", id });
        finish({ fingerprint: fingerprintOf(challenge, design), runs });
      };
      stop = () => finish(null);
      for (const job of jobs) {
        const { worker, seed } = job;
        worker.onmessage = ({ data }: MessageEvent<GradingReply>) => {
          if (data.type === "progress") job.fraction = data.fraction;
          else job.run = data.run;
          update();
        };
        worker.onerror = (event) => {
          event.preventDefault?.();
          finish(null, event.message || "it failed to load");
        };
        worker.postMessage({ challenge: id, design, seed } satisfies GradingCall);
      }
    });
  }

  return { store, test, cancel: (): void => stop?.() };
}
