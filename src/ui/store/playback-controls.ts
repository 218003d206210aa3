import type { StoreApi } from "zustand/vanilla";
import type { Simulation } from "./simulation.ts";
import type { SelectionActions } from "./slices/selection.ts";
import type { SessionSlice } from "./slices/session.ts";
import type { PlaybackSlice } from "./slices/playback.ts";
import { nearestSpeed, nextSpeed } from "./speed.ts";

/** A pending `playTo` call: where to pause, and the callback that settles its promise. */
interface TimeRange {
  readonly to: number;
  readonly done: (arrived: boolean) => void;
}

export type PlaybackControls = ReturnType<typeof createPlaybackControls>;

/** Creates the actions that move the playhead: play, pause, step, and seek. */
export function createPlaybackControls(
  simulation: Simulation,
  page: StoreApi<SessionSlice & PlaybackSlice>,
  { select }: Pick<SelectionActions, "select">,
) {
  const { playback, live } = simulation;
  /** The target of the latest seek, until the playhead gets there. */
  let seekTo: number | null = null;
  let isSeekQueued = false;
  let seeking: Promise<void> | null = null;
  let pendingRange: TimeRange | null = null;

  const play = (): void => playback.send({ type: "PLAY" });

  playback.store.subscribe(({ phase }) => {
    if (phase !== "playing") finish(false);
  });

  const finish = (arrived: boolean): void => {
    const { done } = pendingRange ?? {};
    pendingRange = null;
    done?.(arrived);
  };

  const pause = (): void => {
    const { playing } = simulation;
    playback.send({ type: "PAUSE" });
    // During playback, the worker omits the run's hash for a large cluster. Seek to the current time to get a full
    // update that includes the hash.
    if (playing && page.getState().manifest?.links === "all") void seek(live.getState().time);
  };

  /** Seeks to a time in simulated µs. If several calls arrive during a seek, only the latest one is carried out. */
  const seek = (to: number): Promise<void> => {
    if (seeking && page.getState().progress) simulation.stop();
    seekTo = Math.max(0, Math.round(to));
    isSeekQueued = true;
    return (seeking ??= seekLatest());
  };

  const seekLatest = async (): Promise<void> => {
    while (isSeekQueued) {
      isSeekQueued = false;
      await simulation.request({ type: "seek", to: seekTo! });
    }
    seekTo = null;
    seeking = null;
  };

  return {
    play,
    pause,
    seek,
    /** Interrupts a long seek and leaves the playhead at the time that it has reached. */
    stop: (): void => simulation.stop(),

    /** The seek in progress, or null if there is none. */
    get seeking(): Promise<void> | null {
      return seeking;
    },

    /**
     * Where the playhead will be once the pending seeks have finished, in simulated µs. Measure a relative move from
     * here, because a key can be pressed again before the worker has answered.
     */
    get destination(): number {
      return seekTo ?? live.getState().time;
    },

    get playing(): boolean {
      return simulation.playing;
    },

    /** The end time of the pending `playTo` call in simulated µs, or null if there is none. */
    get end(): number | null {
      return pendingRange?.to ?? null;
    },

    /**
     * Plays until `to`, in simulated µs, and pauses there. `speed` is in simulated seconds per wall second. Resolves to
     * true on arrival, or to false if something interrupts playback.
     */
    playTo(to: number, speed: number): Promise<boolean> {
      finish(false);
      if (live.getState().time >= to) return Promise.resolve(true);
      page.setState({ speed });
      return new Promise((done) => {
        pendingRange = { to, done };
        play();
      });
    },

    /** Pauses and resolves the pending `playTo` call if the playhead has reached its end time. */
    arrive(): void {
      if (pendingRange === null || live.getState().time < pendingRange.to) return;
      const { done } = pendingRange;
      pendingRange = null;
      pause();
      done(true);
    },

    /** Pauses the run. Returns a function that resumes it if it was playing. */
    hold(): () => void {
      const wasPlaying = simulation.playing;
      if (wasPlaying) pause();
      return () => wasPlaying && play();
    },

    /** Whether the run is playing on a device that is too slow to show every frame. */
    get lagging(): boolean {
      return simulation.playing && simulation.frameRate.low;
    },

    toggle(): void {
      if (simulation.playing) pause();
      else playback.send({ type: "TOGGLE" });
    },

    async step(by: 1 | -1): Promise<void> {
      pause();
      await simulation.request({ type: "step", by });
    },

    /** Moves the playhead to just after an event and selects the event. */
    async visit(event: number): Promise<void> {
      pause();
      select({ type: "event", id: event });
      await simulation.request({ type: "visit", event });
    },

    setSpeed(speed: number): void {
      page.setState({ speed: nearestSpeed(speed) });
    },

    changeSpeed(by: 1 | -1): void {
      page.setState({ speed: nextSpeed(page.getState().speed, by) });
    },
  };
}
