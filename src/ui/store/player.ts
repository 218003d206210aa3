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

/** The maximum wall time that one animation frame can play, in ms. It keeps a late frame from making the run jump. */
const MAX_STEP_DURATION = 50;
/** With reduced motion, the run advances in steps of this many wall ms. */
const REDUCED_MOTION_STEP = 250;

/**
 * Creates the loop that converts wall time to simulated time during playback. Each animation frame calls `advance`,
 * unless the previous call is still pending. A stopped player schedules no work.
 */
export function createPlayer(input: PlayerInput): Player {
  let handle: number | null = null;
  let before: number | null = null;
  let waiting = false;

  const draw = (wall: number): void => {
    handle = input.display.request(draw);
    input.onFrame(wall);
    before ??= wall;
    const step = input.reducedMotion() ? REDUCED_MOTION_STEP : MAX_STEP_DURATION;
    const passed = wall - before;
    if (waiting || input.waits()) return;
    if (passed <= 0 || (input.reducedMotion() && passed < step)) return;
    before = wall;
    waiting = true;
    const on = input.time() + Math.round(Math.min(passed, step) * 1_000 * input.speed());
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
