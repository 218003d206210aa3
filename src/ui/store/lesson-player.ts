/**
 * Tracks the learner's position in a lesson and moves between its steps. A lesson consists of scenes, and each scene
 * consists of parts. A part is either a question or a beat, which is a narrated step of the simulation. The simulation
 * advances only when the learner moves on.
 */
import { createStore, type StoreApi } from "zustand/vanilla";
import {
  scenesLoader,
  type LessonScene,
  type SceneLesson,
  type Slider,
  type ScenePart,
} from "../../lessons/catalog/lesson-scenes.ts";
import type { AttemptStatus } from "../../worker/messages/frame.ts";
import {
  findStopTimes,
  splitIntoSegments,
  type SceneSegment,
} from "../../worker/messages/stops.ts";
import { linkToScene } from "./routes.ts";
import type { Attempts } from "./attempts.ts";
import { ComparisonRun } from "./comparison-run.ts";
import { ExerciseStarter } from "./exercise-starter.ts";
import type { WorkerLike } from "./port.ts";
import type { Interventions } from "./interventions.ts";
import type { RunLoader } from "./load-run.ts";
import { readPresentation, withPresentation } from "./presentation.ts";
import { progress } from "./progress.ts";
import { formatRejection } from "./rejection.ts";
import type { Run } from "./run.ts";
import {
  beatAt,
  CARD,
  formatPosition,
  nearestPosition,
  positionOf,
  stepFrom,
  type Position,
} from "./scene-positions.ts";
import type { AppearanceSlice } from "./slices/appearance.ts";
import type { NavigationSlice } from "./slices/navigation.ts";
import type { NotificationsSlice } from "./slices/notifications.ts";
import type { Captions, PresenterSlice } from "./slices/presenter.ts";
import type { SceneSlice } from "./slices/scene.ts";
import type { SelectionSlice } from "./slices/selection.ts";
import type { ToolActions, ToolsSlice } from "./slices/tools.ts";
import type { PlaybackSlice } from "./slices/playback.ts";
import type { Playback } from "./playback.ts";
import type { PlaybackControls } from "./playback-controls.ts";

/** How long playback pauses when a lesson step contains a `halt` instruction, in wall ms. */
const HALT_DURATION = 900;
/** How long the Watch line is on the screen before the motion starts, in wall ms. */
const WATCH_LEAD = 1_500;
/** How long a toy shows its result before it starts over, in wall ms. */
const TOY_REST = 3_000;
/** The least time between two simulations of a toy while its slider is dragged, in wall ms. */
const SLIDER_INTERVAL = 120;
const SLOWER = 0.5;

const wait = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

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
  } | null;
  /** Whether the simulation is playing the current step (beat) of the lesson. */
  readonly moving: boolean;
  /** Whether the run has reached the state that the caption describes. */
  readonly settled: boolean;
  /** The answer to the current question. `shown` is true if the learner revealed the answer instead of choosing it. */
  readonly answer: { readonly option: number; readonly shown: boolean } | null;
  /** Whether presenter mode shows only the steps on the lesson's playlist, a shortened version for lectures. */
  readonly playList: boolean;
  /** The lecturer's captions, which replace the lesson's during a presentation. */
  readonly captions: Captions;
  /** Whether the exercise's run will start without the learner pressing Play. */
  readonly startsItself: boolean;
  /** The exercise in progress, or null if there is none. */
  readonly exercise: {
    readonly status: AttemptStatus | null;
    /** How many times the exercise has been started. */
    readonly attempt: number;
    /** The time at which the exercise's run opens, in simulated µs. */
    readonly began: number;
  } | null;
}

/** “Rewind” goes back to this many simulated µs before the learner's last action. It is about one message delay. */
const REWIND_MARGIN = 100_000;

/** An exercise's speed while the learner may need to act, in simulated seconds per wall second. */
const EXERCISE_PACE = 0.25;
/** An exercise's speed while the learner is only waiting for the outcome. */
const WAITING_PACE = 1;
/** How long playback stays slow after an action so that the learner can see its effect, in simulated µs. */
const WATCH_DURATION = 1_000_000;

/** The exercise tools whose controls are next to the lesson's text. The other tools work by clicking the canvas. */
const OFF_CANVAS_TOOLS: ReadonlySet<string> = new Set(["client", "lie", "rule", "set"]);

