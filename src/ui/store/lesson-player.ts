/** Where a reader is in a lesson's scenes, and what leads on. The run waits for the reader, never the other way round. */
import { createStore, type StoreApi } from "zustand/vanilla";
import {
  scenesOf,
  type LessonScene,
  type SceneLesson,
  type ScenePart,
} from "../../lessons/catalog/lesson-scenes.ts";
import type { AttemptStatus } from "../../worker/messages/frame.ts";
import { stopsOf, stretchesOf, type SceneSegment } from "../../worker/messages/stops.ts";
import { linkToScene } from "./routes.ts";
import type { Attempts } from "./attempts.ts";
import type { Interventions } from "./interventions.ts";
import type { Opening } from "./load-run.ts";
import { readPresentation, withPresentation } from "./presentation.ts";
import { progress } from "./progress.ts";
import { asSentence } from "./rejection.ts";
import type { Run } from "./run.ts";
import { beatAt, placeText, positionOf, stepFrom, type Position } from "./scene-positions.ts";
import type { AppearanceSlice } from "./slices/appearance.ts";
import type { NavigationSlice } from "./slices/navigation.ts";
import type { NotificationsSlice } from "./slices/notifications.ts";
import type { Captions, PresenterSlice } from "./slices/presenter.ts";
import type { SceneSlice } from "./slices/scene.ts";
import type { SelectionSlice } from "./slices/selection.ts";
import type { ToolActions, ToolsSlice } from "./slices/tools.ts";
import type { TransportSlice } from "./slices/transport.ts";
import type { PlaybackControls } from "./playback-controls.ts";

/** So long a beat halts where it says so, in wall ms. */
const HALT = 900;
const SLOWER = 0.5;

export interface ReadingState extends Position {
  readonly id: string | null;
  readonly lesson: SceneLesson | null;
  /** A beat is being played. */
  readonly moving: boolean;
  /** The run stands where the caption says. */
  readonly settled: boolean;
  /** The answer chosen for the question that stands here; `shown`: it was asked for, not chosen. */
  readonly answer: { readonly option: number; readonly shown: boolean } | null;
  /** A presentation shows only the beats of the lecture's play list. */
  readonly playList: boolean;
  /** A lecturer's own, which stand in place of the lesson's while it is presented. */
  readonly captions: Captions;
  /** The reader's own turn is under way. */
  readonly turn: {
    readonly standing: AttemptStatus | null;
    /** Counts how often it was begun. */
    readonly attempt: number;
    /** Where its run opens, in simulated µs. */
    readonly began: number;
  } | null;
}

/** So much before an action one stands after going back: a hop, in simulated µs. */
const EARLIER = 100_000;

/** How fast a turn's run plays while there is something to do, in simulated seconds a wall second. */
const TURN_PACE = 0.25;
/** How fast it plays while one only waits for what comes of it. */
const WAITING_PACE = 1;
/** So long after an action one still looks at what it does, in simulated µs. */
const LOOKING = 1_000_000;

/** Tools that stand beside the text, not on the stage. */
const BESIDE_STAGE: ReadonlySet<string> = new Set(["client", "lie", "rule", "set"]);

/** A run of a scene, played to its end beforehand. */
interface OpenRun {
  readonly scene: LessonScene;
  readonly stretch: SceneSegment;
  /** When its moves end. */
  readonly stops: readonly (readonly number[])[];
  readonly ways: ReadonlySet<string>;
}

/** The slices that a lesson's scenes read or update. */
type State = AppearanceSlice &
  NavigationSlice &
  NotificationsSlice &
  PresenterSlice &
  SceneSlice &
  SelectionSlice &
  ToolsSlice &
  TransportSlice;

/** The parts of the lab that a lesson's scenes use. */
export interface ReadingDependencies {
  readonly page: StoreApi<State>;
  readonly live: StoreApi<Run>;
  readonly attempts: Attempts;
  readonly interventions: Pick<Interventions, "tryTo">;
  readonly opening: Pick<Opening, "open" | "address">;
  readonly tools: Pick<ToolActions, "setTool">;
  readonly transport: Pick<PlaybackControls, "play" | "playTo" | "pause" | "seek" | "toggle">;
}

export class LessonPlayer {
  readonly state: StoreApi<ReadingState> = createStore<ReadingState>(() => ({
    id: null,
    lesson: null,
    scene: 0,
    part: 0,
    moving: false,
    settled: false,
    answer: null,
    turn: null,
    playList: false,
    captions: {},
  }));
  #open: OpenRun | null = null;
  /** Counts what is played: what was begun before the latest one stops by itself. */
  #turn = 0;

