import { createStore, type StoreApi } from "zustand/vanilla";
import { createAttempts, type Attempts } from "./attempts.ts";
import { createComparisonActions, type ComparisonActions } from "./comparison.ts";
import { createInterventions, type Interventions } from "./interventions.ts";
import { createBranches, type Branches } from "./branches.ts";
import { createOpening, type Opening } from "./load-run.ts";
import { firstPage, type Page } from "./page.ts";
import type { Playback } from "./playback.ts";
import { createPlayer, type Display } from "./player.ts";
import type { WorkerLike } from "./port.ts";
import { createQueries, type Queries } from "./queries.ts";
import type { Run } from "./run.ts";
import { Simulation } from "./simulation.ts";
import { createAppearanceActions, type AppearanceActions } from "./slices/appearance.ts";
import { createExplanationActions, type ExplanationActions } from "./slices/explanations.ts";
import { createNotificationActions, type NotificationActions } from "./slices/notifications.ts";
import { createOverlayActions, type OverlayActions } from "./slices/overlays.ts";
import { createPanelActions, type PanelActions } from "./slices/panels.ts";
import { createSelectionActions, type SelectionActions } from "./slices/selection.ts";
import { createToolActions, type ToolActions } from "./slices/tools.ts";
import { Taps } from "./taps.ts";
import { createTransport, type PlaybackControls } from "./playback-controls.ts";

/** What the page brings along from the browser. */
export interface Environment {
  readonly makeWorker: () => WorkerLike;
  /** Makes a worker that judges histories. */
  readonly makeChecker: () => WorkerLike;
  /** Makes a worker that looks for bad runs. */
  readonly makeSearcher: () => WorkerLike;
  /** How many things the machine can do at once. */
  readonly cores: number;
  readonly display: Display;
  /** Wall ms. */
  readonly now: () => number;
  /**
   * Writes the address of what is open into the browser's address bar, from its `#` on. `before` replaces the address
   * there was, to which the way back leads.
   */
  readonly showAddress: (hash: string, before?: string) => void;
  readonly dark: boolean;
  readonly reducedMotion: boolean;
}

/** What can be taken away of the picture on the stage. */
export interface Picture {
  readonly canvas: HTMLCanvasElement;
  /** A standalone SVG document. */
  svg(): Promise<string>;
}

/** The lab: the page's state, and one member for each feature's actions. */
export interface Lab {
  /** What panels show; it changes a few times a second. */
  readonly page: StoreApi<Page>;
  /** The run after every frame, for what draws. */
  readonly live: StoreApi<Run>;
  readonly playback: Playback;
  readonly taps: Taps;

  readonly appearance: AppearanceActions;
  readonly attempts: Attempts;
  readonly comparison: ComparisonActions;
  readonly explanations: ExplanationActions;
  readonly interventions: Interventions;
  readonly branches: Branches;
  readonly notifications: NotificationActions;
  readonly opening: Opening;
  readonly overlays: OverlayActions;
  readonly panels: PanelActions;
  readonly queries: Queries;
  readonly selection: SelectionActions;
  readonly tools: ToolActions;
  readonly transport: PlaybackControls;

  /** The stage's picture, while there is one. */
  readonly picture: Picture | null;
  /** Makes a stage's picture available. Returns what ends that. */
  offerPicture(picture: Picture): () => void;
  makeChecker(): WorkerLike;
  /** A second laboratory, with a run of its own that no address names. */
  another(): Lab;
  /** What it takes to look for bad runs: so many workers, and what makes one. */
  readonly searchers: { readonly cores: number; make(): WorkerLike };
}

export function createLab(around: Environment): Lab {
  const page = createStore<Page>(() => firstPage(around.dark, around.reducedMotion));
  const taps = new Taps((callback) => around.display.request(callback));
  const simulation = new Simulation(page, around.makeWorker, around.now, taps);
  const { live, playback } = simulation;
  const notifications = createNotificationActions(page);
  const panels = createPanelActions(page);
  const selection = createSelectionActions(page, panels);
  const explanations = createExplanationActions(page, panels, selection);
  const transport = createTransport(simulation, page, selection);
  const queries = createQueries(simulation, page);
  const opening = createOpening({
    simulation,
    page,
    transport,
    showAddress: around.showAddress,
    checkAttempt: async (rule) => (await import("./challenges.ts")).challengesOf(lab).checker(rule),
  });
  const interventions = createInterventions(
    simulation,
    page,
    notifications,
    explanations,
    queries,
    opening,
  );
  const comparison = createComparisonActions({
    page,
    live,
    makeWorker: around.makeWorker,
    now: around.now,
    branchScript: queries.branchScript,
    toast: (text, tone) => notifications.toast(text, tone),
  });
  let picture: Picture | null = null;

  const hasEnded = (): boolean =>
    live.getState().time >= (page.getState().manifest?.recording?.duration ?? Infinity);
  const player = createPlayer({
    display: around.display,
    time: () => live.getState().time,
    speed: () => page.getState().speed,
    reducedMotion: () => page.getState().reducedMotion,
    end: () => transport.end,
    waits: () => taps.answering,
    async advance(to) {
      await simulation.request({ type: "advance", to });
      transport.arrive();
      if (hasEnded()) transport.pause();
    },
  });
  playback.store.subscribe(({ phase }) => {
    if (phase !== "playing") return player.stop();
    if (!hasEnded()) return player.start();
    // A recording that has ended plays again from its start.
    void transport.seek(0).then(() => simulation.playing && player.start());
  });

  const lab: Lab = {
    page,
    live,
    playback,
    taps,
    appearance: createAppearanceActions(page),
    attempts: createAttempts(simulation),
    comparison,
    explanations,
    interventions,
    branches: createBranches(simulation, notifications, transport),
    notifications,
    opening,
    overlays: createOverlayActions(page),
    panels,
    queries,
    selection,
    tools: createToolActions(page),
    transport,
    get picture() {
      return picture;
    },
    offerPicture(offered) {
      picture = offered;
      return () => {
        if (picture === offered) picture = null;
      };
    },
    makeChecker: around.makeChecker,
    another: () => createLab({ ...around, showAddress: () => undefined }),
    searchers: { cores: around.cores, make: around.makeSearcher },
  };
  return lab;
}
