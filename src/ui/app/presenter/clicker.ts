/** Steps through a run in the lab with a presentation clicker's two buttons. */
import type { Lab } from "../../store/lab.ts";
import type { Run } from "../../store/run.ts";
import { isViolation, stopsOf } from "./stops.ts";

/** A skip looks for the next stop in steps of `SLICE`, up to `HORIZON` ahead. Both are in simulated µs. */
const SLICE = 2_000_000;
const HORIZON = 60_000_000;

export class Clicker {
  /**
   * Whether playback should pause at the next stop, even after a manual pause. If false, only a violation pauses it.
   */
  #heading = false;
  /** False once the presentation has ended, so that queued presses can't move the playhead afterward. */
  #watching = false;
  /** The time at which playback started, in simulated µs. */
  #from = 0;
  /** The queue of button presses, which are handled one at a time. */
  #presses = Promise.resolve();

  /**
   * @param onBusy is called with true while the playhead is moving to a stop, and with false once the view is final.
   */
  constructor(
    private readonly lab: Lab,
    private readonly onBusy: (busy: boolean) => void,
  ) {}

  /** Starts watching the runs for stops during playback. Returns a function that stops watching. */
  watch(): () => void {
    const { lab } = this;
    this.#from = this.#time;
    this.#watching = true;
    const subscriptions = [
      lab.playback.store.subscribe(() => {
        this.#from = this.#time;
      }),
      lab.live.subscribe(() => this.#holdAtStop()),
    ];
    return () => {
      this.#watching = false;
      for (const unsubscribe of subscriptions) unsubscribe();
    };
  }

  /** Plays to the next stop, or keeps playing if there is none. A second press during playback skips to the stop. */
  next(): void {
    this.#press(async () => {
      const skips =
        (this.#heading && this.lab.playbackControls.playing) ||
        this.lab.page.getState().reducedMotion;
      if ((skips && (await this.#skip())) || !this.#watching) return;
      this.lab.playbackControls.play();
      this.#from = this.#time;
      this.#heading = true;
    });
  }

  back(): void {
    this.#press(() => this.#goTo(this.#stops.findLast((stop) => stop < this.#time) ?? 0));
  }

  get #time(): number {
    return this.lab.live.getState().time;
  }

  get #runs(): readonly Run[] {
    return [this.lab, this.lab.comparison.comparisonRun].flatMap(
      (side) => side?.live.getState() ?? [],
    );
  }

  get #stops(): readonly number[] {
    return stopsOf(this.#runs, this.lab.page.getState().captions);
  }

  #press(action: () => Promise<void>): void {
    this.onBusy(true);
    const pressed: Promise<void> = this.#presses
      .then(action)
      .then(() => this.onBusy(this.#presses !== pressed));
    this.#presses = pressed;
  }

  async #goTo(time: number): Promise<void> {
    if (!this.#watching) return;
    this.#heading = false;
    this.lab.playbackControls.pause();
    await this.lab.playbackControls.seek(time);
    await this.lab.comparison.comparisonRun?.follow(time);
  }

  #holdAtStop(): void {
    if (!this.lab.playbackControls.playing) return;
    const from = (this.#from = Math.min(this.#from, this.#time));
    const stops = this.#heading
      ? this.#stops
      : this.#runs.flatMap(({ rows }) => rows.notable.filter(isViolation).map(({ time }) => time));
    const passed = stops.filter((stop) => stop > from && stop <= this.#time);
    if (passed.length === 0) return;
    this.lab.playbackControls.pause();
    this.#press(() => this.#goTo(Math.min(...passed)));
  }

  /** Jumps to the next stop. If there is none within the horizon, leaves the playhead in place and returns false. */
  async #skip(): Promise<boolean> {
    const from = this.#time;
    const next = (): number | undefined => this.#stops.find((stop) => stop > from);
    for (let to = from + SLICE; next() === undefined && to <= from + HORIZON; to += SLICE)
      await this.#goTo(to);
    await this.#goTo(next() ?? from);
    // Simulating up to that stop may have revealed an earlier one.
    const stop = next();
    if (stop !== undefined && stop < this.#time) await this.#goTo(stop);
    return stop !== undefined;
  }
}
