/**
 * Tracks the learner's position in a lesson and moves between its steps. A lesson consists of scenes, and each scene
 * consists of parts. A part is either a question or a beat, which is a narrated step of the simulation. The simulation
 * advances only when the learner moves on.
 */
import type { StoreApi } from "zustand/vanilla";
import type { Part } from "../../course/lectures/lecture.ts";
import type { Question, SceneLesson } from "../../lessons/catalog/lesson-scenes.ts";
import { splitIntoSegments, type SceneSegment } from "../../worker/messages/stops.ts";
import { namesAt } from "../../worker/messages/names.ts";
import { BeatPlayer, type Approach } from "./beat-player.ts";
import type { ChallengePlayer } from "./challenge-player.ts";
import type { ExercisePlayer } from "./exercise-player.ts";
import {
  LessonSession,
  type LessonPlayerDependencies,
  type LessonPlayerState,
} from "./lesson-session.ts";
import type { LessonEvents } from "./lesson-events.ts";
import { isCustomLesson, lessonLoader, LessonLinkError, preloadedLesson } from "./lesson-loader.ts";
import { readPresentation, withPresentation } from "./presentation.ts";
import { progress } from "./progress.ts";
import { EXERCISE, FINAL_CHALLENGE, linkToExercise, linkToScene, readAddress } from "./routes.ts";
import {
  beatAt,
  CARD,
  formatPosition,
  hasTurn,
  nearestPosition,
  positionOf,
  stepFrom,
  type Position,
} from "./scene-positions.ts";
import type { RolePlayer } from "./role-player.ts";
import { SceneRuns, type OpenRun } from "./scene-runs.ts";
import { predictionId } from "./stars.ts";
import { ToyPlayer } from "./toy-player.ts";
import { loadReporting } from "./lost-files.ts";

export class LessonPlayer {
  readonly state: StoreApi<LessonPlayerState>;
  readonly toy: ToyPlayer;
  /** Plays exercises. It loads when the first one starts. */
  exercise: ExercisePlayer | null = null;
  /** Plays role-plays. It loads when the first one starts. */
  role: RolePlayer | null = null;
  /** The final challenge that was opened last. It keeps its plans while the learner rereads the lesson. */
  #challenge: ChallengePlayer | null = null;
  readonly #session: LessonSession;
  readonly #runs: SceneRuns;
  readonly #beats: BeatPlayer;
  /** The lesson with both of its tracks, or null while no lesson is on the screen. */
  #source: SceneLesson | null = null;
  /** The scenes that the lecture shows, if the lesson is a part of one. */
  #lectureScenes: readonly number[] | undefined;
  /** The scenes of the open lesson that were finished during this visit. A custom lesson has no other record of them. */
  readonly #finished = new Set<string>();
  /** The questions that were answered or revealed during this visit. Going back doesn't give a second first try. */
  readonly #answered = new Set<string>();
  /** The scenes whose exercise was opened during this visit. */
  readonly #attempted = new Set<string>();
  readonly #listeners = new Set<(type: keyof LessonEvents, value: unknown) => void>();

  constructor(private readonly lab: LessonPlayerDependencies) {
    this.#session = new LessonSession(lab);
    this.state = this.#session.state;
    this.#runs = new SceneRuns(this.#session);
    this.#beats = new BeatPlayer(this.#session, this.#runs);
    this.toy = new ToyPlayer(this.#session, this.#runs);
    lab.page.subscribe((page, before) => {
      if (page.level !== before.level) this.#switchTrack();
    });
    this.state.subscribe(({ id, scene, exercise }, before) => {
      if (id !== before.id) this.#finished.clear();
      if (exercise?.status?.met && !before.exercise?.status?.met && !("isShown" in exercise))
        this.#report("complete", { scene: scene + 1, what: "exercise" });
    });
    lab.live.subscribe(({ time }) => {
      if (!this.toy.isSimulating) void this.state.getState().second?.run.follow(time);
    });
  }

  /** Whether the player has entered a lesson. Until it has, the state still holds the previous position. */
  get hasEntered(): boolean {
    return this.#source !== null;
  }

  /** The open run of the current scene. It's null in an exercise and while a run loads. */
  get run(): OpenRun | null {
    return this.#runs.current;
  }

  /** Subscribes to the learner's answers or completions. Returns a function that unsubscribes. */
  on(event: keyof LessonEvents, listener: (value: unknown) => void): () => void {
    const filtered = (type: string, value: unknown): void => {
      if (type === event) listener(value);
    };
    this.#listeners.add(filtered);
    return () => this.#listeners.delete(filtered);
  }

  #report<E extends keyof LessonEvents>(
    type: E,
    details: Omit<LessonEvents[E], "lesson" | "title">,
  ): void {
    const { id, lesson } = this.state.getState();
    const value = { lesson: isCustomLesson(id!) ? "custom" : id, title: lesson!.title, ...details };
    for (const listener of this.#listeners) listener(type, value);
  }

  #trackOf(source: SceneLesson): SceneLesson {
    if (this.lab.page.getState().level !== "five") return source;
    // Without a story, the canvas would use a child's names next to the student's text.
    if (!source.child) this.lab.page.setState({ level: "student" });
    return source.child ?? source;
  }

