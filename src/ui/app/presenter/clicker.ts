/** Leads through a run in the laboratory with two buttons. */
import type { Lab } from "../../store/lab.ts";
import type { Run } from "../../store/run.ts";
import { isViolation, stopsOf } from "./stops.ts";

/** A skip looks for the next stop in slices of this length, and at most so far, in simulated µs. */
const SLICE = 2_000_000;
const HORIZON = 60_000_000;

export class Clicker {
  /** The run plays until its next stop, also after a pause on the way. Otherwise only a violation stops it. */
  #heading = false;
  /** False once the presentation is left: presses that still wait must not move what is shown then. */
  #watching = false;
  /** Where it began to play, in simulated µs. */
  #from = 0;
  /** Presses are carried out one after the other. */
  #presses = Promise.resolve();

  /** @param onBusy is told while the playhead is on its way to a stop, and what is shown is not final. */
  constructor(
    private readonly lab: Lab,
    private readonly onBusy: (busy: boolean) => void,
  ) {}

  /** Watches the runs while they play. Returns what ends that. */
  watch(): () => void {
    const { lab } = this;
    this.#from = this.#time;
    this.#watching = true;
    const listening = [
      lab.playback.store.subscribe(() => {
        this.#from = this.#time;
      }),
      lab.live.subscribe(() => this.#holdAtStop()),
    ];
    return () => {
      this.#watching = false;
      for (const quit of listening) quit();
    };
  }

  /** Plays to the next stop, or on if there is none. Pressed again on the way, it skips there. */
  next(): void {
    this.#press(async () => {
      const skips =
        (this.#heading && this.lab.transport.playing) || this.lab.page.getState().reducedMotion;
      if ((skips && (await this.#skip())) || !this.#watching) return;
      this.lab.transport.play();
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
    return [this.lab, this.lab.comparison.companion].flatMap((side) => side?.live.getState() ?? []);
  }

  get #stops(): readonly number[] {
    return stopsOf(this.#runs, this.lab.page.getState().captions);
  }

  #press(act: () => Promise<void>): void {
    this.onBusy(true);
    const pressed: Promise<void> = this.#presses
      .then(act)
      .then(() => this.onBusy(this.#presses !== pressed));
    this.#presses = pressed;
  }

  async #goTo(time: number): Promise<void> {
    if (!this.#watching) return;
    this.#heading = false;
    this.lab.transport.pause();
    await this.lab.transport.seek(time);
    await this.lab.comparison.companion?.follow(time);
  }

  #holdAtStop(): void {
    if (!this.lab.transport.playing) return;
    const from = (this.#from = Math.min(this.#from, this.#time));
    const stops = this.#heading
      ? this.#stops
      : this.#runs.flatMap(({ rows }) => rows.notable.filter(isViolation).map(({ time }) => time));
    const passed = stops.filter((stop) => stop > from && stop <= this.#time);
    if (passed.length === 0) return;
    this.lab.transport.pause();
    this.#press(() => this.#goTo(Math.min(...passed)));
  }

  /** False when no stop is in sight; the playhead then stays. */
  async #skip(): Promise<boolean> {
    const from = this.#time;
    const next = (): number | undefined => this.#stops.find((stop) => stop > from);
    for (let to = from + SLICE; next() === undefined && to <= from + HORIZON; to += SLICE)
      await this.#goTo(to);
    await this.#goTo(next() ?? from);
    // What was played on the way there may hold an earlier stop.
    const stop = next();
    if (stop !== undefined && stop < this.#time) await this.#goTo(stop);
    return stop !== undefined;
  }
}
