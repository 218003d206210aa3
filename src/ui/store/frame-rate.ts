/** An average frame that takes longer than this, in wall ms, means that the device can't keep up. */
const SLOW_FRAME = 22;
/** A longer gap than this, in wall ms, is a pause and not a slow frame. */
const IDLE_GAP = 500;
/** The weight of the newest frame in the average. */
const WEIGHT = 0.05;

/** Tracks how quickly frames arrive during playback, so that a slow device can skip optional work. */
export class FrameRate {
  #last = -Infinity;
  #average = 0;

  /** Whether recent frames have been slow. One slow frame isn't enough. */
  get low(): boolean {
    return this.#average > SLOW_FRAME;
  }

  /** Records a frame that arrived at `now`, in wall ms. */
  count(now: number): void {
    const gap = now - this.#last;
    this.#last = now;
    if (gap <= IDLE_GAP) this.#average += WEIGHT * (gap - this.#average);
  }
}