/** A scene's run, which has already been simulated to its end. */
interface OpenRun {
  readonly scene: LessonScene;
  readonly segment: SceneSegment;
  /** One list per lesson step in `segment`. Each holds the end times of that step's instructions, in simulated µs. */
  readonly stops: readonly (readonly number[])[];
  readonly ways: ReadonlySet<string>;
}

/** The slices of the page's state that the lesson player reads or updates. */
type State = AppearanceSlice &
  NavigationSlice &
  NotificationsSlice &
  PresenterSlice &
  SceneSlice &
  SelectionSlice &
  ToolsSlice &
  PlaybackSlice;

/** The parts of the lab that a lesson's scenes use. */
export interface LessonPlayerDependencies {
  readonly page: StoreApi<State>;
  readonly live: StoreApi<Run>;
  readonly attempts: Attempts;
  readonly playback: Playback;
  makeWorker(): WorkerLike;
  readonly interventions: Pick<Interventions, "tryIntervene">;
  readonly loader: Pick<RunLoader, "open" | "address">;
  readonly tools: Pick<ToolActions, "setTool">;
  readonly playbackControls: Pick<
    PlaybackControls,
    "play" | "playTo" | "pause" | "seek" | "toggle"
  >;
}

export class LessonPlayer {
  readonly state: StoreApi<LessonPlayerState> = createStore<LessonPlayerState>(() => ({
    id: null,
    lesson: null,
    second: null,
    toy: null,
    startsItself: false,
    scene: 0,
    part: 0,
    moving: false,
    settled: false,
    answer: null,
    exercise: null,
    playList: false,
    captions: {},
  }));
  /** The lesson with both of its tracks, or null while no lesson is on the screen. */
  #source: SceneLesson | null = null;
  #open: OpenRun | null = null;
  /** The time to return to while a slider's change is being simulated, in simulated µs. */
  #toyTime: number | null = null;
  readonly #starter: ExerciseStarter;
  /**
   * A counter that increases whenever the learner navigates. Asynchronous playback stops if the counter has changed
   * since it began.
   */
  #generation = 0;

  constructor(private readonly lab: LessonPlayerDependencies) {
    this.#starter = new ExerciseStarter(() => lab.playbackControls.play());
    lab.playback.store.subscribe(({ phase }) => {
      if (phase !== "playing" || !this.state.getState().startsItself) return;
      this.#starter.cancel();
      this.state.setState({ startsItself: false });
    });
    lab.page.subscribe((page, before) => {
      if (page.level !== before.level) this.#switchTrack();
      if (page.selected !== before.selected) this.#starter.postpone();
    });
    lab.attempts.onFollowed((status) => {
      const { exercise: own } = this.state.getState();
      if (status.type === "task" && status.actions > (own?.status?.actions ?? 0))
        this.#starter.moved();
      if (status.type === "task" && status.rejected) this.#starter.cancel();
      if (status.type === "task" && own) this.state.setState({ exercise: { ...own, status } });
      const { id, scene, exercise } = this.state.getState();
      if (id !== null && exercise?.status?.met)
        progress.done({ lesson: id, what: "turn", id: String(scene + 1) });
    });
    lab.live.subscribe(({ time }) => {
      this.#setPace(time);
      if (this.#toyTime === null) void this.state.getState().second?.run.follow(time);
    });
  }

  #trackOf(source: SceneLesson): SceneLesson {
    return this.lab.page.getState().level === "five" ? source.child! : source;
  }