  /** Switches between the student's and the child's track, and moves to the nearest part that the new track has. */
  #switchTrack(): void {
    const state = this.state.getState();
    const lesson = this.#source && this.#trackOf(this.#source);
    if (!lesson || lesson === state.lesson) return;
    const position = nearestPosition(lesson, { scene: state.scene, part: state.part });
    const moves = position.scene !== state.scene || position.part !== state.part;
    const endsExercise =
      (state.exercise ?? state.role ?? state.challenge) && !hasTurn(lesson, state.scene);
    this.state.setState({ lesson, answer: null });
    if (state.exercise && !endsExercise) this.state.setState(position);
    else if (moves || endsExercise) void this.#moveTo(position, "end");
    if (endsExercise) this.lab.notifications.toast("This level doesn’t have that exercise.");
  }

  /** Opens a lesson at a position such as `2.3`, or at the beginning if `at` is null. */
  async enter(id: string, at: string | null): Promise<void> {
    const { present, level, playList, captions } = readPresentation(this.lab.loader.address);
    const { play } = readAddress(this.lab.loader.address);
    const { route, lecture } = this.lab.page.getState();
    // The previous lesson stays on the screen while this one loads, so it has to count as busy.
    if (this.state.getState().id !== id) this.state.setState({ settled: false });
    let source = preloadedLesson(id);
    let part: Part | null = null;
    try {
      if (lecture) part = await (await this.#tour()).partAt(this.lab, lecture);
      const load = lessonLoader(id);
      if (load)
        source ??= await loadReporting(this.lab.page, "Couldn’t load the lesson’s text.", load);
    } catch (error) {
      if (!(error instanceof LessonLinkError)) throw error;
      if (this.lab.page.getState().route !== route) return;
      this.state.setState({ id: null, lesson: null });
      this.lab.page.setState({ notice: error.message, staged: null });
    } finally {
      // By then, the move below counts as an opening.
      queueMicrotask(() => this.lab.openings.entered(route));
    }
    // The learner may have left while the lesson was downloading.
    if (!source || this.lab.page.getState().route !== route) return;
    const known = this.state.getState().id === id;
    const { left } = this.lab.page.getState();
    this.lab.page.setState({ left: null, ...(level && { level }) });
    this.#source = source;
    this.#lectureScenes = part?.type === "lesson" ? part.scenes : undefined;
    const exercise = at?.endsWith(EXERCISE) ? Number.parseInt(at) - 1 : -1;
    const isFinal = at === FINAL_CHALLENGE;
    // The child's story has only some of the exercises, and no final challenge.
    if (
      isFinal
        ? this.#trackOf(source) !== source
        : hasTurn(source, exercise) && !hasTurn(this.#trackOf(source), exercise)
    ) {
      this.#source = null;
      this.lab.page.setState({ level: "student" });
      this.#source = source;
    }
    const lesson = this.#trackOf(source);
    const position = positionOf(lesson, at ?? "") ?? CARD;
    const isOnTheWay = isFinal || hasTurn(lesson, exercise);
    // Keep the lecturer's playlist and captions across a visit to the lab.
    this.state.setState({
      id,
      lesson,
      isOnTheWay,
      ...(!known && position),
      ...((present || !known || Object.keys(captions).length > 0) && { playList, captions }),
    });
    if (isOnTheWay)
      return (isFinal ? this.startChallenge() : this.goToExercise(exercise)).finally(() => {
        if (this.lab.page.getState().route === route) this.state.setState({ isOnTheWay: false });
      });
    // When the learner returns from the lab, jump to the end of the step that they left instead of replaying it.
    if (known && left?.lesson === id && left.at === at) return this.restore();
    await this.#moveTo(position, play === false ? "end" : "play");
  }

  #tour() {
    return loadReporting(
      this.lab.page,
      "Couldn’t load the lecture.",
      () => import("./lectures/tour.ts"),
    );
  }

  /**
   * Switches to a lesson that the caller has loaded, and jumps to the end of the part at `position`. Without a position,
   * only the text changes, so the two lessons must play the same.
   */
  async show(source: SceneLesson, position?: Position): Promise<void> {
    this.#source = source;
    this.state.setState({ lesson: this.#trackOf(source), answer: null, ...position });
    if (position) await this.#moveTo(position, "end");
    // A role-play ends, because its decisions may have changed.
    else if (this.state.getState().role) await this.restore();
  }

  /**
   * Returns the URL hash of a position, which defaults to the current one, with any captions. A lecturer's link also
   * includes the presentation settings.
   */
  link(audience: "lecturer" | "class", { scene, part }: Position = this.state.getState()): string {
    const { id, lesson, playList, captions, exercise, role, challenge } = this.state.getState();
    if (id === null || !lesson) return this.lab.loader.address;
    const { presenter: present, level, lecture, embed } = this.lab.page.getState();
    const at = challenge ? FINAL_CHALLENGE : formatPosition(lesson, { scene, part });
    const hash =
      (exercise ?? role)
        ? linkToExercise(id, scene + 1)
        : linkToScene(id, scene === CARD.scene && !embed ? null : at);
    if (audience === "class") return withPresentation(hash, { captions });
    const framed = embed ? `${hash}&embed=1&theme=${embed.theme}` : hash;
    return withPresentation(framed, {
      present,
      playList,
      captions,
      lecture,
      level: present ? level : null,
    });
  }

  /** The position of the step whose caption is shown, such as `2.3` for the third step of the second scene. */
  get beat(): string | null {
    const state = this.state.getState();
    return state.lesson && beatAt(state.lesson, state);
  }

  /** The caption below the canvas. The lecturer's caption takes precedence. */
  get caption(): string {
    const { lesson, scene, part, captions, isOnTheWay } = this.state.getState();
    if (isOnTheWay) return "";
    const parts = lesson?.scenes[scene]?.parts.slice(0, part + 1);
    if (!parts) return (scene < 0 && lesson?.opening.caption) || "Lesson complete";
    const own = captions[this.beat!];
    // Outside a presentation, nothing else shows that these words came with the link.
    if (own !== undefined && !this.lab.page.getState().presenter) return `Instructor: ${own}`;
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
   * Handles the Next button. If a step is playing, skips to its end. If a question is open, reveals the answer.
   * Otherwise moves to the next step or question.
   */
  async next(): Promise<void> {
    const { lesson, moving, exercise, role, challenge, scene, part } = this.state.getState();
    if (!lesson || !this.#source) return;
    if (challenge) return challenge.next();
    if (this.role?.isUnsolved) return this.role.next();
    if (moving) return this.#moveTo({ scene, part }, "end");
    if (this.isAsking && !role && !exercise) return this.reveal();
    if (this.atEndOfScene) this.#finish(scene);
    return this.#step(1);
  }

  /** Whether the current part is the last one of its scene at the learner's level. */
  get atEndOfScene(): boolean {
    const { lesson, scene, part } = this.state.getState();
    return part === lesson?.scenes[scene]?.parts.findLastIndex(({ skipped }) => !skipped);
  }

  /** Whether the current part is a question whose right answer hasn't been chosen or revealed. */
  get isAsking(): boolean {
    const here = this.#session.part;
    const { answer } = this.state.getState();
    return here?.type === "question" && !here.answers[answer?.option ?? -1]?.right;
  }

  /** Whether the learner has reached an exercise and hasn't opened it yet. A presentation passes over exercises. */
  get isTurnNext(): boolean {
    const { id, lesson, scene } = this.state.getState();
    return (
      this.atEndOfScene &&
      hasTurn(lesson!, scene) &&
      !this.isAsking &&
      !this.#attempted.has(`${id} ${scene}`) &&
      !this.lab.page.getState().presenter
    );
  }

  async #step(by: 1 | -1): Promise<void> {
    const state = this.state.getState();
    if (!state.lesson || !this.#source) return;
    const { presenter, lecture } = this.lab.page.getState();
    const scenes = presenter ? this.#lectureScenes : undefined;
    const position = stepFrom(state.lesson, state, by, state.playList && presenter, scenes);
    if (position) await this.#moveTo(position, by === 1 ? "play" : "end");
    else if (presenter && lecture)
      await (await this.#tour()).leavePart(this.lab, lecture, by, state.captions);
  }

  /** Records a scene as completed, and the lesson too if all of its required scenes are now complete. */
  #finish(scene: number): void {
    const { id, lesson } = this.state.getState();
    if (id === null || !lesson) return;
    progress.done({ lesson: id, what: "scene", id: String(scene + 1) });
    this.#finished.add(String(scene + 1));
    this.#report("complete", { scene: scene + 1, what: "scene" });
    const seen = new Set([...this.#finished, ...progress.of(id, "scene").map((entry) => entry.id)]);
    if (!lesson.scenes.every((one, i) => one.skipped || one.isOptional || seen.has(String(i + 1))))
      return;
    progress.done({ lesson: id, what: "lesson", id });
    this.#report("complete", { scene: null, what: "lesson" });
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

  /** Jumps to the end of a scene and starts its exercise. */
  goToExercise(scene: number): Promise<void> {
    return this.lab.openings.track(async () => {
      const part = this.state.getState().lesson!.scenes[scene]!.parts.length - 1;
      const arrival = this.#moveTo({ scene, part }, "end");
      // The last part can be a toy whose slider the learner is still dragging.
      this.toy.close();
      const isCurrent = this.#session.watch();
      await Promise.all([arrival, this.exercise ?? this.#loadExercisePlayer()]);
      if (isCurrent()) await this.startTurn();
    });
  }

  /** Starts the scene's exercise or role-play, or starts it over. */
  async startTurn(): Promise<void> {
    const { id, lesson, scene } = this.state.getState();
    const { turn, rolePlay } = lesson?.scenes[scene] ?? {};
    if (!turn && !rolePlay) return;
    this.#attempted.add(`${id} ${scene}`);
    const isCurrent = this.#session.interrupt();
    this.toy.close();
    if (!rolePlay) return this.exercise?.start() ?? this.#startFirstExercise();
    const load = () => import("./role-player.ts");
    const { RolePlayer } = await loadReporting(this.lab.page, "Couldn’t load the exercise.", load);
    this.role ??= new RolePlayer(this.#session, this.#beats, () =>
      this.#report("complete", { scene: this.state.getState().scene + 1, what: "exercise" }),
    );
    if (isCurrent()) await this.role.start(rolePlay);
  }

  #startFirstExercise(): Promise<void> {
    return this.lab.openings.track(async () => {
      const isCurrent = this.#session.watch();
      const exercise = await this.#loadExercisePlayer();
      if (isCurrent()) await exercise.start();
    });
  }

  async #loadExercisePlayer(): Promise<ExercisePlayer> {
    const load = () => import("./exercise-player.ts");
    const file = await loadReporting(this.lab.page, "Couldn’t load the exercise.", load);
    return (this.exercise ??= new file.ExercisePlayer(this.#session, this.#runs, this.toy));
  }

  /** Starts the lesson's final challenge. If it has none, shows the summary. */
  startChallenge(): Promise<void> {
    return this.lab.openings.track(async () => {
      const { id, lesson } = this.state.getState();
      const isCurrent = this.#session.interrupt();
      const load = () => import("./challenge-player.ts");
      const file = await loadReporting(this.lab.page, "Couldn’t load the challenge.", load);
      if (this.#challenge?.lesson !== id || this.#challenge.isOutdated)
        this.#challenge = await file.ChallengePlayer.load(id!, this.#session, this.#beats);
      // The learner may have switched to the child's story, which has no final challenge.
      if (!isCurrent() || this.state.getState().lesson !== lesson) return;
      const end = { scene: lesson!.scenes.length, part: 0 };
      if (!this.#challenge) return this.#moveTo(end, "end");
      this.state.setState({ ...end, challenge: this.#challenge });
      await this.#challenge.preview(this.#challenge.state.getState().round);
    });
  }

  /** Highlights these nodes on the opening card. An empty list shows all nodes normally. */
  introduce(nodes: readonly string[]): void {
    const { staged } = this.lab.page.getState();
    if (!staged || this.state.getState().scene >= 0) return;
    const light = nodes.length > 0 ? { nodes, ways: [], only: true, introduces: true } : null;
    if (light !== staged.light) this.lab.page.setState({ staged: { ...staged, light } });
  }

  choose(option: number): void {
    const { answer, role } = this.state.getState();
    if (role && !this.role!.wantsTyping) void this.role!.choose(option);
    if (role) return;
    const here = this.#session.part;
    if (here?.type !== "question" || answer?.shown || here.answers[option] === undefined) return;
    if (answer === null || !here.answers[answer.option]!.right) this.#answer(here, option, false);
  }

  #answer({ ask, answers }: Question, option: number, shown: boolean): void {
    const state = this.state.getState();
    const id = predictionId(state);
    const key = `${state.id} ${id} ${ask}`;
    const starred = !shown && answers[option]!.right && !this.#answered.has(key);
    this.#answered.add(key);
    if (starred) progress.done({ lesson: state.id ?? "", what: "prediction", id });
    this.state.setState({ answer: { option, shown, ...(starred && { starred }) } });
    const { manifest, level } = this.lab.page.getState();
    const rename = namesAt(manifest, level)?.rename ?? String;
    this.#report("answer", {
      scene: state.scene + 1,
      step: formatPosition(state.lesson!, state),
      question: rename(ask),
      answer: shown ? null : rename(answers[option]!.text),
      correct: !shown && answers[option]!.right,
    });
  }

  /** Reveals the correct answer. */
  reveal(): void {
    const here = this.#session.part;
    if (here?.type !== "question") return;
    this.#answer(
      here,
      here.answers.findIndex(({ right }) => right),
      true,
    );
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
    this.exercise?.cancelStart();
    this.#runs.closeSecond();
    this.#runs.forget();
    this.lab.playbackControls.pause();
    if (this.state.getState().exercise) void this.#endAttempt();
    this.toy.close();
    this.lab.page.setState({ menu: null });
    this.state.setState({ moving: false, exercise: null, role: null, challenge: null });
  }

  /** Stops grading the exercise, and dismisses any toast about it. */
  #endAttempt() {
    this.lab.page.setState({ toast: null });
    return this.lab.attempts.follow(null);
  }

  /** Moves to a position. That counts as an opening until the playhead is in place, but not while the beat plays. */
  #moveTo(wanted: Position, how: Approach): Promise<void> {
    let placed!: () => void;
    void this.lab.openings.track(() => new Promise<void>((resolve) => (placed = resolve)));
    const unsubscribe = this.state.subscribe((state, before) => {
      if (state.moving && !before.moving) placed();
    });
    return this.#move(wanted, how).finally(() => {
      unsubscribe();
      placed();
    });
  }

  async #move(wanted: Position, how: Approach): Promise<void> {
    const isCurrent = this.#session.interrupt();
    const { lesson, toy, moving, challenge, exercise } = this.state.getState();
    if (!lesson) return;
    const position = nearestPosition(lesson, wanted);
    const scene = lesson.scenes[position.scene];
    const part = scene?.parts[position.part];
    const isToy = part?.type === "beat" && part.sliders !== undefined;
    // Skipping a toy's Watch line keeps what the learner has already set.
    const kept = moving && part === this.#session.part ? toy : null;
    const paused = this.lab.page.getState().reducedMotion;
    this.exercise?.cancelStart();
    if (toy ?? challenge) this.lab.playbackControls.pause();
    if (challenge) this.#runs.forget();
    this.lab.tools.setTool("point");
    // The inspector would cover the next scene's picture.
    if (exercise || position.scene !== this.state.getState().scene)
      this.lab.page.setState({ selected: null });
    this.state.setState({
      ...position,
      answer: null,
      exercise: null,
      role: null,
      challenge: null,
      toy: isToy ? (kept ?? { values: {}, paused }) : null,
      isToyBusy: false,
      moving: false,
      settled: false,
      isReplay: how === "slower",
    });
    if (exercise) await this.#endAttempt();
    if (!isCurrent()) return;
    const last = lesson.scenes.findLast(({ skipped }) => !skipped);
    if (scene) await this.#beats.play(scene, position.part, how);
    else if (position.scene < 0) await this.#beats.showCast(lesson.scenes[0]!);
    // If a link led straight to the end of the lesson, no run is open yet. Show the end of the last scene.
    else if (last && !this.run) await this.#beats.play(last, last.parts.length - 1, "end");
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
