import { createStore, type StoreApi } from "zustand/vanilla";
import type { Opening } from "../../worker/messages/index.ts";
import { createAttempts, type Attempts } from "./attempts.ts";
import { createComparisonActions, type ComparisonActions } from "./comparison.ts";
import type { Designs } from "./designs.ts";
import { createInterventions, type Interventions } from "./interventions.ts";
import { createBranches, type Branches } from "./branches.ts";
import { createRunLoader, type RunLoader } from "./load-run.ts";
import { Openings } from "./openings.ts";
import { firstPage, type Page } from "./page.ts";
import type { Playback } from "./playback.ts";
import { createPlayer, type Display } from "./player.ts";
import type { WorkerLike } from "./port.ts";
import { createQueries, type Queries } from "./queries.ts";
import type { Run } from "./run.ts";
import { showsDetails } from "./shows-details.ts";
import { Simulation } from "./simulation.ts";
import { createAppearanceActions, type AppearanceActions } from "./slices/appearance.ts";
import { createExplanationActions, type ExplanationActions } from "./slices/explanations.ts";
import { createNotificationActions, type NotificationActions } from "./slices/notifications.ts";
import { createOverlayActions, type OverlayActions } from "./slices/overlays.ts";
import { createPanelActions, type PanelActions } from "./slices/panels.ts";
import { createSandboxActions, type SandboxActions } from "./slices/sandbox.ts";
import { createSelectionActions, type SelectionActions } from "./slices/selection.ts";
import { createToolActions, type ToolActions } from "./slices/tools.ts";
import { Taps } from "./taps.ts";
import { createPlaybackControls, type PlaybackControls } from "./playback-controls.ts";

/** The browser facilities that the lab depends on. Tests supply fakes. */
export interface Environment {
  readonly makeWorker: () => WorkerLike;
  /** Creates a worker that checks histories. */
  readonly makeChecker: () => WorkerLike;
  /** Creates a worker that searches for counterexamples. */
  readonly makeSearcher: () => WorkerLike;
  /** The number of logical CPU cores. */
  readonly cores: number;
  readonly display: Display;
  /** Returns the wall time in ms. */
  readonly now: () => number;
  /** Navigates to a URL hash. If `before` is given, the Back button then leads to that hash. */
  readonly showAddress: (hash: string, before?: string) => void;
  /** Returns the hash in the browser's address bar, or null if the lab doesn't own the address bar. */
  readonly shownAddress: () => string | null;
  readonly dark: boolean;
  readonly reducedMotion: boolean;
}

/** The canvas's current image, for exporting. */
export interface CanvasImage {
  readonly canvas: HTMLCanvasElement;
  /** Renders the image as a standalone SVG document. */
  svg(): Promise<string>;
}

/** The app's central object. It holds the page's state and each feature's actions. */
export interface Lab {
  /** The state that panels show. It changes a few times per second. */
  readonly page: StoreApi<Page>;
  /** The run's state for animated views such as the canvas. It updates on every frame. */
  readonly live: StoreApi<Run>;
  readonly playback: Playback;
  readonly taps: Taps;
  readonly openings: Openings;

  readonly appearance: AppearanceActions;
  readonly attempts: Attempts;
  readonly comparison: ComparisonActions;
  readonly explanations: ExplanationActions;
  readonly interventions: Interventions;
  readonly branches: Branches;
  readonly notifications: NotificationActions;
  readonly loader: RunLoader;
  readonly overlays: OverlayActions;
  readonly panels: PanelActions;
  readonly queries: Queries;
  readonly sandbox: SandboxActions;
  readonly selection: SelectionActions;
  readonly tools: ToolActions;
  readonly playbackControls: PlaybackControls;

  /** The image of the mounted canvas, or null if no canvas is mounted. */
  readonly canvasImage: CanvasImage | null;
  /** Registers a canvas's image for export. Returns a function that unregisters it. */
  registerCanvasImage(canvasImage: CanvasImage): () => void;
  /** Has the worker prepare a scene that is likely to be opened next. */
  preload(opening: Opening): void;
  makeChecker(): WorkerLike;
  /** Creates a worker for an additional simulation. */
  makeWorker(): WorkerLike;
  /** Creates an independent lab whose run doesn't affect the URL. */
  another(): Lab;
  /** The number of cores available for a counterexample search, and a factory for its workers. */
  readonly searchers: { readonly cores: number; make(): WorkerLike };
}

