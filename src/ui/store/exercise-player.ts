/** Plays a scene's exercise: it opens the run, sets its speed, follows the attempt, and rewinds it. */
import {
  describeMoves,
  isOffLimits,
  makeOrOffer,
  movesFor,
  UNDO_PARTITION,
  type Playing,
} from "./exercise-moves.ts";
import { EXERCISE_PACE, isTurnBased, paceAt } from "./exercise-pace.ts";
import { isUnfinished, movesAmong, planRestart, planRetry, type Move } from "./exercise-retry.ts";
import { ExerciseStarter } from "./exercise-starter.ts";
import type { LessonSession } from "./lesson-session.ts";
import { repeatReporting } from "./lost-files.ts";
import { progress } from "./progress.ts";
import { formatRejection } from "./rejection.ts";
import type { Run } from "./run.ts";
import { waysBetween, type SceneRuns } from "./scene-runs.ts";
import type { Menu } from "./slices/selection.ts";
import type { Target } from "./target.ts";
import type { ToyPlayer } from "./toy-player.ts";

/** “Rewind” goes back to this many simulated µs before the learner's last action. It is about one message delay. */
const REWIND_MARGIN = 100_000;

/** The exercise tools whose controls are next to the lesson's text. The other tools work by clicking the canvas. */
const OFF_CANVAS_TOOLS: ReadonlySet<string> = new Set(["client", "lie", "rule", "set"]);

/** The exercise tools that need the learner to find a link. */
const LINK_TOOLS: ReadonlySet<string> = new Set(["cut", "heal", "stall", "latency"]);

/** Matches a fault or its repair. Unlike a request or a timer, it does nothing more the second time. */
const FAULT = /^(crash|restart|pause|resume|cut|stall|heal|partition|drop)\b/;

/**
 * Adds every link of each client that has used none so far. An exercise's run hasn't been played yet, so a client that
 * only speaks later would otherwise look disconnected, and its links couldn't be clicked.
 */
export function withLoneClientsLinked(
  ways: ReadonlySet<string>,
  cast: readonly { readonly id: string }[],
  isClient: (id: string) => boolean,
): Set<string> {
  const lone = cast.filter(
    ({ id }) => isClient(id) && !cast.some((to) => ways.has(`${id}>${to.id}`)),
  );
  return new Set([
    ...ways,
    ...lone.flatMap(({ id }) => cast.flatMap((to) => [`${id}>${to.id}`, `${to.id}>${id}`])),
  ]);
}

export class ExercisePlayer {
  readonly #starter: ExerciseStarter;
  /** The rewind that a late move has started. A slider's next values wait for it. */
  #retrying: Promise<string | null> | null = null;
  /** The exercise's run before the learner's first move. */
  #opening: Run | null = null;
  /** The script line of the attempt's latest partition. It's known before the worker has applied it. */
  #partition: string | undefined;

