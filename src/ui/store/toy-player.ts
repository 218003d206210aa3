/** Plays a toy, which is a beat that repeats while the learner changes its parameters with sliders. */
import type { Slider } from "../../lessons/catalog/lesson-scenes.ts";
import { wait, type LessonSession } from "./lesson-session.ts";
import { formatRejection } from "./rejection.ts";
import type { SceneRuns } from "./scene-runs.ts";

/** How long a toy shows its result before it starts over, in wall ms. */
const TOY_REST = 3_000;
/** The same after a slider has changed, which leaves time to read the outcome next to the picture that shows it. */
const OUTCOME_REST = 8_000;
/** The least time between two simulations of a toy while its slider is dragged, in wall ms. */
const SLIDER_INTERVAL = 120;

export class ToyPlayer {
  constructor(
    private readonly session: LessonSession,
    private readonly runs: SceneRuns,
  ) {}

  /** Whether a slider's change is being simulated. */
  get isSimulating(): boolean {
    return this.session.state.getState().isToyBusy;
  }

  /** The toy's only move, which ends at a time in simulated µs. */
  get #move(): { readonly end: number; readonly pace: number | null } | null {
    const { part } = this.session;
    const [move] = part?.type === "beat" ? part.moves : [];
    return move && "to" in move && "at" in move.to ? { end: move.to.at, pace: move.pace } : null;
  }

  /** Starts the toy once its beat has settled, with any values that the learner chose in the meantime. */
  start(): void {
    const { toy } = this.session.state.getState();
    if (toy) void (Object.keys(toy.values).length > 0 ? this.#simulate() : this.#loop());
  }

  /** Ends the toy after the session has been interrupted, so that its sliders can't interrupt what comes next. */
  close(): void {
    this.session.state.setState({ toy: null, isToyBusy: false });
  }

  /**
   * Sets one of the toy's sliders. The runs are simulated again from the start with the new value, so this also works
   * for a parameter that can't change during a run. The outcome shows right away, and the replay follows. Of the values
   * that arrive during a simulation, as they do while a slider is dragged, only the latest is simulated next.
   */
  async setSlider(parameter: string, value: string): Promise<void> {
    const { toy, settled } = this.session.state.getState();
    if (!toy) return;
    this.session.state.setState({ toy: { ...toy, values: { ...toy.values, [parameter]: value } } });
    // Otherwise, `start` or the simulation in progress picks up the new value.
    if (settled && !this.isSimulating) await this.#simulate();
  }

  /** Simulates the runs until they have the sliders' latest values, and then resumes the loop. */
  async #simulate(): Promise<void> {
    const { part, lab } = this.session;
    const time = this.#move?.end;
    if (part?.type !== "beat" || !part.run || time === undefined) return;
    const isCurrent = this.session.interrupt();
    this.session.state.setState({ isToyBusy: true });
    const { script, beside } = part.run;
    this.runs.forget();
    let values: Readonly<Record<string, string>> = {};
    const changesFor = (other: Slider["runs"]) => ({
      parameters: Object.fromEntries(
        Object.entries(values).filter(([id]) =>
          part.sliders?.some((slider) => slider.parameter === id && slider.runs !== other),
        ),
      ),
    });
    while (values !== this.session.state.getState().toy!.values) {
      values = this.session.state.getState().toy!.values;
      const [rejection, failure] = await Promise.all([
        // Without `at`, the picture would flash the run's beginning each time that the slider moves.
        lab.loader.open({ script, at: time, quiet: true, changes: changesFor("bottom") }),
        beside &&
          this.session.state.getState().second?.run.open(beside.script, changesFor("top"), time),
      ]);
      if (!isCurrent()) return;
      const notice = rejection ? formatRejection(rejection) : failure;
      if (notice) lab.page.setState({ notice });
      await this.#showEnding(time);
      // Leave each result on the screen for a moment while the slider is still moving.
      await wait(SLIDER_INTERVAL);
      if (!isCurrent()) return;
    }
    this.session.state.setState({ isToyBusy: false });
    void this.#loop(OUTCOME_REST);
  }

  /** Moves both runs to the toy's end, at `time` in simulated µs, and publishes them so that its outcome can be found. */
  async #showEnding(time: number): Promise<void> {
    const { lab, state } = this.session;
    const isCurrent = this.session.watch();
    const second = state.getState().second?.run;
    await Promise.all([lab.playbackControls.seek(time), second?.stopAt(time)]);
    const { toy } = state.getState();
    if (!isCurrent() || !toy) return;
    const figure = lab.page.getState().staged?.shows ?? null;
    const ending = { figure, top: lab.live.getState(), bottom: second?.live.getState() };
    state.setState({ toy: { ...toy, ending } });
  }

  /** Pauses or resumes the toy. */
  toggle(): void {
    const { toy, settled } = this.session.state.getState();
    if (!toy) return;
    this.session.state.setState({ toy: { ...toy, paused: !toy.paused } });
    if (!settled || this.isSimulating) return;
    this.session.interrupt();
    if (toy.paused) void this.#loop(0);
    else this.session.lab.playbackControls.pause();
  }

  /** Plays the toy over and over. `firstRest` is how long to wait if it's already at its end, in wall ms. */
  async #loop(firstRest = TOY_REST): Promise<void> {
    const isCurrent = this.session.watch();
    const { lesson, scene } = this.session.state.getState();
    const { part, lab } = this.session;
    const move = this.#move;
    if (part?.type !== "beat" || !part.run || !move) return;
    const isPlaying = (): boolean =>
      isCurrent() && this.session.state.getState().toy?.paused === false;
    for (let rest = firstRest; isCurrent(); rest = TOY_REST) {
      if (lab.live.getState().time >= move.end) {
        if (!this.session.state.getState().toy?.ending) await this.#showEnding(move.end);
        await wait(rest);
        if (isPlaying()) await lab.playbackControls.seek(part.run.opens);
      }
      if (!isPlaying()) return;
      const arrived = await lab.playbackControls.playTo(
        move.end,
        move.pace ?? lesson!.scenes[scene]!.pace,
      );
      // Something else paused the run, such as a press on the canvas.
      if (!arrived && isPlaying()) return this.toggle();
    }
  }
}
