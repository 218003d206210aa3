import { createStore, type StoreApi } from "zustand/vanilla";
import { plural } from "../../sim/text/plural.ts";
import type {
  FaultBudget,
  Method,
  Progress,
  SearchCall,
  SearchReply,
  DescribedCounterexample,
} from "../../worker/messages/searching.ts";
import type { RunLoader } from "./load-run.ts";
import type { WorkerLike } from "./port.ts";
import { formatRejection, capitalized, errorText } from "./rejection.ts";
import type { Run } from "./run.ts";
import { createSearchPool, type WebSearchPool } from "./search-pool.ts";
import { freshScript } from "./scripts.ts";
import { wordingFor } from "../../worker/messages/level.ts";
import { challengeId, progress } from "./progress.ts";
import type { Queries } from "./queries.ts";
import type { AppearanceSlice } from "./slices/appearance.ts";
import type { NotificationActions } from "./slices/notifications.ts";
import type { SessionSlice } from "./slices/session.ts";
import type { PlaybackControls } from "./playback-controls.ts";

/** The search options that the user chose. Numbers are stored as entered, without validation. */
export interface SearchChoices {
  readonly from: "start" | "now";
  readonly allowance: FaultBudget;
  readonly method: Method;
  /** The time limit, in wall seconds. */
  readonly seconds: number;
  readonly seed: number;
}

/** The state and results of a counterexample search. */
export interface SearchState {
  /** The search options, or null until the lesson's default fault budget has loaded. */
  readonly choices: SearchChoices | null;
  readonly phase: "ready" | "searching" | "stopping" | "over";
  /** How much has been explored, or null before the first search. It keeps its final value when the search ends. */
  readonly progress: Progress | null;
  /** The elapsed search time, in wall ms. */
  readonly elapsed: number;
  readonly workers: number;
  /** One message for each worker that crashed. */
  readonly workerErrors: readonly string[];
  readonly found: DescribedCounterexample | null;
  /** The ID of the lesson that the counterexample belongs to. */
  readonly lesson: string | null;
  /** Whether the search is looking for a shorter counterexample than the current one. */
  readonly shortening: boolean;
  /** The reason why the search couldn't start, otherwise null. */
  readonly rejection: string | null;
  readonly stopped: boolean;
  /** The user's own run, saved while a counterexample is on the canvas. */
  readonly own: { readonly script: string; readonly time: number } | null;
}

type SearchRequest = Extract<SearchCall, { type: "search" }>;

/** The most workers to use. More don't help, because the search runs out of memory before it runs out of time. */
const MAX_WORKERS = 8;
/** How often the panels' progress is updated, in wall ms. */
const PROGRESS_INTERVAL = 250;

const EMPTY: SearchState = {
  choices: null,
  phase: "ready",
  progress: null,
  elapsed: 0,
  workers: 0,
  workerErrors: [],
  found: null,
  lesson: null,
  shortening: false,
  rejection: null,
  stopped: false,
  own: null,
};

/** The parts of the lab that a search uses. */
export interface SearchDependencies {
  readonly page: StoreApi<AppearanceSlice & SessionSlice>;
  readonly live: StoreApi<Run>;
  readonly searchers: { readonly cores: number; make(): WorkerLike };
  readonly queries: Pick<Queries, "record" | "branchScript">;
  readonly loader: Pick<RunLoader, "open" | "beginOpen">;
  readonly playbackControls: Pick<
    PlaybackControls,
    "playing" | "play" | "pause" | "seek" | "visit"
  >;
  readonly notifications: NotificationActions;
}

/** Returns the number of search workers for a machine with this many cores, leaving one core for the page. */
export function poolSize(cores: number): number {
  return Math.max(1, Math.min(MAX_WORKERS, Math.floor(cores || 1) - 1));
}

/** Searches for a run that violates an invariant, using a pool of workers, and shows the result on the canvas. */
export class CounterexampleSearch {
  readonly state: StoreApi<SearchState> = createStore<SearchState>(() => EMPTY);
  #pool: WebSearchPool | null = null;
  #clock: ReturnType<typeof setInterval> | undefined;
  #startedAt = 0;
  #watchers = 0;
  #preparedLesson: string | null = null;