  constructor(private readonly lab: ReadingDependencies) {
    lab.attempts.onFollowed((standing) => {
      const { turn: own } = this.state.getState();
      if (standing.type === "task" && own) this.state.setState({ turn: { ...own, standing } });
      const { id, scene, turn } = this.state.getState();
      if (id !== null && turn?.standing?.met)
        progress.done({ lesson: id, what: "turn", id: String(scene + 1) });
    });
    lab.live.subscribe(({ time }) => this.#setPace(time));
  }

  /** Opens a lesson, at a place such as `2.3` or at its beginning. */
  async enter(id: string, at: string | null): Promise<void> {
    const fetch = scenesOf(id);
    if (!fetch) return;
    const { present, level, playList, captions } = readPresentation(this.lab.opening.address);
    const lesson = await fetch();
    const known = this.state.getState().id === id;
    const { left } = this.lab.page.getState();
    this.lab.page.setState({ left: null, ...(level && { level }) });
    // What a lecturer has prepared outlasts a visit to the laboratory.
    this.state.setState({
      id,
      lesson,
      ...((present || !known) && { playList, captions }),
    });
    // Anyone who comes back from the laboratory finds the beat as it was.
    if (known && left?.lesson === id && left.at === at) return this.restore();
    const position = positionOf(lesson, at ?? "");
    await this.#stand(position ?? { scene: 0, part: 0 }, "play");
  }

  /** The hash of where the reader is. A lecturer's also says how it is presented. */
  link(audience: "lecturer" | "class"): string {
    const { id, lesson, scene, part, playList, captions } = this.state.getState();
    if (id === null || !lesson) return this.lab.opening.address;
    const hash = linkToScene(id, scene + part === 0 ? null : placeText(lesson, { scene, part }));
    if (audience === "class") return hash;
    const { presenter: present, level } = this.lab.page.getState();
    return withPresentation(hash, { present, playList, captions, level: present ? level : null });
  }

  /** The beat whose caption is shown, as `2.3`. */
  get beat(): string | null {
    const state = this.state.getState();
    return state.lesson && beatAt(state.lesson, state);
  }

  /** What stands under the stage: in a presentation the lecturer's own caption, where there is one. */
  get caption(): string {
    const { lesson, scene, part, captions } = this.state.getState();
    const parts = lesson?.scenes[scene]?.parts.slice(0, part + 1);
    if (!parts) return "Lesson complete";
    const own = this.lab.page.getState().presenter ? captions[this.beat!] : undefined;
    return own ?? parts.findLast((candidate) => candidate.type === "beat")?.caption ?? "";
  }

  get part(): ScenePart | null {
    const { lesson, scene, part } = this.state.getState();
    return lesson?.scenes[scene]?.parts[part] ?? null;
  }

  /** What hands may do in the reader's own turn; null at any other time. */
  get tools(): readonly string[] | null {
    const { lesson, scene, turn } = this.state.getState();
    return (turn && lesson?.scenes[scene]?.turn?.tools) ?? null;
  }

  /** Goes on: to the end of what is being played, to the answer, to the next part. */
  async next(): Promise<void> {
    const { lesson, moving, answer, scene, part } = this.state.getState();
    if (!lesson || scene >= lesson.scenes.length) return;
    const here = this.part;
    if (moving) return this.#stand({ scene, part }, "end");
    if (here?.type === "question" && answer === null) return this.reveal();
    if (part === lesson.scenes[scene]!.parts.length - 1) this.#finish(scene);
    return this.#step(1);
  }

  async #step(by: 1 | -1): Promise<void> {
    const state = this.state.getState();
    const playList = state.playList && this.lab.page.getState().presenter;
    const position = state.lesson && stepFrom(state.lesson, state, by, playList);
    if (position) await this.#stand(position, by === 1 ? "play" : "end");
  }

