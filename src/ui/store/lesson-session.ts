/** The state that the parts of the lesson player share. */
import { createStore, type StoreApi } from "zustand/vanilla";
import type { SceneLesson, ScenePart } from "../../lessons/catalog/lesson-scenes.ts";
import type { AttemptStatus, BranchFrame } from "../../worker/messages/frame.ts";
import type { Attempts } from "./attempts.ts";
import type { ChallengePlayer } from "./challenge-player.ts";
import type { ComparisonRun } from "./comparison-run.ts";
import type { WorkerLike } from "./port.ts";
import type { Interventions } from "./interventions.ts";
import type { RunLoader } from "./load-run.ts";
import type { Openings } from "./openings.ts";
import type { Queries } from "./queries.ts";
import type { Run } from "./run.ts";
import type { Position } from "./scene-positions.ts";
import type { AppearanceSlice } from "./slices/appearance.ts";
import type { NavigationSlice } from "./slices/navigation.ts";
import type { NotificationActions, NotificationsSlice } from "./slices/notifications.ts";
import type { Captions, PresenterSlice } from "./slices/presenter.ts";
import type { SceneSlice } from "./slices/scene.ts";
import type { SelectionSlice } from "./slices/selection.ts";
import type { SessionSlice } from "./slices/session.ts";
import type { ToolActions, ToolsSlice } from "./slices/tools.ts";
import type { PlaybackSlice } from "./slices/playback.ts";
import type { Playback } from "./playback.ts";
import type { PlaybackControls } from "./playback-controls.ts";
import type { Taps } from "./taps.ts";

/** A toy's runs at its last moment. */
export interface ToyEnding {
  /** The ID of the figure on the stage, if there is one. */
  readonly figure: string | null;
  readonly top: Run;
  readonly bottom: Run | undefined;
}

export interface LessonPlayerState extends Position {
  readonly id: string | null;
  /** The lesson as it's told at the learner's level. */
  readonly lesson: SceneLesson | null;
  /** The run that plays below the main run, or null if the scene shows only one. */
  readonly second: { readonly run: ComparisonRun; readonly opens: number } | null;
  /** The toy on the screen, with the slider values that the learner has chosen by parameter ID. */
  readonly toy: {
    readonly values: Readonly<Record<string, string>>;
    readonly paused: boolean;
    /** Set once the toy has reached its end. It stays during a replay. */
    readonly ending?: ToyEnding;
  } | null;
  /** Whether a change to one of the toy's sliders is being simulated. */
  readonly isToyBusy: boolean;
  /** Whether the simulation is playing the current step (beat) of the lesson. */
  readonly moving: boolean;
  /** Whether the run has reached the state that the caption describes. */
  readonly settled: boolean;
  /** Whether a link's exercise or final challenge is opening. The player passes through another step to get there. */
  readonly isOnTheWay?: boolean;
  /** Whether the learner asked to see the current step again, and so already knows how it ends. */
  readonly isReplay?: boolean;
  /**
   * The answer to the current question. `shown` is true if the learner revealed the answer instead of choosing it, and
   * `starred` is set if it was right on the first try.
   */
  readonly answer: {
    readonly option: number;
    readonly shown: boolean;
    readonly starred?: true;
  } | null;
  /** Whether presenter mode shows only the steps on the lesson's playlist, a shortened version for lectures. */
  readonly playList: boolean;
  /** The lecturer's captions, which replace the lesson's during a presentation. */
  readonly captions: Captions;
  /** The role-play in progress, or null if there is none. */
  readonly role: {
    /** The index of the current decision. After the last one, it's the number of decisions. */
    readonly decision: number;
    /** For each decision so far, the indexes of the choices that the learner has tried, in order. */
    readonly tried: readonly (readonly number[])[];
    /** The index of the choice whose outcome or reply is on the screen, or null while the question is. */
    readonly choice: number | null;
    /** The index of the latest decision at which the learner asked for the choices instead of typing. */
    readonly revealed?: number;
  } | null;
  /** The final challenge in progress, or null if there is none. */
  readonly challenge: ChallengePlayer | null;
  /** Whether the exercise's run will start without the learner pressing Play. */
  readonly startsItself: boolean;
  /** Whether that start is already counting down. Otherwise, it waits for the learner's next move. */
  readonly isStarting: boolean;
  /** The exercise in progress, or null if there is none. */
  readonly exercise: {
    readonly status: AttemptStatus | null;
    /** How many times the exercise has been started. */
    readonly attempt: number;
    /** The time at which the exercise's run opens, in simulated µs. */
    readonly began: number;
    /** The interventions in the exercise's own script. */
    readonly setup: BranchFrame["interventions"];
    /** Whether the run plays the lesson's solution, which earns nothing. */
    readonly isShown?: true;
  } | null;
}

/** The slices of the page's state that the lesson player reads or updates. */
type State = AppearanceSlice &
  NavigationSlice &
  NotificationsSlice &
  PresenterSlice &
  SceneSlice &
  SelectionSlice &
  SessionSlice &
  ToolsSlice &
  PlaybackSlice;

/** The parts of the lab that a lesson's scenes use. */
export interface LessonPlayerDependencies {
  readonly notifications: NotificationActions;
  readonly taps: Pick<Taps, "painted">;
  readonly page: StoreApi<State>;
  readonly live: StoreApi<Run>;
  readonly attempts: Attempts;
  readonly playback: Playback;
  readonly openings: Openings;
  readonly queries: Pick<Queries, "gradeRound">;
  makeWorker(): WorkerLike;
  readonly interventions: Pick<Interventions, "tryIntervene" | "adaptWith">;
  readonly loader: Pick<RunLoader, "open" | "address">;
  readonly tools: Pick<ToolActions, "setTool">;
  readonly playbackControls: Pick<
    PlaybackControls,
    "play" | "playing" | "playTo" | "pause" | "seek" | "toggle"
  >;
}

export class LessonSession {
  readonly state: StoreApi<LessonPlayerState> = createStore<LessonPlayerState>(() => ({
    id: null,
    lesson: null,
    second: null,
    toy: null,
    isToyBusy: false,
    startsItself: false,
    isStarting: false,
    scene: 0,
    part: 0,
    moving: false,
    settled: false,
    answer: null,
    exercise: null,
    role: null,
    challenge: null,
    playList: false,
    captions: {},
  }));
  /** A counter that increases with each interruption. */
  #generation = 0;

  constructor(readonly lab: LessonPlayerDependencies) {}

  get part(): ScenePart | null {
    const { lesson, scene, part } = this.state.getState();
    return lesson?.scenes[scene]?.parts[part] ?? null;
  }

  /** Returns a function that is true until the next interruption. Asynchronous playback checks it after each wait. */
  watch(): () => boolean {
    const generation = this.#generation;
    return () => generation === this.#generation;
  }

  /** Stops any asynchronous playback, as when the learner navigates. Returns {@link watch}'s function for what follows. */
  interrupt(): () => boolean {
    this.#generation++;
    return this.watch();
  }
}

/** Resolves after this many wall ms. */
export const wait = (ms: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, ms));
