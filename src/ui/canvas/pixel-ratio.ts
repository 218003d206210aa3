/** No screen needs more canvas pixels for a CSS pixel than these. */
const SHARPEST = 3;
/** What a slow device draws with while the picture moves. Nobody sees the difference in motion, and it takes a third of the work. */
const COARSE = 1.5;
/** A device is slow when most of so many frames in a row have come later than `LATE` wall ms after the one before. */
const CHECKED = 12;
const LATE = 25;
/** A longer gap is a rest, not a slow frame. */
const REST = 500;

/** How many canvas pixels to draw for a CSS pixel: all that the screen has, but fewer in motion once the device has proved slow. */
export class Sharpness {
  private slow = false;
  private last = -Infinity;
  private frames = 0;
  private late = 0;

  /** Counts a frame of a moving picture, drawn at `now` in wall ms. */
  count(now: number): void {
    const gap = now - this.last;
    this.last = now;
    if (this.slow || gap > REST) return;
    if (gap > LATE) this.late++;
    if (++this.frames < CHECKED) return;
    this.slow = this.late > CHECKED / 2;
    this.frames = this.late = 0;
  }

  /** @param screen the screen's own ratio. */
  scale(screen: number, moving: boolean): number {
    return Math.min(screen, this.slow && moving ? COARSE : SHARPEST);
  }
}
