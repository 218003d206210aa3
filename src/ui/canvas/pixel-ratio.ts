/** The maximum number of canvas pixels per CSS pixel. */
const SHARPEST = 3;
/** The pixel ratio that a slow device uses while animating. It looks the same in motion and takes a third of the work. */
const COARSE = 1.5;
/** A device is slow if most of this many consecutive frames each take longer than `LATE` wall ms. */
const CHECKED = 12;
const LATE = 25;
/** A longer gap between frames, in wall ms, counts as idle time and not as a slow frame. */
const REST = 500;

/** Chooses the canvas's pixel ratio. It uses the screen's ratio, but lowers it during animation on a slow device. */
export class Sharpness {
  private slow = false;
  private last = -Infinity;
  private frames = 0;
  private late = 0;

  /** Records an animation frame that was drawn at `now`, in wall ms. */
  count(now: number): void {
    const gap = now - this.last;
    this.last = now;
    if (this.slow || gap > REST) return;
    if (gap > LATE) this.late++;
    if (++this.frames < CHECKED) return;
    this.slow = this.late > CHECKED / 2;
    this.frames = this.late = 0;
  }

  /** Returns the pixel ratio to draw with, given the screen's own ratio. */
  scale(screen: number, moving: boolean): number {
    return Math.min(screen, this.slow && moving ? COARSE : SHARPEST);
  }
}
