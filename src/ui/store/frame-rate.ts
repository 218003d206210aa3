/** An average frame that takes longer than this, in wall ms, means that the device can't keep up. */
const SLOW_FRAME = 22;
/** A longer gap than this, in wall ms, is a pause and not a slow frame. */
const IDLE_GAP = 500;
/**
 * How long the rate stays low after the last slow stretch, in wall ms. Quiet moments are fast on any device, and the
 * optional work shouldn't come back just before the next busy one.
 */
const HOLD = 5_000;
/** The weight of the newest frame in the average. */
const WEIGHT = 0.05;

/** Tracks how quickly frames arrive during playback, so that a slow device can skip optional work. */
export class FrameRate {
  #last = -Infinity;
  #average = 0;
  #slowAt = -Infinity;

  /** Whether recent frames have been slow. One slow frame isn't enough. */
  get low(): boolean {
    return this.#last - this.#slowAt < HOLD;
  }

  /** Records a frame that arrived at `now`, in wall ms. */
  count(now: number): void {
    const gap = now - this.#last;
    this.#last = now;
    if (gap <= IDLE_GAP) this.#average += WEIGHT * (gap - this.#average);
    if (this.#average > SLOW_FRAME) this.#slowAt = now;
  }
}
