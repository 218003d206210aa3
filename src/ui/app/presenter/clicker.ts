/** Steps through a run in the lab with a presentation clicker's two buttons. */
import type { Lab } from "../../store/lab.ts";
import type { Run } from "../../store/run.ts";
import { isViolation, stopsOf } from "./stops.ts";

/**
 * When the clicker looks for the next place to pause, it simulates `SLICE` at a time and gives up after `HORIZON`. Both
 * are in simulated µs.
 */
const SLICE = 2_000_000;
const HORIZON = 60_000_000;

export class Clicker {
  /**
   * Whether playback should pause at the next intervention, turning point, or caption. If false, it pauses only at a
   * violation. Pressing the clicker's forward button sets this flag, and a manual pause doesn't clear it.
   */
  #heading = false;
  /** Whether the presentation is active. Once it ends, queued button presses must not move the playhead. */
  #watching = false;
  /** The time at which playback started, in simulated µs. */
  #from = 0;
  /** The queue of button presses, which are handled one at a time. */
  #presses = Promise.resolve();

  /**
   * @param onBusy is called with true when a button press starts being handled, and with false once all presses are
   * done.
   */
  constructor(
    private readonly lab: Lab,
    private readonly onBusy: (busy: boolean) => void,
  ) {}

  /**
   * Starts pausing playback automatically at the presentation's stopping points. Returns a function that turns this
   * off.
   */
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

  /**
   * Plays until the next stopping point, such as an election, or indefinitely if there is none. A second press during
   * playback jumps straight to that point.
   */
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

  /**
   * Jumps to the next stopping point. If there is none within `HORIZON`, leaves the playhead in place and returns
   * false.
   */
  async #skip(): Promise<boolean> {
    const from = this.#time;
    const next = (): number | undefined => this.#stops.find((stop) => stop > from);
    for (let to = from + SLICE; next() === undefined && to <= from + HORIZON; to += SLICE)
      await this.#goTo(to);
    await this.#goTo(next() ?? from);
    // Simulating ahead may have revealed an earlier stopping point, so look again.
    const stop = next();
    if (stop !== undefined && stop < this.#time) await this.#goTo(stop);
    return stop !== undefined;
  }
}
