/** Runs one search on several workers. The page and the CLI each supply an adapter for their kind of worker. */
import type { Explored, Progress } from "./searching.ts";

/** An event that a search worker reports to the pool. In `done`, `result` is null if the worker found nothing. */
export type WorkerEvent<Result> =
  | { readonly type: "progress"; readonly progress: Progress }
  | { readonly type: "done"; readonly result: Result | null; readonly explored: Explored }
  | { readonly type: "rejected"; readonly message: string }
  | { readonly type: "crashed"; readonly message: string };

/** A Web Worker or a Node worker thread, as the pool sees it. */
export interface PoolWorker<Request> {
  search(request: Request): void;
  /** Asks the worker to report `done` early. A worker without this method is terminated instead. */
  stop?(): void;
  terminate(): void;
}

/** Starts worker number `index` (from 0), which reports through `emit`. */
export type SpawnWorker<Request, Result> = (
  emit: (event: WorkerEvent<Result>) => void,
  index: number,
) => PoolWorker<Request>;

/** What the pool reports to its owner. */
export interface PoolListener<Result> {
  /** Receives a counterexample. Return true to end the search, or false to have that worker try a new seed. */
  onFound(result: Result): boolean;
  /** Called when a worker crashes. The other workers continue. */
  onCrashed(message: string, index: number): void;
  /** Called once, when no worker is searching anymore. */
  onFinished(): void;
  /** Called instead of `onFinished` if the request is invalid. */
  onRejected(message: string): void;
}

interface Slot<Request> {
  readonly worker: PoolWorker<Request>;
  request: Request;
  /** The worker's statistics from its earlier searches, before it was restarted with a new seed. */
  earlier: Explored;
  progress: Progress;
  active: boolean;
}

/** How long a worker has to answer a stop request before it is terminated, in wall ms. */
const STOP_TIMEOUT = 2_000;

const NOTHING_EXPLORED: Explored = {
  runs: 0,
  states: 0,
  depth: 0,
  frontier: 0,
  steps: 0,
  complete: false,
};
const INITIAL_PROGRESS: Progress = { phase: "walks", explored: NOTHING_EXPLORED, best: null };

/** Gives each worker one request and adds up their statistics, including those of workers that crash. */
export class SearchPool<Request extends { readonly seed: number }, Result> {
  readonly #slots: Slot<Request>[] = [];
  #closed = false;
  #stopTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly spawn: SpawnWorker<Request, Result>,
    private readonly listener: PoolListener<Result>,
  ) {}

  /** The number of workers that are still searching. */
  get searching(): number {
    return this.#slots.filter((slot) => slot.active).length;
  }

  /**
   * The combined progress of all workers. A state that two workers saw counts twice. `complete` is true if any one
   * worker explored its whole search space.
   */
  get progress(): Progress {
    const active = this.#slots.filter((slot) => slot.active).map((slot) => slot.progress);
    const lengths = active.flatMap(({ best }) => best ?? []);
    const leading = active.find(({ phase }) => phase === "shrinking") ?? active[0];
    return {
      phase: (leading ?? INITIAL_PROGRESS).phase,
      explored: this.#slots
        .flatMap((slot) => [slot.earlier, slot.progress.explored])
        .reduce(addExplored, NOTHING_EXPLORED),
      best: lengths.length === 0 ? null : Math.min(...lengths),
    };
  }

  /** Whether every worker has explored its whole search space. */
  get allComplete(): boolean {
    return this.#slots.every((slot) => slot.progress.explored.complete);
  }

  /** Starts one worker per request. */
  start(requests: readonly Request[]): void {
    for (const [index, request] of requests.entries()) {
      const worker = this.spawn((event) => this.#receive(index, event), index);
      const progress = INITIAL_PROGRESS;
      this.#slots.push({ worker, request, earlier: NOTHING_EXPLORED, progress, active: true });
      worker.search(request);
    }
  }

  /** Asks every worker to stop. `onFinished` follows when they have answered or timed out. */
  stop(): void {
    if (this.#closed) return;
    for (const slot of this.#slots) {
      if (!slot.worker.stop) slot.active = false;
      else if (slot.active) slot.worker.stop();
    }
    this.#stopTimer ??= setTimeout(() => this.#finish(), STOP_TIMEOUT);
    if (this.searching === 0) this.#finish();
  }

  /** Terminates every worker immediately, without notifying the listener. */
  close(): void {
    this.#closed = true;
    clearTimeout(this.#stopTimer);
    for (const slot of this.#slots) {
      slot.active = false;
      slot.worker.terminate();
    }
  }

  #receive(index: number, event: WorkerEvent<Result>): void {
    const slot = this.#slots[index];
    if (!slot?.active) return;
    switch (event.type) {
      case "progress":
        slot.progress = event.progress;
        return;
      case "rejected":
        this.close();
        return this.listener.onRejected(event.message);
      case "crashed":
        slot.worker.terminate();
        slot.active = false;
        this.listener.onCrashed(event.message, index);
        break;
      case "done":
        slot.progress = { ...slot.progress, explored: event.explored };
        if (event.result !== null && !this.listener.onFound(event.result)) return this.#retry(slot);
        slot.active = false;
        if (event.result !== null) this.stop();
        break;
    }
    if (this.searching === 0) this.#finish();
  }

  /** Repeats a worker's request with a seed that no other worker has used. */
  #retry(slot: Slot<Request>): void {
    slot.earlier = addExplored(slot.earlier, slot.progress.explored);
    slot.progress = INITIAL_PROGRESS;
    slot.request = { ...slot.request, seed: slot.request.seed + this.#slots.length };
    slot.worker.search(slot.request);
  }

  #finish(): void {
    if (this.#closed) return;
    this.close();
    this.listener.onFinished();
  }
}

function addExplored(a: Explored, b: Explored): Explored {
  return {
    runs: a.runs + b.runs,
    states: a.states + b.states,
    depth: Math.max(a.depth, b.depth),
    frontier: a.frontier + b.frontier,
    steps: a.steps + b.steps,
    complete: a.complete || b.complete,
  };
}
