/** Plays one step (beat) of a scene on the canvas. */
import type { LessonScene } from "../../lessons/catalog/lesson-scenes.ts";
import { wait, type LessonSession } from "./lesson-session.ts";
import { waysBetween, type OpenRun, type SceneRuns } from "./scene-runs.ts";

/** How long playback pauses when a lesson step contains a `halt` instruction, in wall ms. */
const HALT_DURATION = 900;
/** How long the Watch line is on the screen before the motion starts, in wall ms. */
const WATCH_LEAD = 1_500;
const SLOWER = 0.5;

/** How a beat is reached: by playing its motion, by playing it at half speed, or by jumping to its end. */
export type Approach = "play" | "slower" | "end";

/** Returns when a part ends, in simulated µs, if that is known before its run has been simulated. */
function fixedEndOf(part: LessonScene["parts"][number]): number | undefined {
  const move = part.type === "beat" ? part.moves.at(-1) : undefined;
  return move && "to" in move && "at" in move.to ? move.to.at : undefined;
}

export class BeatPlayer {
  constructor(
    private readonly session: LessonSession,
    private readonly runs: SceneRuns,
  ) {}

  /** Shows the first scene before anything has happened, as the picture for the opening card. */
  async showCast(scene: LessonScene): Promise<void> {
    const isCurrent = this.session.watch();
    const { beside: _beside, ...single } = scene;
    const run = await this.runs.open(single, 0);
    if (run === null || !isCurrent()) return;
    const { playbackControls, live } = this.session.lab;
    playbackControls.pause();
    if (live.getState().time !== run.segment.opens) await playbackControls.seek(run.segment.opens);
    if (!isCurrent()) return;
    // An illustration has the cast in it, but a chart or a close-up doesn't.
    const hasCast = live.getState().figures[scene.shows ?? ""]?.type === "illustration";
    this.#show(
      { ...scene, parts: [], figures: [], shows: hasCast ? scene.shows : null, flags: [] },
      0,
      run,
      run.segment.opens,
      Infinity,
    );
  }

  /** Shows the scene's part at `index`. Resolves when its motion has ended or the learner has moved on. */
  async play(scene: LessonScene, index: number, how: Approach): Promise<void> {
    const isCurrent = this.session.watch();
    const part = scene.parts[index]!;
    const run = await this.runs.open(scene, index, how === "end" ? fixedEndOf(part) : undefined);
    if (run === null || !isCurrent()) return;
    const { stops, segment } = run;
    const offset = index - segment.first;
    const before = stops.slice(0, offset).flat().at(-1) ?? segment.opens;
    const own = stops[offset]!;
    const played = stops.findLastIndex((ends, i) => i <= offset && ends.length > 0);
    const since = stops.slice(0, Math.max(0, played)).flat().at(-1) ?? segment.opens;
    this.#show(scene, index, run, since, own.at(-1) ?? before);
    const plays =
      how !== "end" && own.length > 0 && !this.session.lab.page.getState().reducedMotion;
    // The previous step may still be playing if the learner skipped the rest of it.
    this.session.lab.playbackControls.pause();
    const time = plays ? before : (own.at(-1) ?? before);
    await this.session.lab.playbackControls.seek(time);
    // The beat's text describes both runs, so it isn't in place until the second one has caught up.
    if (isCurrent()) await this.session.state.getState().second?.run.stopAt(time);
    if (!plays || part.type !== "beat" || !isCurrent()) return;
    this.session.state.setState({ moving: true });
    if (part.watch !== "") await wait(WATCH_LEAD);
    // A toy starts its loop once this step has settled.
    if (part.sliders || !isCurrent()) return;
    let at = 0;
    for (const move of part.moves) {
      if ("halt" in move) await wait(HALT_DURATION);
      else {
        const pace = (move.pace ?? scene.pace) * (how === "slower" ? SLOWER : 1);
        const arrived = await this.session.lab.playbackControls.playTo(own[at++]!, pace);
        // The user interrupted playback. Jump to the end of the step, because the caption describes that state.
        if (!arrived && isCurrent()) return this.play(scene, index, "end");
      }
      if (!isCurrent()) return;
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
    until: number,
  ): void {
    const { opens } = run.segment;
    const beat = parts.slice(0, part + 1).findLast((entry) => entry.type === "beat");
    const busy = run.traces.map(
      (trace) => new Set([...waysBetween(trace, since, until), ...(beat?.light?.ways ?? [])]),
    );
    this.session.lab.page.setState({
      staged: {
        places: stage,
        phonePlaces: phoneStage,
        ways: run.ways,
        span: { from: opens, to: run.stops.flat().at(-1) ?? opens + 1 },
        since,
        // A toy's sliders change the run, so any link may be needed.
        busy: beat?.sliders ? undefined : busy,
        rings,
        light: beat?.light ?? null,
        figures: beat?.figures ?? figures,
        shows: beat?.shows === undefined ? shows : beat.shows,
        board: beat?.board === undefined ? board : beat.board,
        flags: beat?.flags ?? flags,
        isDesign: this.session.lab.live.getState().status !== null,
      },
    });
  }
}
