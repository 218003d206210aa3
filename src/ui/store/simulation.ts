import { createStore, type StoreApi } from "zustand/vanilla";
import { lessonOf } from "../../lessons/catalog/lessons.ts";
import type { Frame, AttemptStatus } from "../../worker/messages/frame.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import type { Reply, Request } from "../../worker/messages/index.ts";
import { Playback } from "./playback.ts";
import { openPort, type Port, type WorkerLike } from "./port.ts";
import { refusalIn, type Rejection } from "./rejection.ts";
import { emptyRun, fold, type Run } from "./run.ts";
import type { ChallengeSlice } from "./slices/challenge.ts";
import type { ExplanationsSlice } from "./slices/explanations.ts";
import type { InterventionsSlice } from "./slices/interventions.ts";
import type { NavigationSlice } from "./slices/navigation.ts";
import type { NotificationsSlice } from "./slices/notifications.ts";
import type { PanelsSlice } from "./slices/panels.ts";
import type { PresenterSlice } from "./slices/presenter.ts";
import type { SelectionSlice } from "./slices/selection.ts";
import type { SessionSlice } from "./slices/session.ts";
import type { ToolsSlice } from "./slices/tools.ts";
import type { TransportSlice } from "./slices/transport.ts";
import { nearestSpeed } from "./speed.ts";
import type { Taps } from "./taps.ts";

/** The slices that the simulation updates. Opening a run resets parts of most of them in one update. */
type State = ChallengeSlice &
  ExplanationsSlice &
  InterventionsSlice &
  NavigationSlice &
  NotificationsSlice &
  PanelsSlice &
  PresenterSlice &
  SelectionSlice &
  SessionSlice &
  ToolsSlice &
  TransportSlice;

/** Panels see the run this often while it plays, in wall ms. */
const PANEL_INTERVAL = 200;

/** A worker that dies again within so many wall ms is not replaced: the run itself may kill it. */
const DIES_AGAIN = 30_000;

/**
 * The worker's run, mirrored in the page. `live` follows every frame and is for what draws; `page.shown` changes a few
 * times a second and is for panels.
 */
export class Simulation {
  readonly live: StoreApi<Run> = createStore<Run>(() => emptyRun());
  readonly playback = new Playback();
  /** Called whenever the standing of what the page follows has changed. */
  readonly followers = new Set<(standing: AttemptStatus) => void>();
  #port: Port;
  #shownAt = 0;
  /** How the open run begins, as a script; null while none is open in a living worker. */
  #start: string | null = null;
  #replacedAt = -Infinity;

  /** @param now wall ms. */
  constructor(
    private readonly page: StoreApi<State>,
    private readonly makeWorker: () => WorkerLike,
    private readonly now: () => number,
    private readonly taps: Taps,
  ) {
    this.#port = this.#connect();
    this.playback.store.subscribe(() => taps.after(this.#updatePanels));
  }

  get playing(): boolean {
    return this.playback.phase === "playing";
  }

  /** Asks the worker. To open something after the worker broke starts a new one. */
  request(request: Request): Promise<Reply> {
    if (this.#port.broken && request.type === "open") this.#port = this.#connect();
    if (request.type === "open") this.stop();
    return this.#port.ask(request);
  }

  /** Ends a long way through the run where it has got to. */
  stop(): void {
    this.#port.stop();
  }

  /** Asks the worker to do something. Returns null, or why nothing was done. */
  async attempt(request: Request): Promise<Rejection | null> {
    return refusalIn(await this.request(request));
  }

  #connect(): Port {
    return openPort(
      this.makeWorker(),
      (reply) => this.#receive(reply),
      (why) => void this.#replaceWorker(why),
      (progress) => this.page.setState({ progress }),
    );
  }

  /** A run is its script: a new worker plays it again, up to the playhead. */
  async #replaceWorker(why: string): Promise<void> {
    const start = this.playback.phase === "loading" ? null : this.#start;
    this.#start = null;
    this.page.setState({ progress: null });
    if (start === null || this.now() - this.#replacedAt < DIES_AGAIN)
      return this.playback.send({ type: "FAIL", why });
    this.#replacedAt = this.now();
    const { branches, time } = this.live.getState();
    const { captions, manifest } = this.page.getState();
    // A recording brings its own.
    const steps = manifest?.recording
      ? []
      : (branches.find(({ current }) => current)?.interventions ?? []);
    const lines = [start, ...steps.map(({ at, text }) => `at ${at}us ${text}`), `until ${time}us`];
    this.playback.send({ type: "OPEN" });
    if (await this.attempt({ type: "open", script: lines.join("\n") }))
      return this.playback.send({ type: "FAIL", why });
    this.page.setState({
      captions,
      chaosLevel: 0,
      notice: `${why} It restarted, and your run was restored.`,
    });
  }

  #receive(reply: Reply): void {
    if (this.page.getState().progress) this.page.setState({ progress: null });
    if (reply.type === "opened") {
      this.#start = reply.start;
      this.live.setState(fold(emptyRun(), reply.frame, this.now()), true);
      this.page.setState((page) => afterOpening(page, reply));
      this.playback.send({ type: "OPENED" });
      this.#checkAlarm(reply.frame);
      this.#updatePanels();
    } else if (reply.type === "frame") {
      this.live.setState(fold(this.live.getState(), reply.frame, this.now()), true);
      this.#checkAlarm(reply.frame);
      if (reply.frame.followed)
        for (const follower of this.followers) follower(reply.frame.followed);
      if (!this.playing || this.now() - this.#shownAt >= PANEL_INTERVAL)
        this.taps.after(this.#updatePanels);
    }
  }

  #checkAlarm(frame: Frame): void {
    // A scene expects what happens in it, and tells it by itself.
    const told = this.page.getState().place.type === "scenes";
    this.playback.send({ type: frame.breakReason && !told ? "ALARM" : "CALM" });
  }

  readonly #updatePanels = (): void => {
    const shown = this.live.getState();
    if (this.page.getState().shown === shown) return;
    this.#shownAt = this.now();
    this.page.setState({ shown });
  };
}

function afterOpening(
  page: State,
  { manifest, seed, notice }: Extract<Reply, { readonly type: "opened" }>,
): Partial<State> {
  const otherLesson =
    page.manifest?.scenario !== manifest.scenario || page.manifest.recording !== manifest.recording;
  const nodes = (of: Manifest | null): string | undefined => of?.nodes.map(({ id }) => id).join();
  // A scene's run may play in another lesson's laboratory; the reader stays in their lesson.
  const lesson = page.place.type === "scenes" ? page.place.lesson : manifest.scenario;
  const sameNodes = !otherLesson && nodes(page.manifest) === nodes(manifest);
  return {
    manifest,
    seed,
    notice,
    opened: page.opened + 1,
    lesson,
    card: lessonOf(lesson),
    why: null,
    captions: {},
    replacedRuns: [],
    // What was pointed at may not be there any more.
    ...(sameNodes ? {} : { selected: null, pointed: null }),
    ...(otherLesson
      ? {
          speed: nearestSpeed(manifest.pace),
          tool: "point",
          divide: false,
          overTcp: false,
          left: null,
        }
      : {}),
    ...(manifest.recording && { panel: null, drawer: "spacetime", attempt: null }),
    // A trace of another program is opened for its diagram.
    ...(manifest.recording && !lessonOf(lesson) && { drawerOpen: true, moreTools: true }),
  };
}
