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

/** A line to a judge's worker, which is made when it is first needed. */
export class Checker {
  #worker: WorkerLike | null = null;
  #onReply: ((reply: CheckerReply) => void) | null = null;

  constructor(private readonly makeWorker: () => WorkerLike) {}

  /** Asks; what it was still busy with is given up. `onReply` gets every reply to this request, and to no other. */
  ask(request: CheckerRequest, onReply: (reply: CheckerReply) => void): void {
    if (this.#onReply !== null) this.stop();
    this.#worker ??= this.#connect();
    this.#onReply = onReply;
    this.#worker.postMessage(request);
  }

  /** Ends whatever it is busy with. */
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
      if (LAST.has(reply.type)) this.#onReply = null;
      onReply?.(reply);
    };
    const breakDown = (why: string): void => {
      receive({ type: "refused", line: 0, sentence: `The checker stopped working (${why}).` });
      if (this.#worker === worker) this.stop();
    };
    worker.onmessage = ({ data }) => receive(data as CheckerReply);
    worker.onerror = (event) => {
      event.preventDefault?.();
      breakDown(event.message || "it could not be loaded");
    };
    worker.onmessageerror = () => breakDown("an answer could not be read");
    return worker;
  }
}

/** After one of these there are no more replies to a request. */
const LAST: ReadonlySet<CheckerReply["type"]> = new Set(["standing", "read", "lattice", "refused"]);

/** What is known of the run's history. */
export interface Checked {
  /** Null before anything has been judged. */
  readonly standing: HistoryStatus | null;
  /** Why there is no judgement; null while there may be one. */
  readonly failed: string | null;
}

/** What judging a run needs of the laboratory. */
interface CheckerHost {
  readonly page: StoreApi<SessionSlice>;
  readonly live: StoreApi<Run>;
  readonly transport: Pick<PlaybackControls, "playing">;
  readonly queries: Pick<Queries, "history">;
  makeChecker(): WorkerLike;
}

/** While the run plays it is judged so often at most, in wall ms. */
const PAUSE = 500;
const NOTHING: Checked = { standing: null, failed: null };

/**
 * Judges the run's history as its operations complete, as long as somebody watches: at once when it stands still, now
 * and then while it plays, and never more than one history at a time.
 */
export class RunChecker {
  readonly checked: StoreApi<Checked> = createStore<Checked>(() => NOTHING);
  readonly #checker: Checker;
  #watchers = 0;
  #quit: (() => void) | null = null;
  /** What has been judged, or is being judged. */
  #asked = "";
  #busy = false;
  #timer: ReturnType<typeof setTimeout> | null = null;

  constructor(private readonly lab: CheckerHost) {
    this.#checker = new Checker(() => lab.makeChecker());
  }

  /** Somebody looks at what is judged. Answers what ends that. */
  watch(): () => void {
    this.#watchers += 1;
    if (this.#watchers === 1) {
      this.#quit = this.lab.live.subscribe(() => this.#heed());
      this.#heed();
    }
    let over = false;
    return () => {
      if (over) return;
      over = true;
      this.#watchers -= 1;
      if (this.#watchers === 0) this.#rest();
    };
  }

  #rest(): void {
    this.#quit?.();
    this.#quit = null;
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    if (!this.#busy) return;
    this.#checker.stop();
    this.#busy = false;
    this.#asked = "";
  }

  /** Judges anew when other operations have completed than those that were judged last. */
  #heed(): void {
    if (this.#busy || this.#timer !== null || this.#watchers === 0) return;
    if (this.#key() !== this.#asked) void this.#ask();
  }

  async #ask(): Promise<void> {
    const key = this.#key();
    this.#busy = true;
    this.#asked = key;
    const operations = await this.lab.queries.history().catch((error: Error) => error);
    // Nobody has watched meanwhile, or somebody again: what follows is theirs.
    if (!this.#busy || this.#asked !== key) return;
    const receive = (reply: CheckerReply): void => {
      if (reply.type === "standing") this.checked.setState({ standing: reply, failed: null });
      else if (reply.type === "refused")
        this.checked.setState({ standing: null, failed: reply.sentence });
      this.#busy = false;
      if (!this.lab.transport.playing) return this.#heed();
      this.#timer = setTimeout(() => {
        this.#timer = null;
        this.#heed();
      }, PAUSE);
    };
    const model = this.lab.page.getState().manifest?.recording?.model;
    if (operations instanceof Error)
      receive({ type: "refused", line: 0, sentence: operations.message });
    else this.#checker.ask({ type: "lattice", operations, ...(model && { model }) }, receive);
  }

  /** The same for as long as the same operations have returned: which run, which of its futures, how many returns. */
  #key(): string {
    const { branches, counters } = this.lab.live.getState();
    const branch = branches.find((candidate) => candidate.current)?.id ?? 0;
    return [this.lab.page.getState().opened, branch, counters["returns"] ?? 0].join(" ");
  }
}