  constructor(
    private readonly session: LessonSession,
    private readonly runs: SceneRuns,
    private readonly toy: ToyPlayer,
  ) {
    const { lab, state } = session;
    this.#starter = new ExerciseStarter(
      () => lab.playbackControls.play(),
      (isStarting) => state.setState({ isStarting }),
    );
    lab.interventions.adaptWith((line, isPending) => {
      if (this.#isRepeat(line, isPending)) return Promise.resolve(null);
      if (line === UNDO_PARTITION && this.#canRedrawPartition)
        return this.goBack().then(() => null);
      const replaces = line.startsWith("partition ") && this.#canRedrawPartition;
      if (line.startsWith("partition ")) this.#partition = line;
      if (line === UNDO_PARTITION) this.#partition = undefined;
      if (this.#retrying)
        return this.#retrying.then((first) =>
          first === null || first.endsWith(line) ? null : line,
        );
      if (!this.#needsRewind && !replaces) return line;
      return (this.#retrying = this.#retry(line).finally(() => (this.#retrying = null)));
    });
    lab.playback.store.subscribe(({ phase }) => {
      if (phase !== "playing" || !state.getState().startsItself) return;
      this.#starter.cancel();
      state.setState({ startsItself: false });
    });
    lab.page.subscribe((page, before) => {
      if (page.selected !== before.selected) this.#starter.postpone();
    });
    lab.attempts.onFollowed((status) => {
      const { exercise: own } = state.getState();
      if (status.type === "task" && status.actions > (own?.status?.actions ?? 0))
        this.#starter.moved(status.actions);
      if (status.type === "task" && status.rejected) this.#starter.cancel();
      if (status.type === "task" && own) state.setState({ exercise: { ...own, status } });
      const { staged } = lab.page.getState();
      const { decisiveEvent } = status;
      if (own && staged && staged.decisiveEvent !== decisiveEvent)
        lab.page.setState({ staged: { ...staged, decisiveEvent } });
      this.#stopIfOver();
      const { id, scene, exercise } = state.getState();
      if (id !== null && exercise?.status?.met && !exercise.isShown)
        progress.done({ lesson: id, what: "turn", id: String(scene + 1) });
    });
    lab.live.subscribe((run) => {
      this.#setPace(run.time);
      this.#showLinks(run);
      this.#stopIfOver();
    });
  }

  /** The current exercise with its setting, or null outside an exercise. */
  get playing(): Playing | null {
    const { lesson, scene, exercise: attempt } = this.session.state.getState();
    const { manifest, staged, level } = this.session.lab.page.getState();
    const exercise = attempt && lesson?.scenes[scene]?.turn;
    if (!exercise || !manifest) return null;
    const cast = (staged?.places ?? manifest.nodes).map(({ id }) => id);
    const lastPartition = () => this.#partition;
    const playing = { exercise, manifest, cast, isChild: level === "five", lastPartition };
    if (!exercise.isUntimed || attempt.status?.met || !this.#opening) return playing;
    const made = this.#moves.map(({ text }) => text);
    return { ...playing, restart: { run: this.#opening, made } };
  }

  /** The learner's moves in the current attempt. */
  get #moves(): readonly Move[] {
    const branch = this.session.lab.live.getState().branches.find(({ current }) => current);
    return movesAmong(
      branch?.interventions ?? [],
      this.session.state.getState().exercise?.setup ?? [],
    );
  }

  /** Whether the learner has made the partition of an unsolved task of one move, so that another one takes its place. */
  get #canRedrawPartition(): boolean {
    const isSolved = this.session.state.getState().exercise?.status?.met != null;
    const isOneMove = this.playing?.exercise.solution.length === 1;
    return isOneMove && !isSolved && this.#partition !== undefined;
  }

  /**
   * Returns whether a line is the second half of a double click.
   *
   * @param isPending Whether the worker has yet to answer the same line, so that the run doesn't show it.
   */
  #isRepeat(line: string, isPending: boolean): boolean {
    const { exercise, restart } = this.playing ?? {};
    if (!exercise) return false;
    const isOnlyMove = restart !== undefined && exercise.solution.length === 1;
    if (isPending) return isOnlyMove || FAULT.test(line);
    return isOnlyMove && !this.#needsRewind && restart.made.at(-1) === line;
  }

  /** Handles a click or a request for a menu. A move reaches the worker before the learner's next command does. */
  offerMoves(menu: Menu, how: "click" | "menu"): void {
    const { playing } = this;
    if (playing) makeOrOffer(this.session.lab, playing, menu, how);
  }

  /** Says what a click does, in words that follow “Click to.” Returns null if there's nothing to suggest. */
  describeClick(target: Target): string | null {
    const { playing } = this;
    if (!playing || isOffLimits(target, playing)) return null;
    return describeMoves(movesFor(target, this.session.lab.live.getState(), playing));
  }

  /** Opens the scene's exercise. Its run then starts by itself, as {@link ExerciseStarter} describes. */
  start(): Promise<void> {
    return this.session.lab.openings.track(() => this.#open());
  }

  async #open(): Promise<void> {
    const { lab } = this.session;
    const { lesson, scene } = this.session.state.getState();
    const task = lesson?.scenes[scene]?.turn;
    const { staged } = lab.page.getState();
    if (!task || !staged) return;
    const isCurrent = this.session.interrupt();
    this.runs.forget();
    this.#partition = undefined;
    this.#starter.cancel();
    this.runs.closeSecond();
    this.toy.close();
    lab.playbackControls.pause();
    lab.page.setState({ selected: null });
    const rejection = await lab.loader.open({ script: task.script, quiet: true });
    if (!isCurrent()) return;
    if (rejection) return lab.page.setState({ notice: formatRejection(rejection) });
    const { shows, board, flags } = lesson!.scenes[scene]!;
    // Some scenes show a figure in place of the canvas. If the exercise requires clicking the canvas, move that figure
    // to the side, unless the exercise says what to show.
    const beside =
      task.shows === undefined &&
      task.tools.some((tool) => !OFF_CANVAS_TOOLS.has(tool.split(" ")[0]!));
    this.#opening = lab.live.getState();
    const { time: began, rows, branches } = this.#opening;
    const setup = branches.find(({ current }) => current)?.interventions ?? [];
    const ways = new Set([...staged.ways, ...waysBetween(rows.all, -1, began)]);
    const takesLine = task.tools.some((tool) => tool === "partition" || tool === "stall |");
    lab.page.setState({
      staged: {
        ...staged,
        ...(task.stage && { places: task.stage, phonePlaces: task.phoneStage }),
        span: { ...staged.span, from: Math.min(staged.span.from, task.opens) },
        ways: withLoneClientsLinked(ways, task.stage ?? staged.places ?? [], this.#isClient),
        // A message that the learner drops before pressing Play is lost at this very moment.
        since: began - 1,
        busy: undefined,
        decisiveEvent: undefined,
        exercise: {
          picksLinks: task.tools.some((tool) => LINK_TOOLS.has(tool)),
          showsConditions: task.tools.includes("latency"),
          takesLine,
        },
        light: null,
        shows: beside ? null : task.shows === undefined ? shows : task.shows,
        board: task.board === undefined ? board : task.board,
        flags: task.flags ?? flags,
        figures: task.figures ?? (beside && shows !== null ? [shows] : []),
      },
    });
    // The worker loads the grader on demand. The picture changes first, because the old one would misdraw the new run.
    const follow = () => lab.attempts.follow({ type: "task", task });
    await repeatReporting(lab.page, follow, isCurrent);
    if (!isCurrent()) return;
    lab.page.setState({
      speed: task.pace ?? EXERCISE_PACE,
      tool: takesLine ? "partition" : "point",
      overTcp: task.tools.includes("stall |"),
    });
    const attempt = (this.session.state.getState().exercise?.attempt ?? 0) + 1;
    this.session.state.setState({
      exercise: { status: null, attempt, began, setup },
      moving: false,
    });
    this.#armStarter();
  }

  /** With reduced motion, a run waits for Play, unless all it does is answer the learner's moves. */
  get #startsItself(): boolean {
    const { lesson, scene } = this.session.state.getState();
    const task = lesson?.scenes[scene]?.turn;
    return (task && isTurnBased(task)) || !this.session.lab.page.getState().reducedMotion;
  }

  #armStarter(): void {
    const { lesson, scene, exercise } = this.session.state.getState();
    const task = exercise && lesson?.scenes[scene]?.turn;
    const startsItself = this.#startsItself;
    if (task && startsItself) this.#starter.arm(task, this.session.lab.live.getState().time);
    this.session.state.setState({ startsItself });
  }

  readonly #isClient = (id: string): boolean =>
    this.session.lab.page
      .getState()
      .manifest!.nodes.some((node) => node.id === id && node.kind === "client");

  /** A scene hides the links that its clients don't use, but an attempt can use others. This adds them to the canvas. */
  #showLinks({ packets, rows, time }: Run): void {
    const { playing } = this;
    const { staged } = this.session.lab.page.getState();
    if (!playing || !staged?.places) return;
    const isShown = (id: string): boolean => playing.cast.includes(id);
    // A jump along the timeline skips messages, so a paused run looks at its whole history.
    const used = this.session.lab.playbackControls.playing
      ? [...packets.values()].map(({ from, to }) => `${from}>${to}`)
      : waysBetween(rows.all, -1, time);
    const added = used
      .filter((way) => !staged.ways.has(way))
      .map((way) => way.split(">"))
      .filter((ends) => ends.every(isShown) && ends.some(this.#isClient))
      .flatMap(([from, to]) => [`${from}>${to}`, `${to}>${from}`]);
    if (added.length === 0) return;
    const ways = new Set([...staged.ways, ...added]);
    this.session.lab.page.setState({ staged: { ...staged, ways } });
  }

  /** The last moment of the current attempt, in simulated µs. It's infinite outside an exercise. */
  get #end(): number {
    const { lesson, scene, exercise } = this.session.state.getState();
    const task = exercise && lesson?.scenes[scene]?.turn;
    if (!task) return Infinity;
    return Math.min(
      task.ends,
      (exercise.status?.met?.at ?? Infinity) + (task.afterWin ?? Infinity),
    );
  }

  /** Pauses an attempt that is over. A frame can overshoot the end, so this goes back to show the same picture every time. */
  #stopIfOver(): void {
    const { playbackControls, live } = this.session.lab;
    const isLate = live.getState().time > this.#end;
    const { exercise } = this.session.state.getState();
    if (!playbackControls.playing || !(isLate || exercise?.status?.rejected)) return;
    playbackControls.pause();
    if (isLate) void playbackControls.seek(this.#end + 1);
  }

  #setPace(time: number): void {
    const { lesson, scene, exercise } = this.session.state.getState();
    const task = exercise && lesson?.scenes[scene]?.turn;
    if (!task) return;
    const { status, isShown } = exercise;
    const awaitsVerdict =
      !isShown && !status?.met && (status?.actions ?? 0) >= task.solution.length;
    const speed = paceAt(task, { time, intervened: this.#lastIntervention ?? 0, awaitsVerdict });
    if (this.session.lab.page.getState().speed !== speed) this.session.lab.page.setState({ speed });
  }

  /** The time of the last intervention by the learner or the exercise's script, in simulated µs, or null if none. */
  get #lastIntervention(): number | null {
    const { exercise } = this.session.state.getState();
    const { rows, event } = this.session.lab.live.getState();
    const done = rows.all.findLast(({ id, type }) => type === "intervention" && id <= event);
    return exercise && done && done.time >= exercise.began ? done.time : null;
  }

  /**
   * Takes back the learner's last action and rewinds to just before it, so that they can act earlier or later, or try
   * something else. Starts over if they haven't acted.
   */
  async goBack(): Promise<void> {
    const { lab } = this.session;
    const { exercise } = this.session.state.getState();
    if (!exercise || lab.live.getState().undo.undo === null) return this.start();
    const isCurrent = this.session.watch();
    lab.playbackControls.pause();
    lab.page.setState({ selected: null });
    this.#partition = undefined;
    await lab.attempts.takeBack(REWIND_MARGIN, exercise.began);
    if (isCurrent()) this.#armStarter();
  }

  /** Whether a move would come too late: after a failure, or after the start of an untimed exercise. */
  get #needsRewind(): boolean {
    const { exercise } = this.session.state.getState();
    if (!exercise || exercise.status?.met) return false;
    const deadline = this.playing?.exercise.isUntimed ? exercise.began : this.#end;
    return this.session.lab.live.getState().time > deadline || exercise.status?.rejected === true;
  }

  /** Rewinds the attempt, so that a new move isn't too late. Returns the commands to run, if any. */
  async #retry(line: string): Promise<string | null> {
    const { lab, state } = this.session;
    const { isShown, ...attempt } = state.getState().exercise!;
    const { began, status } = attempt;
    const { exercise } = this.playing!;
    const moves = this.#moves;
    const size = exercise.solution.length;
    const earlier = isShown || status?.rejected ? [] : moves.map(({ text }) => text);
    const isOver = lab.live.getState().time > this.#end;
    const hasFailed = isOver && !isUnfinished(earlier, exercise.solution);
    const retry = exercise.isUntimed
      ? { at: began, lines: planRestart(line, earlier, { size, hasFailed }) }
      : planRetry(line, { moves, began }, size === 1);
    if (!retry) {
      lab.notifications.toast(
        `This attempt is over. Press ${moves.length > 0 ? "Rewind" : "Try again"} first.`,
      );
      return null;
    }
    const isCurrent = this.session.watch();
    lab.playbackControls.pause();
    if (moves.length > 0) await lab.attempts.takeBack(Infinity, retry.at);
    if (isCurrent()) await this.seek(retry.at);
    if (!isCurrent()) return null;
    // The run no longer plays the lesson's solution.
    if (isShown && exercise.isUntimed) state.setState({ exercise: { ...attempt, status: null } });
    return retry.lines.join("; ");
  }