  /** @param now returns the wall time in ms. */
  constructor(
    private readonly lab: SearchDependencies,
    private readonly now: () => number = () => performance.now(),
  ) {
    lab.page.subscribe(({ manifest }) => {
      // Discard the search when a different lesson is opened.
      if (manifest && this.#preparedLesson !== null && manifest.scenario !== this.#preparedLesson)
        this.#reset();
    });
  }

  /** Registers a view that shows the search. Returns a function that unregisters it. */
  watch(): () => void {
    this.#watchers += 1;
    let over = false;
    return () => {
      if (!over) this.#watchers -= 1;
      over = true;
    };
  }

  /**
   * Loads the open lesson's default fault budget, which limits how many faults the search can inject. Does nothing if
   * the budget was already requested.
   */
  prepare(): void {
    const lesson = this.lab.page.getState().manifest?.scenario ?? null;
    if (lesson === null || lesson === this.#preparedLesson) return;
    this.#reset();
    this.#preparedLesson = lesson;
    const worker = this.lab.searchers.make();
    const end = (): void => worker.terminate();
    const fail = (why: string): void => {
      end();
      if (this.#preparedLesson !== lesson) return;
      this.#preparedLesson = null;
      this.state.setState({ rejection: `The search couldn’t start (${why}).` });
    };
    worker.onmessage = ({ data }) => {
      const reply = data as SearchReply;
      if (reply.type === "refused") return fail(reply.why);
      if (reply.type !== "usual") return;
      end();
      if (this.#preparedLesson !== lesson) return;
      const { allowance } = reply;
      this.state.setState({
        choices: { from: "start", allowance, method: "both", seconds: 60, seed: 1 },
      });
    };
    worker.onerror = (event) => {
      event.preventDefault?.();
      fail(event.message || "it failed to load");
    };
    const { manifest } = this.lab.page.getState();
    const { settings } = this.lab.live.getState();
    const script = freshScript(lesson, 1, manifest, settings);
    worker.postMessage({ type: "usual", script } satisfies SearchCall);
  }

  choose(choices: Partial<SearchChoices>): void {
    const now = this.state.getState().choices;
    if (now) this.state.setState({ choices: { ...now, ...choices }, rejection: null });
  }

  /**
   * The settings for the next search, which normally come from the run on the canvas. While the canvas shows a
   * counterexample, the parameters come from the user's own run, because the counterexample may have changed them.
   */
  get settings(): Run["settings"] {
    const { settings } = this.lab.live.getState();
    return this.#showsAnyResult ? { ...settings, parameters: this.#parameters } : settings;
  }

  /** Starts a new search and discards the previous result. */
  async start(): Promise<void> {
    const { choices } = this.state.getState();
    const { manifest } = this.lab.page.getState();
    if (!choices || !manifest) return;
    const { own } = this.state.getState();
    const { settings } = this;
    this.#parameters = settings.parameters;
    this.state.setState({ ...EMPTY, own, choices, lesson: manifest.scenario });
    const { time } = this.lab.live.getState();
    try {
      const now = choices.from === "now";
      if (now) this.lab.playbackControls.pause();
      const script = now
        ? (await this.lab.queries.record()).text
        : freshScript(manifest.scenario, choices.seed, manifest, settings);
      this.#run(script, now ? time : 0, choices.seed);
    } catch (error) {
      this.state.setState({ rejection: errorText(error), phase: "ready" });
    }
  }

  /** Searches with different seeds for a counterexample that has fewer interventions than the current one. */
  findShorter(): void {
    const { found, choices } = this.state.getState();
    if (!found || !choices || !this.#lastRequest) return;
    this.state.setState({ shortening: true, stopped: false });
    const { script, from, seed } = this.#lastRequest;
    this.#run(script, from, seed + 1_000);
  }

  /** Stops the search and keeps the results so far. */
  stop(): void {
    if (this.state.getState().phase !== "searching") return;
    this.state.setState({ phase: "stopping", stopped: true });
    this.#pool?.stop();
  }

  // ── Showing the counterexample ── ────────────────────────────────────────────────────────────────────────────

  /** Opens the counterexample and plays it from the start, or jumps to one of its events. */
  async show(to: { readonly event: number; readonly at: number } | null = null): Promise<void> {
    const { found, own } = this.state.getState();
    if (!found) return;
    if (!this.showing) {
      const pending = this.lab.loader.beginOpen();
      // Save the current run so that the user can return to it. Don't save a counterexample from an earlier search.
      const kept = this.#showsAnyResult ? own : await this.#ownRun();
      const rejection = await pending.open({ script: found.script, from: "start" });
      if (rejection) return this.lab.notifications.toast(formatRejection(rejection), "wrong");
      const { opened } = this.lab.page.getState();
      this.#shown = { opened, script: found.script, branchKey: this.#branchKey };
      this.state.setState({ own: kept });
      if (pending.hasLeft()) return;
    }
    if (to) {
      this.lab.playbackControls.pause();
      // The playhead can't jump to an event that hasn't been simulated yet, so simulate up to it first.
      if (this.lab.live.getState().end < to.at) await this.lab.playbackControls.seek(to.at);
      return this.lab.playbackControls.visit(to.event);
    }
    await this.lab.playbackControls.seek(0);
    this.lab.playbackControls.play();
    this.#stopAt(found.at);
  }

  /** Whether the counterexample is on the canvas and the user hasn't changed it. */
  get showing(): boolean {
    return (
      this.#showsAnyResult &&
      this.#shown?.script === this.state.getState().found?.script &&
      this.#shown?.branchKey === this.#branchKey
    );
  }

  /** A key that changes whenever the user intervenes or switches to another branch of the run. */
  get #branchKey(): string {
    const branch = this.lab.live.getState().branches.find((branch) => branch.current);
    return `${branch?.id} ${branch?.interventions.length}`;
  }

  /** Whether the canvas shows a counterexample from this search or an earlier one. */
  get #showsAnyResult(): boolean {
    return this.#shown?.opened === this.lab.page.getState().opened;
  }

  /** Closes the counterexample and reopens the run that the user had before. */
  async back(): Promise<void> {
    const { own } = this.state.getState();
    if (!own) return;
    this.#shown = null;
    const rejection = await this.lab.loader.open({ script: own.script });
    if (rejection) return this.lab.notifications.toast(formatRejection(rejection), "wrong");
    this.lab.playbackControls.pause();
    await this.lab.playbackControls.seek(own.time);
    this.state.setState({ own: null });
  }

  #lastRequest: { readonly script: string; readonly from: number; readonly seed: number } | null =
    null;
  #parameters: Run["settings"]["parameters"] = {};
  #shown: {
    readonly opened: number;
    readonly script: string;
    readonly branchKey: string;
  } | null = null;
  #unsubscribe: (() => void) | null = null;

  async #ownRun(): Promise<SearchState["own"]> {
    const { time, branches } = this.lab.live.getState();
    const branch = branches.find((branch) => branch.current)?.id;
    return branch === undefined
      ? null
      : { script: await this.lab.queries.branchScript(branch), time };
  }

  /**
   * Pauses playback at `time`, when the violation occurs. This is needed because a run pauses by itself only for
   * invariants that the protocol guarantees.
   */
  #stopAt(time: number): void {
    this.#unsubscribe?.();
    this.#unsubscribe = this.lab.live.subscribe((run) => {
      if (this.showing && this.lab.playbackControls.playing && run.time < time) return;
      this.#unsubscribe?.();
      this.#unsubscribe = null;
      // There's no need to pause if the run has already halted by itself, in which case `breakReason` is set.
      if (run.breakReason || !this.showing || run.time < time || !this.lab.playbackControls.playing)
        return;
      this.lab.playbackControls.pause();
      void this.lab.playbackControls.seek(time);
    });
  }

  // ── The workers ─────────────────────────────────────────────────────────────────────────────────────────────

  #reset(): void {
    this.#preparedLesson = null;
    this.#pool?.close();
    this.#pool = null;
    clearInterval(this.#clock);
    this.state.setState(EMPTY, true);
  }

  #run(script: string, from: number, seed: number): void {
    const { choices } = this.state.getState();
    if (!choices) return;
    this.#lastRequest = { script, from, seed };
    this.#pool?.close();
    const { searchers } = this.lab;
    const pool = createSearchPool(() => searchers.make(), {
      onFound: (found) => this.#onFound(found),
      onCrashed: (why) => this.#onWorkerCrashed(why),
      onFinished: () => this.#onFinished(),
      onRejected: (why) => {
        clearInterval(this.#clock);
        this.state.setState({ phase: "ready", rejection: capitalized(why), progress: null });
      },
    });
    this.#pool = pool;
    this.#startedAt = this.now();
    const { allowance, method, seconds } = choices;
    const requests = splitRequest(
      { type: "search", script, from, allowance, method, seed },
      poolSize(searchers.cores),
    );
    const workers = requests.length;
    this.state.setState({
      phase: "searching",
      workers,
      workerErrors: [],
      elapsed: 0,
      progress: null,
    });
    pool.start(requests);
    clearInterval(this.#clock);
    this.#clock = setInterval(() => {
      this.#updateProgress();
      if (this.now() - this.#startedAt < seconds * 1_000) return;
      clearInterval(this.#clock);
      if (this.state.getState().phase === "searching") pool.stop();
    }, PROGRESS_INTERVAL);
  }

  #updateProgress(): void {
    const elapsed = this.now() - this.#startedAt;
    this.state.setState({ progress: this.#pool?.progress ?? null, elapsed });
  }

  #onFound(found: DescribedCounterexample): boolean {
    const { found: best, shortening } = this.state.getState();
    if (shortening && best && found.interventions >= best.interventions) return false;
    this.state.setState({ found });
    // The result gives away the challenge of each rule that is off in it.
    const lesson = this.state.getState().lesson ?? "";
    for (const [, rule] of found.script.matchAll(/\brule (\S+) off\b/g))
      progress.done({ lesson, what: "revealed", id: challengeId(rule!) });
    if (this.#watchers === 0)
      this.lab.notifications.toast(
        `Found a counterexample. ${found[wordingFor(this.lab.page.getState().level)]}`,
      );
    return true;
  }

  #onWorkerCrashed(why: string): void {
    const left = this.#pool?.searching ?? 0;
    const rest =
      left === 0
        ? "No workers are left, but the results so far are saved."
        : plural(left, "The other one is still running.", "The other {n} are still running.");
    const { workerErrors } = this.state.getState();
    const lost =
      workerErrors.length === 0
        ? `A search worker stopped working (${why}).`
        : `Another search worker stopped working (${why}).`;
    this.state.setState({ workerErrors: [...workerErrors, `${lost} ${rest}`] });
  }

  #onFinished(): void {
    clearInterval(this.#clock);
    this.#updateProgress();
    this.state.setState({ phase: "over" });
  }
}

/**
 * Splits a search into one request per worker. Each worker tries different random runs and uses a different seed for
 * exhaustive search. An exhaustive search from the middle of a run can't vary the seed, so it gets only one worker.
 */
function splitRequest(
  request: Omit<SearchRequest, "share">,
  workers: number,
): readonly SearchRequest[] {
  const of = request.method === "exhaustive" && request.from > 0 ? 1 : workers;
  return Array.from({ length: of }, (_, index): SearchRequest => ({
    ...request,
    share: { index, of },
  }));
}

/** Each lab has one search, which keeps running when its panel is closed. */
const searches = new WeakMap<SearchDependencies, CounterexampleSearch>();

/** Returns the lab's search, creating it on first use. */
export function getSearch(lab: SearchDependencies): CounterexampleSearch {
  let search = searches.get(lab);
  if (!search) searches.set(lab, (search = new CounterexampleSearch(lab)));
  return search;
}
