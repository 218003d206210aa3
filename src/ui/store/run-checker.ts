import { createStore, type StoreApi } from "zustand/vanilla";
import type {
  CheckerReply,
  CheckerRequest,
  HistoryStatus,
} from "../../worker/messages/checking.ts";
import type { WorkerLike } from "./port.ts";
import type { Queries } from "./queries.ts";
import type { Run } from "./run.ts";
import type { SessionSlice } from "./slices/session.ts";
import type { PlaybackControls } from "./playback-controls.ts";

/** A connection to the checker's worker, which is created on first use. */
export class Checker {
  #worker: WorkerLike | null = null;
  #onReply: ((reply: CheckerReply) => void) | null = null;

  constructor(private readonly makeWorker: () => WorkerLike) {}

  /** Sends a request and cancels any request in progress. `onReply` gets only the replies to this request. */
  request(request: CheckerRequest, onReply: (reply: CheckerReply) => void): void {
    if (this.#onReply !== null) this.stop();
    this.#worker ??= this.#connect();
    this.#onReply = onReply;
    this.#worker.postMessage(request);
  }

  /** Terminates the worker, which cancels any request in progress. */
  stop(): void {
    this.#worker?.terminate();
    this.#worker = null;
    this.#onReply = null;
  }

  #connect(): WorkerLike {
    const worker = this.makeWorker();
    const receive = (reply: CheckerReply): void => {
      if (this.#worker !== worker) return;
      const onReply = this.#onReply;
      if (FINAL_REPLIES.has(reply.type)) this.#onReply = null;
      onReply?.(reply);
    };
    const onCrash = (why: string): void => {
      receive({ type: "refused", line: 0, sentence: `The checker stopped working (${why}).` });
      if (this.#worker === worker) this.stop();
    };
    worker.onmessage = ({ data }) => receive(data as CheckerReply);
    worker.onerror = (event) => {
      event.preventDefault?.();
      onCrash(event.message || "it failed to load");
    };
    worker.onmessageerror = () => onCrash("its response was unreadable");
    return worker;
  }
}

/** The reply types that end a request. */
const FINAL_REPLIES: ReadonlySet<CheckerReply["type"]> = new Set([
  "status",
  "read",
  "lattice",
  "refused",
]);

/** The result of checking the run's history. */
export interface Checked {
  /** The latest result, or null if nothing has been checked yet. */
  readonly status: HistoryStatus | null;
  /** The error message if the check failed, otherwise null. */
  readonly failed: string | null;
}

/** The parts of the lab that `RunChecker` uses. */
interface CheckerHost {
  readonly page: StoreApi<SessionSlice>;
  readonly live: StoreApi<Run>;
  readonly playbackControls: Pick<PlaybackControls, "playing">;
  readonly queries: Pick<Queries, "history">;
  makeChecker(): WorkerLike;
}

/** The minimum time between checks during playback, in wall ms. */
const CHECK_INTERVAL = 500;
const NOTHING: Checked = { status: null, failed: null };

/**
 * Checks the consistency of the run's history while a view is showing the results. It checks immediately while the run
 * is paused and periodically while it plays. Only one check runs at a time.
 */
export class RunChecker {
  readonly checked: StoreApi<Checked> = createStore<Checked>(() => NOTHING);
  readonly #checker: Checker;
  #watchers = 0;
  #unsubscribe: (() => void) | null = null;
  /** Identifies the history of the most recent check, so that the same history isn't checked twice. */
  #checkedKey = "";
  #busy = false;
  #timer: ReturnType<typeof setTimeout> | null = null;

  constructor(private readonly lab: CheckerHost) {
    this.#checker = new Checker(() => lab.makeChecker());
  }

  /** Registers a view that shows the results. Returns a function that unregisters it. */
  watch(): () => void {
    this.#watchers += 1;
    if (this.#watchers === 1) {
      this.#unsubscribe = this.lab.live.subscribe(() => this.#checkIfChanged());
      this.#checkIfChanged();
    }
    let over = false;
    return () => {
      if (over) return;
      over = true;
      this.#watchers -= 1;
      if (this.#watchers === 0) this.#suspend();
    };
  }

  #suspend(): void {
    this.#unsubscribe?.();
    this.#unsubscribe = null;
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    if (!this.#busy) return;
    this.#checker.stop();
    this.#busy = false;
    this.#checkedKey = "";
  }

  /** Starts a new check if the completed operations have changed since the last one. */
  #checkIfChanged(): void {
    if (this.#busy || this.#timer !== null || this.#watchers === 0) return;
    if (this.#key() !== this.#checkedKey) void this.#check();
  }

  async #check(): Promise<void> {
    const key = this.#key();
    this.#busy = true;
    this.#checkedKey = key;
    const operations = await this.lab.queries.history().catch((error: Error) => error);
    // Abandon this check if it was canceled or replaced by a newer one while the history was loading.
    if (!this.#busy || this.#checkedKey !== key) return;
    const receive = (reply: CheckerReply): void => {
      if (reply.type === "status") this.checked.setState({ status: reply, failed: null });
      else if (reply.type === "refused")
        this.checked.setState({ status: null, failed: reply.sentence });
      this.#busy = false;
      if (!this.lab.playbackControls.playing) return this.#checkIfChanged();
      this.#timer = setTimeout(() => {
        this.#timer = null;
        this.#checkIfChanged();
      }, CHECK_INTERVAL);
    };
    const model = this.lab.page.getState().manifest?.recording?.model;
    if (operations instanceof Error)
      receive({ type: "refused", line: 0, sentence: operations.message });
    else this.#checker.request({ type: "lattice", operations, ...(model && { model }) }, receive);
  }

  /**
   * Returns a key that changes whenever the history does. It combines the run, the branch, and the number of completed
   * operations.
   */
  #key(): string {
    const { branches, counters } = this.lab.live.getState();
    const branch = branches.find((branch) => branch.current)?.id ?? 0;
    return [this.lab.page.getState().opened, branch, counters["returns"] ?? 0].join(" ");
  }
}
