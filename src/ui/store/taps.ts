/** The longest that a finger on a control holds up other work, in wall ms. Most taps are shorter. */
const PRESS_TIMEOUT = 150;
/** How long to wait for a tap's click event, in wall ms. After a drag, the browser doesn't send one. */
const CLICK_TIMEOUT = 50;
/** The longest wait for the next paint, in wall ms. A tab that has just been hidden never paints. */
const PAINT_TIMEOUT = 200;

/**
 * Makes the page respond to a tap quickly. While a finger presses a control, and until the paint after it lifts,
 * updates to the run, the canvas, and the panels wait. On a slow phone, each of those updates would delay the response
 * by 40 ms or more.
 */
export class Taps {
  #waiting: Set<() => void> | null = null;
  #due: ReturnType<typeof setTimeout> | undefined;

  /** @param nextFrame schedules a callback for just before the next paint. */
  constructor(private readonly nextFrame: (callback: () => void) => void) {}

  /** Whether the response to a tap has yet to be painted. */
  get answering(): boolean {
    return this.#waiting !== null;
  }

  /**
   * Calls a function now, or after the response to a pending tap is painted. A function that is queued twice runs once.
   */
  after(callback: () => void): void {
    if (this.#waiting === null) callback();
    else this.#waiting.add(callback);
  }

  /** Call this when a finger touches a control. */
  pressed(): void {
    this.#waiting ??= new Set();
    this.#endIn(PRESS_TIMEOUT);
  }

  /** Call this when a finger leaves the screen. */
  lifted(): void {
    this.#waiting ??= new Set();
    this.#endIn(CLICK_TIMEOUT);
  }

  /** Call this when the browser fires a click event. */
  clicked(): void {
    if (this.#waiting === null) return;
    this.#endIn(PAINT_TIMEOUT);
    this.nextFrame(() => this.#endIn(0));
  }

  /** Treats the page's latest change like the response to a tap, and resolves once it has been painted. */
  painted(): Promise<void> {
    this.#waiting ??= new Set();
    this.clicked();
    return new Promise((resolve) => this.after(resolve));
  }

  /** Runs all deferred work immediately. */
  end(): void {
    clearTimeout(this.#due);
    const callbacks = this.#waiting ?? [];
    this.#waiting = null;
    for (const callback of callbacks) {
      try {
        callback();
      } catch (error) {
        // Report the error and run the remaining callbacks, because the canvas and the panels still need their updates.
        reportError(error);
      }
    }
  }

  #endIn(wallMs: number): void {
    clearTimeout(this.#due);
    this.#due = setTimeout(() => this.end(), wallMs);
  }
}