export function createLab(environment: Environment): Lab {
  const page = createStore<Page>(() => firstPage(environment.dark, environment.reducedMotion));
  const taps = new Taps((callback) => environment.display.request(callback));
  const simulation = new Simulation(page, environment.makeWorker, environment.now, taps, () =>
    showsDetails(page.getState()),
  );
  const { live, playback } = simulation;
  const notifications = createNotificationActions(page);
  const panels = createPanelActions(page);
  const selection = createSelectionActions(page, panels);
  const explanations = createExplanationActions(page, panels, selection);
  const playbackControls = createPlaybackControls(simulation, page, selection);
  const queries = createQueries(simulation, page);
  const openings = new Openings(page);
  let designs: Designs | undefined;
  const loader = createRunLoader({
    openings,
    simulation,
    page,
    playbackControls,
    showAddress: environment.showAddress,
    shownAddress: environment.shownAddress,
    designs: async () => (designs ??= (await import("./designs.ts")).getDesigns(lab)),
    workshop: async () => (await import("./workshop/workshop.ts")).getWorkshop(lab),
    checkAttempt: async (rule) =>
      (await import("./challenges.ts")).getChallenges(lab).gradeOpenRun(rule),
  });
  const interventions = createInterventions(
    simulation,
    page,
    notifications,
    explanations,
    queries,
    loader,
  );
  const comparison = createComparisonActions({
    page,
    live,
    makeWorker: environment.makeWorker,
    now: environment.now,
    branchScript: queries.branchScript,
    toast: (text, tone) => notifications.toast(text, tone),
  });
  let canvasImage: CanvasImage | null = null;

  const hasEnded = (): boolean =>
    live.getState().time >= (page.getState().manifest?.recording?.duration ?? Infinity);
  const player = createPlayer({
    display: environment.display,
    time: () => live.getState().time,
    speed: () => page.getState().speed,
    reducedMotion: () => page.getState().reducedMotion,
    lagging: () => playbackControls.lagging,
    end: () => playbackControls.end,
    // A step that starts during a seek would start from the old time, and undo a seek into the past.
    waits: () => taps.answering || playbackControls.seeking !== null,
    onFrame: (wall) => simulation.frameRate.count(wall),
    async advance(to) {
      await simulation.request({ type: "advance", to, detailed: showsDetails(page.getState()) });
      playbackControls.arrive();
      if (hasEnded()) playbackControls.pause();
    },
  });
  playback.store.subscribe(({ phase }) => {
    if (phase !== "playing") return player.stop();
    if (!hasEnded()) return player.start();
    // A recording that has reached its end restarts from the beginning.
    void playbackControls.seek(0).then(() => simulation.playing && player.start());
  });

  const lab: Lab = {
    page,
    live,
    playback,
    taps,
    openings,
    appearance: createAppearanceActions(page),
    attempts: createAttempts(simulation),
    comparison,
    explanations,
    interventions,
    branches: createBranches(simulation, notifications, playbackControls),
    notifications,
    loader,
    overlays: createOverlayActions(page),
    panels,
    queries,
    sandbox: createSandboxActions(page),
    selection,
    tools: createToolActions(page),
    playbackControls,
    get canvasImage() {
      return canvasImage;
    },
    registerCanvasImage(offered) {
      canvasImage = offered;
      return () => {
        if (canvasImage === offered) canvasImage = null;
      };
    },
    preload: (opening) => simulation.preload(opening),
    makeChecker: environment.makeChecker,
    makeWorker: environment.makeWorker,
    another: () =>
      createLab({ ...environment, showAddress: () => undefined, shownAddress: () => null }),
    searchers: { cores: environment.cores, make: environment.makeSearcher },
  };
  return lab;
}
