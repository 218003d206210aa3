/** The maximum number of canvas pixels per CSS pixel. */
const MAX_RATIO = 3;
/**
 * The pixel ratio that a slow device uses during animation. The lower resolution isn't noticeable in motion, and it
 * takes a third of the work.
 */
const SLOW_RATIO = 1.5;
/** The number of frames to time. If most of them take longer than `LATE` milliseconds, the device counts as slow. */
const SAMPLE_SIZE = 12;
const LATE = 25;
/** A gap between frames longer than this, in milliseconds, counts as idle time and not as a slow frame. */
const IDLE_GAP = 500;

/** Chooses the canvas's pixel ratio. It uses the screen's ratio, but lowers it during animation on a slow device. */
export class PixelRatio {
  private slow = false;
  private last = -Infinity;
  private frames = 0;
  private late = 0;

  /** Records an animation frame that was drawn at `now`, in wall-clock ms. */
  count(now: number): void {
    const gap = now - this.last;
    this.last = now;
    if (this.slow || gap > IDLE_GAP) return;
    if (gap > LATE) this.late++;
    if (++this.frames < SAMPLE_SIZE) return;
    this.slow = this.late > SAMPLE_SIZE / 2;
    this.frames = this.late = 0;
  }

  /** Returns the pixel ratio to draw with, given the screen's own ratio. */
  scale(screen: number, moving: boolean): number {
    return Math.min(screen, this.slow && moving ? SLOW_RATIO : MAX_RATIO);
  }
}
