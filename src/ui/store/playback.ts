/**
 * The phases of playback. A run loads, plays, and pauses. It halts on a violation or an error, and continues only when
 * the user asks. A lesson can be opened in any phase, which is also the only way to recover from a worker crash.
 *
 * This is a plain transition table because a statechart library would take up about 7% of the first load.
 */
import { createStore, type StoreApi } from "zustand/vanilla";

export type Phase = "empty" | "loading" | "paused" | "playing" | "halted" | "failed";

export type PlaybackEvent =
  /** A lesson was requested. */
  | { readonly type: "OPEN" }
  | { readonly type: "OPENED" }
  /** The lesson couldn't be opened. */
  | { readonly type: "REFUSED"; readonly why: string }
  | { readonly type: "PLAY" }
  | { readonly type: "PAUSE" }
  | { readonly type: "TOGGLE" }
  /** The run stopped because an invariant was violated or a node threw an error. */
  | { readonly type: "ALARM" }
  /** The playhead is at a time with no violation or error, so a halted run can return to normal. */
  | { readonly type: "CALM" }
  /** The worker crashed. */
  | { readonly type: "FAIL"; readonly why: string };

type Transitions = { readonly [event in PlaybackEvent["type"]]?: Phase };

/**
 * Maps each phase and event to the next phase. An event is ignored unless it is listed here or in `GLOBAL_TRANSITIONS`.
 */
const TRANSITIONS: Readonly<Record<Phase, Transitions>> = {
  empty: {},
  loading: { OPENED: "paused", REFUSED: "failed" },
  paused: { PLAY: "playing", TOGGLE: "playing", ALARM: "halted" },
  playing: { PAUSE: "paused", TOGGLE: "paused", ALARM: "halted" },
  halted: { PLAY: "playing", TOGGLE: "playing", CALM: "paused" },
  failed: {},
};
const GLOBAL_TRANSITIONS: Transitions = { OPEN: "loading", FAIL: "failed" };

export interface PlaybackState {
  readonly phase: Phase;
  /** The error message if the phase is `failed`, otherwise null. */
  readonly why: string | null;
}

/** The playback state machine. Subscribe to `store` to be notified of changes. */
export class Playback {
  readonly store: StoreApi<PlaybackState> = createStore(() => ({ phase: "empty", why: null }));

  get phase(): Phase {
    return this.store.getState().phase;
  }

  send(event: PlaybackEvent): void {
    const phase = TRANSITIONS[this.phase][event.type] ?? GLOBAL_TRANSITIONS[event.type];
    if (phase === undefined) return;
    const why = event.type === "FAIL" || event.type === "REFUSED" ? event.why : null;
    this.store.setState({ phase, why });
  }
}