  /** Remembers that a scene was seen to its end, and so the lesson when it was the last that was missing. */
  #finish(scene: number): void {
    const { id, lesson } = this.state.getState();
    if (id === null || !lesson) return;
    progress.done({ lesson: id, what: "scene", id: String(scene + 1) });
    const seen = progress.of(id, "scene").length;
    if (seen >= lesson.scenes.length) progress.done({ lesson: id, what: "lesson", id });
  }

  back(): Promise<void> {
    return this.#step(-1);
  }

  /** Plays the beat again, at half its pace. From a question: the beat before it. */
  async again(): Promise<void> {
    const { lesson, scene, part } = this.state.getState();
    const { parts = [] } = lesson?.scenes[scene] ?? {};
    for (let i = part; i >= 0; i--) {
      const each = parts[i];
      if (each?.type === "beat" && each.moves.length > 0)
        return this.#stand({ scene, part: i }, "slower");
    }
  }

  goTo(scene: number): Promise<void> {
    return this.#stand({ scene, part: 0 }, "play");
  }

  choose(option: number): void {
    const { answer } = this.state.getState();
    const here = this.part;
    if (here?.type !== "question" || answer?.shown || here.answers[option] === undefined) return;
    if (answer === null || !here.answers[answer.option]!.right)
      this.state.setState({ answer: { option, shown: false } });
  }

  /** Shows the right answer. */
  reveal(): void {
    const here = this.part;
    if (here?.type !== "question") return;
    this.state.setState({
      answer: { option: here.answers.findIndex(({ right }) => right), shown: true },
    });
  }

  /** Back from whatever was done by hand: the scene stands as it stood. */
  async restore(): Promise<void> {
    this.#open = null;
    const { scene, part } = this.state.getState();
    await this.#stand({ scene, part }, "end");
  }

  /** Opens the scene's task, paused, for the reader's own hands. */
  async takeTurn(): Promise<void> {
    const { lab } = this;
    const { lesson, scene } = this.state.getState();
    const task = lesson?.scenes[scene]?.turn;
    const { staged } = lab.page.getState();
    if (!task || !staged) return;
    this.#turn++;
    this.#open = null;
    lab.transport.pause();
    lab.page.setState({ selected: null });
    const refusal = await lab.opening.open({ script: task.script, quiet: true });
    if (refusal) return lab.page.setState({ notice: asSentence(refusal) });
    await lab.attempts.follow({ type: "task", task });
    const { shows } = lesson!.scenes[scene]!;
    // Hands that press something need the stage: what the scene shows in its place stands beside it.
    const beside = task.tools.some((tool) => !BESIDE_STAGE.has(tool.split(" ")[0]!));
    lab.page.setState({
      staged: {
        ...staged,
        since: null,
        light: null,
        shows: beside ? null : shows,
        figures: task.figures ?? (beside && shows !== null ? [shows] : []),
      },
      speed: task.pace ?? TURN_PACE,
      tool: task.tools.some((tool) => tool === "partition" || tool === "stall |")
        ? "partition"
        : "point",
      overTcp: task.tools.includes("stall |"),
    });
    const attempt = (this.state.getState().turn?.attempt ?? 0) + 1;
    const began = lab.live.getState().time;
    this.state.setState({ turn: { standing: null, attempt, began }, moving: false });
  }

  /** In one's own turn: slow while there is something to do or to look at. */
  #setPace(time: number): void {
    const { lesson, scene, turn } = this.state.getState();
    const task = turn && lesson?.scenes[scene]?.turn;
    if (!task || task.pace !== null) return;
    const busy = Math.max(task.acts, this.lastAction ?? 0) + LOOKING;
    const speed = time < busy ? TURN_PACE : WAITING_PACE;
    if (this.lab.page.getState().speed !== speed) this.lab.page.setState({ speed });
  }

  /** When the last thing was done by hand in one's own turn, in simulated µs; null when nothing was. */
  get lastAction(): number | null {
    const { turn } = this.state.getState();
    const { rows, event } = this.lab.live.getState();
    const done = rows.all.findLast(({ id, type }) => type === "intervention" && id <= event);
    return turn && done && done.time >= turn.began ? done.time : null;
  }

  /** Back to a moment before the last thing that was done, to do it earlier, or something else. */
  async goBack(): Promise<void> {
    const { turn } = this.state.getState();
    const { lastAction } = this;
    if (!turn || lastAction === null) return this.takeTurn();
    this.lab.transport.pause();
    await this.lab.transport.seek(Math.max(turn.began, lastAction - EARLIER));
  }

  /** In one's own turn: plays or pauses, or goes back when the time is up. */
  async toggleTurn(): Promise<void> {
    const { lesson, scene } = this.state.getState();
    const ends = lesson?.scenes[scene]?.turn?.ends ?? Infinity;
    if (this.lab.live.getState().time > ends) await this.goBack();
    else this.lab.transport.toggle();
  }

  /** Plays the turn with its solution. */
  async showHow(): Promise<void> {
    const { lesson, scene } = this.state.getState();
    const { solution = [] } = lesson?.scenes[scene]?.turn ?? {};
    await this.takeTurn();
    if (await this.lab.interventions.tryTo(solution.join("; "))) this.lab.transport.play();
  }

  /** Nothing that was begun goes on. */
  leave(): void {
    this.#turn++;
    this.#open = null;
    this.lab.transport.pause();
    if (this.state.getState().turn) void this.lab.attempts.follow(null);
    this.state.setState({ moving: false, turn: null });
  }

  async #stand(position: Position, how: "play" | "slower" | "end"): Promise<void> {
    const turn = ++this.#turn;
    const { lesson } = this.state.getState();
    const scene = lesson?.scenes[position.scene];
    if (this.state.getState().turn) await this.lab.attempts.follow(null);
    this.lab.tools.setTool("point");
    this.state.setState({ ...position, answer: null, turn: null, moving: false, settled: false });
    if (turn !== this.#turn) return;
    const last = lesson?.scenes.at(-1);
    if (scene) await this.#play(scene, position.part, how);
    // A link to the lesson's end finds the stage empty.
    else if (last && !this.#open) await this.#play(last, last.parts.length - 1, "end");
    if (turn === this.#turn) this.state.setState({ moving: false, settled: true });
  }

  async #play(scene: LessonScene, index: number, how: "play" | "slower" | "end"): Promise<void> {
    const turn = this.#turn;
    const run = await this.#runOf(scene, index);
    if (run === null || turn !== this.#turn) return;
    const { stops, stretch } = run;
    const part = scene.parts[index]!;
    const place = index - stretch.first;
    const before = stops.slice(0, place).flat().at(-1) ?? stretch.opens;
    const own = stops[place]!;
    const played = stops.findLastIndex((ends, i) => i <= place && ends.length > 0);
    const since = stops.slice(0, Math.max(0, played)).flat().at(-1) ?? stretch.opens;
    this.#show(scene, index, run, since);
    const plays = how !== "end" && own.length > 0 && !this.lab.page.getState().reducedMotion;
    await this.lab.transport.seek(plays ? before : (own.at(-1) ?? before));
    if (!plays || part.type !== "beat" || turn !== this.#turn) return;
    this.state.setState({ moving: true });
    let at = 0;
    for (const move of part.moves) {
      if ("halt" in move) await new Promise((resolve) => setTimeout(resolve, HALT));
      else {
        const pace = (move.pace ?? scene.pace) * (how === "slower" ? SLOWER : 1);
        const arrived = await this.lab.transport.playTo(own[at++]!, pace);
        // A hand has stopped it: the caption is true only where the beat ends.
        if (!arrived && turn === this.#turn) return this.#play(scene, index, "end");
      }
      if (turn !== this.#turn) return;
    }
  }

  /** Lights what this part speaks of; a question leaves the light as it is. */
  #show(
    { stage, parts, figures, shows, rings }: LessonScene,
    part: number,
    run: OpenRun,
    since: number,
  ): void {
    const { opens } = run.stretch;
    const beat = parts.slice(0, part + 1).findLast((candidate) => candidate.type === "beat");
    this.lab.page.setState({
      staged: {
        places: stage,
        ways: run.ways,
        span: { from: opens, to: run.stops.flat().at(-1) ?? opens + 1 },
        since,
        rings,
        light: beat?.light ?? null,
        figures: beat?.figures ?? figures,
        shows: beat?.shows === undefined ? shows : beat.shows,
      },
    });
  }

  /** Opens the run in which this part plays, unless it stands there untouched, and learns when its moves end. */
  async #runOf(scene: LessonScene, part: number): Promise<OpenRun | null> {
    const { lab } = this;
    const stretch = stretchesOf(scene).findLast(({ first }) => first <= part)!;
    const open = this.#open;
    const stands = open?.scene === scene && open.stretch.first === stretch.first;
    if (stands && lab.live.getState().undo.undo === null) return open;
    lab.page.setState({ staged: null });
    const turn = this.#turn;
    this.#open = null;
    const refusal = await lab.opening.open({ script: stretch.script, quiet: true });
    // A run that another one has followed may have been cut short.
    if (turn !== this.#turn) return null;
    if (refusal) {
      lab.page.setState({ missing: asSentence(refusal) });
      return null;
    }
    const rows = lab.live.getState().rows.all;
    const sent = rows.filter(({ type }) => type === "send");
    return (this.#open = {
      scene,
      stretch,
      stops: stopsOf(stretch, rows),
      ways: new Set(sent.map(({ node, peer }) => `${node}>${peer}`)),
    });
  }
}

const readings = new WeakMap<ReadingDependencies, LessonPlayer>();

/** The laboratory's one. */
export function readingOf(lab: ReadingDependencies): LessonPlayer {
  const known = readings.get(lab) ?? new LessonPlayer(lab);
  readings.set(lab, known);
  return known;
}
