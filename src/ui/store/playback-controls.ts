import type { StoreApi } from "zustand/vanilla";
import type { Simulation } from "./simulation.ts";
import type { SelectionActions } from "./slices/selection.ts";
import type { SessionSlice } from "./slices/session.ts";
import type { TransportSlice } from "./slices/transport.ts";
import { nearestSpeed, nextSpeed } from "./speed.ts";

/** A part of the run that is played by itself. */
interface TimeRange {
  readonly to: number;
  readonly done: (arrived: boolean) => void;
}

export type PlaybackControls = ReturnType<typeof createTransport>;

/** Moves the playhead: plays, pauses, and goes to another moment. */
export function createTransport(
  simulation: Simulation,
  page: StoreApi<SessionSlice & TransportSlice>,
  { select }: Pick<SelectionActions, "select">,
) {
  const { playback, live } = simulation;
  let seekTo: number | null = null;
  let seeking: Promise<void> | null = null;
  let stretch: TimeRange | null = null;

  const play = (): void => playback.send({ type: "PLAY" });

  playback.store.subscribe(({ phase }) => {
    if (phase !== "playing") finish(false);
  });

  const finish = (arrived: boolean): void => {
    const { done } = stretch ?? {};
    stretch = null;
    done?.(arrived);
  };

  const pause = (): void => {
    const { playing } = simulation;
    playback.send({ type: "PAUSE" });
    // While a crowd plays, its hash is left out of the frames; a whole frame brings it.
    if (playing && page.getState().manifest?.links === "all") void seek(live.getState().time);
  };

  /** Goes to a simulated time in µs. While one is being sought, only the latest one asked for follows. */
  const seek = (to: number): Promise<void> => {
    if (seeking && page.getState().progress) simulation.stop();
    seekTo = Math.max(0, Math.round(to));
    seeking ??= seekLatest().finally(() => {
      seeking = null;
    });
    return seeking;
  };

  const seekLatest = async (): Promise<void> => {
    while (seekTo !== null) {
      const to: number = seekTo;
      seekTo = null;
      await simulation.request({ type: "seek", to });
    }
  };

  return {
    play,
    pause,
    seek,
    /** Ends a long way through the run where it has got to. */
    stop: (): void => simulation.stop(),

    get playing(): boolean {
      return simulation.playing;
    },

    /** Where the stretch that is being played ends; null while none is. */
    get end(): number | null {
      return stretch?.to ?? null;
    },

    /**
     * Plays up to a simulated time, at so many simulated seconds a wall second, and pauses there. Settles with whether it got
     * there: anything else that is done meanwhile ends it.
     */
    playTo(to: number, speed: number): Promise<boolean> {
      finish(false);
      if (live.getState().time >= to) return Promise.resolve(true);
      page.setState({ speed });
      return new Promise((done) => {
        stretch = { to, done };
        play();
      });
    },

    /** Ends the stretch that is being played where it was to end. */
    arrive(): void {
      if (stretch === null || live.getState().time < stretch.to) return;
      const { done } = stretch;
      stretch = null;
      pause();
      done(true);
    },

    /** Pauses the run. Returns a function that resumes it if it was playing. */
    hold(): () => void {
      const wasPlaying = simulation.playing;
      if (wasPlaying) pause();
      return () => wasPlaying && play();
    },

    toggle(): void {
      if (simulation.playing) pause();
      else playback.send({ type: "TOGGLE" });
    },

    async step(by: 1 | -1): Promise<void> {
      pause();
      await simulation.request({ type: "step", by });
    },

    /** Goes to just after an event and selects it. */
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