  /** Plays or pauses the exercise, or rewinds it if its time is up or the attempt was rejected. */
  async toggle(): Promise<void> {
    const { exercise } = this.session.state.getState();
    if (this.session.lab.live.getState().time > this.#end || exercise?.status?.rejected)
      await this.goBack();
    else this.session.lab.playbackControls.toggle();
  }

  /** Pauses at a time within the attempt, in simulated µs. The run then waits for the learner's move. */
  async seek(time: number): Promise<void> {
    const { playbackControls } = this.session.lab;
    const { lesson, scene, exercise } = this.session.state.getState();
    const task = lesson?.scenes[scene]?.turn;
    if (!exercise || !task) return;
    playbackControls.pause();
    const startsItself = this.#startsItself;
    if (startsItself) this.#starter.waitForMove(task);
    this.session.state.setState({ startsItself });
    await playbackControls.seek(Math.max(exercise.began, Math.min(time, this.#end + 1)));
  }

  /** Jumps to the attempt's verdict. */
  async skip(): Promise<void> {
    await this.seek(Infinity);
    // A win on the way can end the attempt earlier.
    if (this.session.lab.live.getState().time > this.#end + 1) await this.seek(Infinity);
  }

  /** Restarts the exercise and plays its solution. */
  async showSolution(): Promise<void> {
    const { id, lesson, scene } = this.session.state.getState();
    const { solution = [] } = lesson?.scenes[scene]?.turn ?? {};
    progress.done({ lesson: id ?? "", what: "revealed", id: String(scene + 1) });
    await this.start();
    const { exercise } = this.session.state.getState();
    if (!exercise) return;
    this.session.state.setState({ exercise: { ...exercise, isShown: true } });
    if (await this.session.lab.interventions.tryIntervene(solution.join("; ")))
      this.session.lab.playbackControls.play();
  }

  /** Keeps the exercise's run from starting by itself. */
  cancelStart(): void {
    this.#starter.cancel();
  }
}
