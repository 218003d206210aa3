/** A browser sends a tap's click within so many wall ms; after a drag it sends none. */
const CLICKS = 50;
/** A tab that has just been hidden draws no picture: nothing waits for one longer than so many wall ms. */
const DRAWS = 200;

/**
 * The picture that answers a tap comes first. From the moment a finger lifts until that picture is drawn, the run, the stage and the
 * panels wait: on a slow phone each of their frames would delay the answer by 40 ms or more.
 */
export class Taps {
  #waiting: Set<() => void> | null = null;
  #due: ReturnType<typeof setTimeout> | undefined;

  /** @param nextFrame calls back just before the next picture is drawn. */
  constructor(private readonly nextFrame: (callback: () => void) => void) {}

  /** Whether a tap waits for its picture. */
  get answering(): boolean {
    return this.#waiting !== null;
  }

  /** Does something at once, or when the tap has its picture. A function that waits already is called only once. */
  after(act: () => void): void {
    if (this.#waiting === null) act();
    else this.#waiting.add(act);
  }

  /** A finger has left the screen. */
  lifted(): void {
    this.#waiting ??= new Set();
    this.#endIn(CLICKS);
  }

  /** The browser has made a click of it. */
  clicked(): void {
    if (this.#waiting === null) return;
    this.#endIn(DRAWS);
    this.nextFrame(() => this.#endIn(0));
  }

  /** Does what has waited, now. */
  end(): void {
    clearTimeout(this.#due);
    const acts = this.#waiting ?? [];
    this.#waiting = null;
    for (const act of acts) {
      try {
        act();
      } catch (error) {
        // The others are not to blame: the stage and the panels must still catch up.
        reportError(error);
      }
    }
  }

  #endIn(wallMs: number): void {
    clearTimeout(this.#due);
    this.#due = setTimeout(() => this.end(), wallMs);
  }
}