  /** Switches between the student's and the child's track, and moves to the nearest part that the new track has. */
  #switchTrack(): void {
    const state = this.state.getState();
    const lesson = this.#source && this.#trackOf(this.#source);
    if (!lesson || lesson === state.lesson) return;
    const position = nearestPosition(lesson, { scene: state.scene, part: state.part });
    const moves = position.scene !== state.scene || position.part !== state.part;
    const endsExercise = state.exercise !== null && !lesson.scenes[state.scene]?.turn;
    this.state.setState({ lesson, answer: null });
    if (state.exercise && !endsExercise) this.state.setState(position);
    else if (moves || endsExercise) void this.#moveTo(position, "end");
  }

  /** Opens a lesson at a position such as `2.3`, or at the beginning if `at` is null. */
  async enter(id: string, at: string | null): Promise<void> {
    const fetch = scenesLoader(id);
    if (!fetch) return;
    const { present, level, playList, captions } = readPresentation(this.lab.loader.address);
    const { route } = this.lab.page.getState();
    const source = await fetch();
    // The learner may have left while the lesson was downloading.
    if (this.lab.page.getState().route !== route) return;
    const known = this.state.getState().id === id;
    const { left } = this.lab.page.getState();
    this.lab.page.setState({ left: null, ...(level && { level }) });
    this.#source = source;
    const lesson = this.#trackOf(source);
    // Keep the lecturer's playlist and captions across a visit to the lab.
    this.state.setState({
      id,
      lesson,
      ...((present || !known) && { playList, captions }),
    });
    // When the learner returns from the lab, jump to the end of the step that they left instead of replaying it.
    if (known && left?.lesson === id && left.at === at) return this.restore();
    const position = positionOf(lesson, at ?? "");
    await this.#moveTo(position ?? CARD, "play");
  }

  /** Returns the URL hash of the current position. A lecturer's link also includes the presentation settings. */
  link(audience: "lecturer" | "class"): string {
    const { id, lesson, scene, part, playList, captions } = this.state.getState();
    if (id === null || !lesson) return this.lab.loader.address;
    const hash = linkToScene(
      id,
      scene === CARD.scene ? null : formatPosition(lesson, { scene, part }),
    );
    if (audience === "class") return hash;
    const { presenter: present, level } = this.lab.page.getState();
    return withPresentation(hash, { present, playList, captions, level: present ? level : null });
  }

  /** The position of the step whose caption is shown, such as `2.3` for the third step of the second scene. */
  get beat(): string | null {
    const state = this.state.getState();
    return state.lesson && beatAt(state.lesson, state);
  }

  /** The caption below the canvas. In a presentation, the lecturer's caption takes precedence. */
  get caption(): string {
    const { lesson, scene, part, captions } = this.state.getState();
    const parts = lesson?.scenes[scene]?.parts.slice(0, part + 1);
    if (!parts) return (scene < 0 && lesson?.opening.caption) || "Lesson complete";
    const own = this.lab.page.getState().presenter ? captions[this.beat!] : undefined;
    const beats = parts.filter((entry) => entry.type === "beat");
    return own ?? beats.findLast(({ skipped }) => !skipped)?.caption ?? "";
  }

  get part(): ScenePart | null {
    const { lesson, scene, part } = this.state.getState();
    return lesson?.scenes[scene]?.parts[part] ?? null;
  }

  /** The second run that the current part shows, with its titles and results. At the summary, it's the last part's. */
  get beside(): SceneSegment["beside"] {
    const { lesson, scene, part } = this.state.getState();
    const current = lesson?.scenes[Math.max(0, scene)];
    const shown = current ?? lesson?.scenes.findLast(({ skipped }) => !skipped);
    return (
      shown && splitIntoSegments(shown).findLast(({ first }) => !current || first <= part)?.beside
    );
  }

  /** The tools that the current exercise allows, or null outside an exercise. */
  get tools(): readonly string[] | null {
    const { lesson, scene, exercise } = this.state.getState();
    return (exercise && lesson?.scenes[scene]?.turn?.tools) ?? null;
  }

  /**
   * Handles the Next button. If a step is playing, skips to its end. If a question is unanswered, reveals the answer.
   * Otherwise moves to the next step or question.
   */
  async next(): Promise<void> {
    const { lesson, moving, answer, scene, part } = this.state.getState();
    if (!lesson || scene >= lesson.scenes.length) return;
    const here = this.part;
    if (moving) return this.#moveTo({ scene, part }, "end");
    if (here?.type === "question" && answer === null) return this.reveal();
    if (this.atEndOfScene) this.#finish(scene);
    return this.#step(1);
  }

  /** Whether the current part is the last one of its scene at the learner's level. */
  get atEndOfScene(): boolean {
    const { lesson, scene, part } = this.state.getState();
    return part === lesson?.scenes[scene]?.parts.findLastIndex(({ skipped }) => !skipped);
  }

  async #step(by: 1 | -1): Promise<void> {
    const state = this.state.getState();
    const playList = state.playList && this.lab.page.getState().presenter;
    const position = state.lesson && stepFrom(state.lesson, state, by, playList);
    if (position) await this.#moveTo(position, by === 1 ? "play" : "end");
  }

  /** Records a scene as completed, and the lesson too if all of its scenes are now complete. */
  #finish(scene: number): void {
    const { id, lesson } = this.state.getState();
    if (id === null || !lesson) return;
    progress.done({ lesson: id, what: "scene", id: String(scene + 1) });
    const seen = new Set(progress.of(id, "scene").map((entry) => entry.id));
    if (lesson.scenes.every(({ skipped }, i) => skipped || seen.has(String(i + 1))))
      progress.done({ lesson: id, what: "lesson", id });
  }

  back(): Promise<void> {
    return this.#step(-1);
  }

  /** Replays the current step of the lesson at half speed. On a question, replays the step before it. */
  async again(): Promise<void> {
    const { lesson, scene, part } = this.state.getState();
    const { parts = [] } = lesson?.scenes[scene] ?? {};
    for (let i = part; i >= 0; i--) {
      const current = parts[i];
      if (current?.type === "beat" && current.moves.length > 0 && !current.skipped)
        return this.#moveTo({ scene, part: i }, "slower");
    }
  }

  goTo(scene: number): Promise<void> {
    return this.#moveTo({ scene, part: 0 }, "play");
  }

  /** Highlights these nodes on the opening card. An empty list shows all nodes normally. */
  introduce(nodes: readonly string[]): void {
    const { staged } = this.lab.page.getState();
    if (!staged || this.state.getState().scene >= 0) return;
    const light = nodes.length > 0 ? { nodes, ways: [], only: true } : null;
    this.lab.page.setState({ staged: { ...staged, light } });
  }

  /**
   * Sets one of the toy's sliders. The runs are simulated again from the start with the new value, so this also works
   * for a parameter that can't change during a run. Playback continues from the same time. Of the values that arrive
   * during a simulation, as they do while a slider is dragged, only the latest is simulated next.
   */
  async setSlider(parameter: string, value: string): Promise<void> {
    const { toy } = this.state.getState();
    const { part, lab } = this;
    if (!toy || part?.type !== "beat" || !part.run) return;
    this.state.setState({ toy: { ...toy, values: { ...toy.values, [parameter]: value } } });
    // A simulation is in progress, and the loop below picks up the new value after it.
    if (this.#toyTime !== null) return;
    const generation = ++this.#generation;
    const time = (this.#toyTime = lab.live.getState().time);
    const { script, beside } = part.run;
    this.#open = null;
    let values: Readonly<Record<string, string>> = toy.values;
    const changesFor = (other: Slider["runs"]) => ({
      parameters: Object.fromEntries(
        Object.entries(values).filter(([id]) =>
          part.sliders?.some((slider) => slider.parameter === id && slider.runs !== other),
        ),
      ),
    });
    while (values !== this.state.getState().toy!.values) {
      values = this.state.getState().toy!.values;
      const [rejection, failure] = await Promise.all([
        lab.loader.open({ script, quiet: true, changes: changesFor("bottom") }),
        beside && this.state.getState().second?.run.open(beside.script, changesFor("top"), time),
      ]);
      if (generation !== this.#generation) return;
      const notice = rejection ? formatRejection(rejection) : failure;
      if (notice) lab.page.setState({ notice });
      await lab.playbackControls.seek(time);
      // Leave each result on the screen for a moment while the slider is still moving.
      await wait(SLIDER_INTERVAL);
      if (generation !== this.#generation) return;
    }
    this.#toyTime = null;
    void this.#loopToy();
  }

  /** Pauses or resumes the toy. */
  toggleToy(): void {
    const { toy } = this.state.getState();
    if (!toy) return;
    this.state.setState({ toy: { ...toy, paused: !toy.paused } });
    if (this.#toyTime !== null) return;
    this.#generation++;
    if (toy.paused) void this.#loopToy(0);
    else this.lab.playbackControls.pause();
  }

  /** Plays the toy over and over. `firstRest` is how long to wait if it's already at its end, in wall ms. */
  async #loopToy(firstRest = TOY_REST): Promise<void> {
    const generation = this.#generation;
    const { lesson, scene } = this.state.getState();
    const { part, lab } = this;
    if (part?.type !== "beat" || !part.run) return;
    const [move] = part.moves;
    if (!move || !("to" in move && "at" in move.to)) return;
    const runs = (): boolean =>
      generation === this.#generation && this.state.getState().toy?.paused === false;
    for (let rest = firstRest; runs(); rest = TOY_REST) {
      if (lab.live.getState().time >= move.to.at) {
        await wait(rest);
        if (runs()) await lab.playbackControls.seek(part.run.opens);
      }
      if (!runs()) return;
      const arrived = await lab.playbackControls.playTo(
        move.to.at,
        move.pace ?? lesson!.scenes[scene]!.pace,
      );
      // Something else paused the run, such as a press on the canvas.
      if (!arrived && runs()) return this.toggleToy();
    }
  }

  choose(option: number): void {
    const { answer } = this.state.getState();
    const here = this.part;
    if (here?.type !== "question" || answer?.shown || here.answers[option] === undefined) return;
    if (answer === null || !here.answers[answer.option]!.right)
      this.state.setState({ answer: { option, shown: false } });
  }

  /** Reveals the correct answer. */
  reveal(): void {
    const here = this.part;
    if (here?.type !== "question") return;
    this.state.setState({
      answer: { option: here.answers.findIndex(({ right }) => right), shown: true },
    });
  }

  /** Discards the user's interventions and returns to the end of the current lesson step. */
  async restore(): Promise<void> {
    this.#open = null;
    const { scene, part } = this.state.getState();
    await this.#moveTo({ scene, part }, "end");
  }

  /** Opens the scene's exercise. Its run then starts by itself, as {@link ExerciseStarter} describes. */
  async startExercise(): Promise<void> {
    const { lab } = this;
    const { lesson, scene } = this.state.getState();
    const task = lesson?.scenes[scene]?.turn;
    const { staged } = lab.page.getState();
    if (!task || !staged) return;
    this.#generation++;
    this.#open = null;
    this.#starter.cancel();
    this.#closeSecond();
    this.#toyTime = null;
    this.state.setState({ toy: null });
    lab.playbackControls.pause();
    lab.page.setState({ selected: null });
    const rejection = await lab.loader.open({ script: task.script, quiet: true });
    if (rejection) return lab.page.setState({ notice: formatRejection(rejection) });
    await lab.attempts.follow({ type: "task", task });
    const { shows, board, flags } = lesson!.scenes[scene]!;
    // Some scenes show a figure in place of the canvas. If the exercise requires clicking the canvas, move that figure
    // to the side.
    const beside = task.tools.some((tool) => !OFF_CANVAS_TOOLS.has(tool.split(" ")[0]!));
    lab.page.setState({
      staged: {
        ...staged,
        since: null,
        light: null,
        shows: beside ? null : shows,
        board,
        flags,
        figures: task.figures ?? (beside && shows !== null ? [shows] : []),
      },
      speed: task.pace ?? EXERCISE_PACE,
      tool: task.tools.some((tool) => tool === "partition" || tool === "stall |")
        ? "partition"
        : "point",
      overTcp: task.tools.includes("stall |"),
    });
    const attempt = (this.state.getState().exercise?.attempt ?? 0) + 1;
    const began = lab.live.getState().time;
    this.state.setState({ exercise: { status: null, attempt, began }, moving: false });
    this.#armStarter();
  }

  #armStarter(): void {
    const { lesson, scene, exercise } = this.state.getState();
    const task = exercise && lesson?.scenes[scene]?.turn;
    const startsItself = !this.lab.page.getState().reducedMotion;
    if (task && startsItself) this.#starter.arm(task, this.lab.live.getState().time);
    this.state.setState({ startsItself });
  }

  /** Sets an exercise's speed: slow while there is something to do or watch, and faster afterward. */
  #setPace(time: number): void {
    const { lesson, scene, exercise } = this.state.getState();
    const task = exercise && lesson?.scenes[scene]?.turn;
    if (!task || task.pace !== null) return;
    const busy = Math.max(task.acts, this.#lastIntervention ?? 0) + WATCH_DURATION;
    const speed = time < busy ? EXERCISE_PACE : WAITING_PACE;
    if (this.lab.page.getState().speed !== speed) this.lab.page.setState({ speed });
  }

  /** The time of the last intervention by the learner or the exercise's script, in simulated µs, or null if none. */
  get #lastIntervention(): number | null {
    const { exercise } = this.state.getState();
    const { rows, event } = this.lab.live.getState();
    const done = rows.all.findLast(({ id, type }) => type === "intervention" && id <= event);
    return exercise && done && done.time >= exercise.began ? done.time : null;
  }

  /**
   * Takes back the learner's last action and rewinds to just before it, so that they can act earlier or later, or try
   * something else. Starts over if they haven't acted.
   */
  async goBack(): Promise<void> {
    const { lab } = this;
    const { exercise } = this.state.getState();
    if (!exercise || lab.live.getState().undo.undo === null) return this.startExercise();
    const generation = this.#generation;
    lab.playbackControls.pause();
    lab.page.setState({ selected: null });
    await lab.attempts.takeBack(REWIND_MARGIN, exercise.began);
    if (generation === this.#generation) this.#armStarter();
  }

  /** Plays or pauses the exercise, or rewinds it if its time is up or the attempt was rejected. */
  async toggleExercise(): Promise<void> {
    const { lesson, scene, exercise } = this.state.getState();
    const ends = lesson?.scenes[scene]?.turn?.ends ?? Infinity;
    if (this.lab.live.getState().time > ends || exercise?.status?.rejected) await this.goBack();
    else this.lab.playbackControls.toggle();
  }

  /** Restarts the exercise and plays its solution. */
  async showSolution(): Promise<void> {
    const { lesson, scene } = this.state.getState();
    const { solution = [] } = lesson?.scenes[scene]?.turn ?? {};
    await this.startExercise();
    if (await this.lab.interventions.tryIntervene(solution.join("; ")))
      this.lab.playbackControls.play();
  }

  /** Stops playback and ends any exercise in progress. */
  leave(): void {
    this.#generation++;
    this.#source = null;
    this.#starter.cancel();
    this.#closeSecond();
    this.#open = null;
    this.lab.playbackControls.pause();
    if (this.state.getState().exercise) void this.lab.attempts.follow(null);
    this.state.setState({ moving: false, exercise: null, toy: null });
  }

  async #moveTo(wanted: Position, how: "play" | "slower" | "end"): Promise<void> {
    const generation = ++this.#generation;
    const { lesson, toy } = this.state.getState();
    if (!lesson) return;
    const position = nearestPosition(lesson, wanted);
    const scene = lesson.scenes[position.scene];
    this.#starter.cancel();
    this.#toyTime = null;
    if (toy) this.lab.playbackControls.pause();
    if (this.state.getState().exercise) await this.lab.attempts.follow(null);
    this.lab.tools.setTool("point");
    this.state.setState({
      ...position,
      answer: null,
      exercise: null,
      toy: null,
      moving: false,
      settled: false,
    });
    if (generation !== this.#generation) return;
    const last = lesson.scenes.findLast(({ skipped }) => !skipped);
    if (scene) await this.#play(scene, position.part, how);
    else if (position.scene < 0) await this.#showCast(lesson.scenes[0]!);
    // If a link led straight to the end of the lesson, no run is open yet. Show the end of the last scene.
    else if (last && !this.#open) await this.#play(last, last.parts.length - 1, "end");
    if (generation !== this.#generation) return;
    const { part } = this;
    const paused = this.lab.page.getState().reducedMotion;
    const isToy = part?.type === "beat" && part.sliders !== undefined;
    this.state.setState({
      moving: false,
      settled: true,
      toy: isToy ? { values: {}, paused } : null,
    });
    if (isToy) void this.#loopToy();
  }

  /** Shows the first scene before anything has happened, as the picture for the opening card. */
  async #showCast(scene: LessonScene): Promise<void> {
    const generation = this.#generation;
    const { beside: _beside, ...single } = scene;
    const run = await this.#openRun(single, 0);
    if (run === null || generation !== this.#generation) return;
    this.lab.playbackControls.pause();
    this.#show(
      { ...scene, parts: [], figures: [], shows: null, flags: [] },
      0,
      run,
      run.segment.opens,
    );
    await this.lab.playbackControls.seek(run.segment.opens);
  }

  async #play(scene: LessonScene, index: number, how: "play" | "slower" | "end"): Promise<void> {
    const generation = this.#generation;
    const run = await this.#openRun(scene, index);
    if (run === null || generation !== this.#generation) return;
    const { stops, segment } = run;
    const part = scene.parts[index]!;
    const offset = index - segment.first;
    const before = stops.slice(0, offset).flat().at(-1) ?? segment.opens;
    const own = stops[offset]!;
    const played = stops.findLastIndex((ends, i) => i <= offset && ends.length > 0);
    const since = stops.slice(0, Math.max(0, played)).flat().at(-1) ?? segment.opens;
    this.#show(scene, index, run, since);
    const plays = how !== "end" && own.length > 0 && !this.lab.page.getState().reducedMotion;
    // The previous step may still be playing if the learner skipped the rest of it.
    this.lab.playbackControls.pause();
    await this.lab.playbackControls.seek(plays ? before : (own.at(-1) ?? before));
    if (!plays || part.type !== "beat" || generation !== this.#generation) return;
    this.state.setState({ moving: true });
    await wait(WATCH_LEAD);
    // A toy starts its loop once this step has settled.
    if (part.sliders || generation !== this.#generation) return;
    let at = 0;
    for (const move of part.moves) {
      if ("halt" in move) await wait(HALT_DURATION);
      else {
        const pace = (move.pace ?? scene.pace) * (how === "slower" ? SLOWER : 1);
        const arrived = await this.lab.playbackControls.playTo(own[at++]!, pace);
        // The user interrupted playback. Jump to the end of the step, because the caption describes that state.
        if (!arrived && generation === this.#generation) return this.#play(scene, index, "end");
      }
      if (generation !== this.#generation) return;
    }
  }

  /**
   * Sets up the canvas and its highlights for one step or question of a scene. A question keeps the highlights of the
   * step before it.
   */
  #show(
    { stage, phoneStage, parts, figures, shows, board, flags, rings }: LessonScene,
    part: number,
    run: OpenRun,
    since: number,
  ): void {
    const { opens } = run.segment;
    const beat = parts.slice(0, part + 1).findLast((entry) => entry.type === "beat");
    this.lab.page.setState({
      staged: {
        places: stage,
        phonePlaces: phoneStage,
        ways: run.ways,
        span: { from: opens, to: run.stops.flat().at(-1) ?? opens + 1 },
        since,
        rings,
        light: beat?.light ?? null,
        figures: beat?.figures ?? figures,
        shows: beat?.shows === undefined ? shows : beat.shows,
        board: beat?.board === undefined ? board : beat.board,
        flags: beat?.flags ?? flags,
      },
    });
  }

  /**
   * Opens the simulation run for the scene's step at index `part`, and computes the times at which playback pauses.
   * Reuses the open run if the user hasn't changed it.
   */
  async #openRun(scene: LessonScene, part: number): Promise<OpenRun | null> {
    const { lab } = this;
    const segment = splitIntoSegments(scene).findLast(({ first }) => first <= part)!;
    const open = this.#open;
    const isOpen = open?.scene === scene && open.segment.first === segment.first;
    if (isOpen && lab.live.getState().undo.undo === null) return open;
    lab.page.setState({ staged: null });
    const generation = this.#generation;
    this.#open = null;
    const rejection = await lab.loader.open({ script: segment.script, quiet: true });
    // Give up if the learner navigated while the run was loading, because the run may be incomplete.
    if (generation !== this.#generation) return null;
    if (rejection) {
      lab.page.setState({ missing: formatRejection(rejection) });
      return null;
    }
    const rows = lab.live.getState().rows.all;
    const stops = findStopTimes(segment, rows);
    const otherRows = await this.#openSecond(segment, stops.flat().at(-1) ?? segment.opens);
    if (generation !== this.#generation) return null;
    const sent = [...rows, ...otherRows].filter(({ type }) => type === "send");
    return (this.#open = {
      scene,
      segment,
      stops,
      ways: new Set(sent.map(({ node, peer }) => `${node}>${peer}`)),
    });
  }

  /** Opens a segment's second run, if it has one, and returns that run's events up to `end`, in simulated µs. */
  async #openSecond({ beside, opens }: SceneSegment, end: number): Promise<Run["rows"]["all"]> {
    if (!beside) {
      this.#closeSecond();
      return [];
    }
    const fail = (why: string): void =>
      this.lab.page.setState({ notice: `Couldn’t show the second run: ${why}` });
    const run =
      this.state.getState().second?.run ??
      new ComparisonRun(this.lab.makeWorker(), () => performance.now(), fail);
    this.state.setState({ second: { run, opens } });
    const why = await run.open(beside.script, {}, end);
    if (why !== null && this.state.getState().second?.run === run) fail(why);
    return run.live.getState().rows.all;
  }

  #closeSecond(): void {
    this.state.getState().second?.run.close();
    this.state.setState({ second: null });
  }
}

const players = new WeakMap<LessonPlayerDependencies, LessonPlayer>();

/** Returns the lab's `LessonPlayer`, creating it on first use. */
export function getLessonPlayer(lab: LessonPlayerDependencies): LessonPlayer {
  const known = players.get(lab) ?? new LessonPlayer(lab);
  players.set(lab, known);
  return known;
}
