/** The browser's animation frame scheduler. Tests supply a fake. */
export interface Display {
  request(draw: (wall: number) => void): number;
  cancel(handle: number): void;
}

export interface PlayerInput {
  readonly display: Display;
  /** Returns the time at the playhead, in simulated µs. */
  time(): number;
  /** Returns the speed, in simulated seconds per wall second. */
  speed(): number;
  /** Returns the time at which playback must stop, in simulated µs, or null if there is no limit. */
  end(): number | null;
  reducedMotion(): boolean;
  /** Returns whether the device is too slow to show every frame. */
  lagging(): boolean;
  /** Returns whether to skip this animation frame because other work has priority. */
  waits(): boolean;
  /** Receives the time of each animation frame, in wall ms. */
  onFrame(wall: number): void;
  /** Asks the worker to advance to a time in simulated µs. Resolves when the resulting frame arrives. */
  advance(to: number): Promise<void>;
}

export interface Player {
  start(): void;
  stop(): void;
}

/** The wall time that one step can play, in ms. The maximum keeps a late frame from making the run jump. */
const STEPS = {
  normal: { min: 0, max: 50 },
  /** A slow device saves round trips to the worker, and the canvas moves the messages between them. */
  lagging: { min: 60, max: 120 },
  reducedMotion: { min: 250, max: 250 },
};

/**
 * Creates the loop that converts wall time to simulated time during playback. Each animation frame calls `advance`,
 * unless the previous call is still pending or too recent. A stopped player schedules no work.
 */
export function createPlayer(input: PlayerInput): Player {
  let handle: number | null = null;
  let before: number | null = null;
  let waiting = false;

  const draw = (wall: number): void => {
    handle = input.display.request(draw);
    input.onFrame(wall);
    before ??= wall;
    const step =
      STEPS[input.reducedMotion() ? "reducedMotion" : input.lagging() ? "lagging" : "normal"];
    const passed = wall - before;
    if (waiting || input.waits()) return;
    if (passed <= 0 || passed < step.min) return;
    before = wall;
    waiting = true;
    const on = input.time() + Math.round(Math.min(passed, step.max) * 1_000 * input.speed());
    const to = Math.min(on, input.end() ?? Infinity);
    void input.advance(to).finally(() => {
      waiting = false;
    });
  };

  return {
    start() {
      if (handle !== null) return;
      before = null;
      handle = input.display.request(draw);
    },
    stop() {
      if (handle === null) return;
      input.display.cancel(handle);
      handle = null;
    },
  };
}
