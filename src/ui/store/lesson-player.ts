/**
 * Tracks the learner's position in a lesson and moves between its steps. A lesson consists of scenes, and each scene
 * consists of parts. A part is either a question or a beat, which is a narrated step of the simulation. The simulation
 * advances only when the learner moves on.
 */
import type { StoreApi } from "zustand/vanilla";
import { scenesLoader, type SceneLesson } from "../../lessons/catalog/lesson-scenes.ts";
import { splitIntoSegments, type SceneSegment } from "../../worker/messages/stops.ts";
import { BeatPlayer, type Approach } from "./beat-player.ts";
import { ExercisePlayer } from "./exercise-player.ts";
import {
  LessonSession,
  type LessonPlayerDependencies,
  type LessonPlayerState,
} from "./lesson-session.ts";
import { readPresentation, withPresentation } from "./presentation.ts";
import { progress } from "./progress.ts";
import { linkToScene } from "./routes.ts";
import {
  beatAt,
  CARD,
  formatPosition,
  nearestPosition,
  positionOf,
  stepFrom,
  type Position,
} from "./scene-positions.ts";
import { SceneRuns } from "./scene-runs.ts";
import { ToyPlayer } from "./toy-player.ts";

export class LessonPlayer {
  readonly state: StoreApi<LessonPlayerState>;
  readonly toy: ToyPlayer;
  readonly exercise: ExercisePlayer;
  readonly #session: LessonSession;
  readonly #runs: SceneRuns;
  readonly #beats: BeatPlayer;
  /** The lesson with both of its tracks, or null while no lesson is on the screen. */
  #source: SceneLesson | null = null;

  constructor(private readonly lab: LessonPlayerDependencies) {
    this.#session = new LessonSession(lab);
    this.state = this.#session.state;
    this.#runs = new SceneRuns(this.#session);
    this.#beats = new BeatPlayer(this.#session, this.#runs);
    this.toy = new ToyPlayer(this.#session, this.#runs);
    this.exercise = new ExercisePlayer(this.#session, this.#runs, this.toy);
    lab.page.subscribe((page, before) => {
      if (page.level !== before.level) this.#switchTrack();
    });
    lab.live.subscribe(({ time }) => {
      if (!this.toy.isSimulating) void this.state.getState().second?.run.follow(time);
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

  /** The second run that the current part shows, with its titles and results. At the summary, it's the last part's. */
  get beside(): SceneSegment["beside"] {
    const { lesson, scene, part } = this.state.getState();
    const current = lesson?.scenes[Math.max(0, scene)];
    const shown = current ?? lesson?.scenes.findLast(({ skipped }) => !skipped);
    return (
      shown && splitIntoSegments(shown).findLast(({ first }) => !current || first <= part)?.beside
    );
  }

  /**
   * Handles the Next button. If a step is playing, skips to its end. If a question is unanswered, reveals the answer.
   * Otherwise moves to the next step or question.
   */
  async next(): Promise<void> {
    const { lesson, moving, answer, scene, part } = this.state.getState();
    if (!lesson || scene >= lesson.scenes.length) return;
    const here = this.#session.part;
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

  choose(option: number): void {
    const { answer } = this.state.getState();
    const here = this.#session.part;
    if (here?.type !== "question" || answer?.shown || here.answers[option] === undefined) return;
    if (answer === null || !here.answers[answer.option]!.right)
      this.state.setState({ answer: { option, shown: false } });
  }

  /** Reveals the correct answer. */
  reveal(): void {
    const here = this.#session.part;
    if (here?.type !== "question") return;
    this.state.setState({
      answer: { option: here.answers.findIndex(({ right }) => right), shown: true },
    });
  }

  /** Discards the user's interventions and returns to the end of the current lesson step. */
  async restore(): Promise<void> {
    this.#runs.forget();
    const { scene, part } = this.state.getState();
    await this.#moveTo({ scene, part }, "end");
  }

  /** Stops playback and ends any exercise in progress. */
  leave(): void {
    this.#session.interrupt();
    this.#source = null;
    this.exercise.cancelStart();
    this.#runs.closeSecond();
    this.#runs.forget();
    this.lab.playbackControls.pause();
    if (this.state.getState().exercise) void this.lab.attempts.follow(null);
    this.state.setState({ moving: false, exercise: null, toy: null });
  }

  async #moveTo(wanted: Position, how: Approach): Promise<void> {
    const isCurrent = this.#session.interrupt();
    const { lesson, toy, moving } = this.state.getState();
    if (!lesson) return;
    const position = nearestPosition(lesson, wanted);
    const scene = lesson.scenes[position.scene];
    const part = scene?.parts[position.part];
    const isToy = part?.type === "beat" && part.sliders !== undefined;
    // Skipping a toy's Watch line keeps what the learner has already set.
    const kept = moving && part === this.#session.part ? toy : null;
    const paused = this.lab.page.getState().reducedMotion;
    this.exercise.cancelStart();
    this.toy.cancel();
    if (toy) this.lab.playbackControls.pause();
    if (this.state.getState().exercise) await this.lab.attempts.follow(null);
    this.lab.tools.setTool("point");
    this.state.setState({
      ...position,
      answer: null,
      exercise: null,
      toy: isToy ? (kept ?? { values: {}, paused }) : null,
      moving: false,
      settled: false,
    });
    if (!isCurrent()) return;
    const last = lesson.scenes.findLast(({ skipped }) => !skipped);
    if (scene) await this.#beats.play(scene, position.part, how);
    else if (position.scene < 0) await this.#beats.showCast(lesson.scenes[0]!);
    // If a link led straight to the end of the lesson, no run is open yet. Show the end of the last scene.
    else if (last && !this.#runs.isOpen) await this.#beats.play(last, last.parts.length - 1, "end");
    if (!isCurrent()) return;
    this.state.setState({ moving: false, settled: true });
    this.toy.start();
  }
}

const players = new WeakMap<LessonPlayerDependencies, LessonPlayer>();

/** Returns the lab's `LessonPlayer`, creating it on first use. */
export function getLessonPlayer(lab: LessonPlayerDependencies): LessonPlayer {
  const known = players.get(lab) ?? new LessonPlayer(lab);
  players.set(lab, known);
  return known;
}
