import { useEffect, useRef, type KeyboardEvent, type PointerEvent } from "react";
import { useLab } from "../../components/lab-context.ts";

/** Maps each key to how far it moves the playhead, in simulated µs. */
const KEYS: Readonly<Record<string, number>> = {
  ArrowRight: 100_000,
  ArrowUp: 100_000,
  ArrowLeft: -100_000,
  ArrowDown: -100_000,
  PageUp: 1_000_000,
  PageDown: -1_000_000,
};

interface TimeSlider {
  /** The time at the slider's start, in simulated µs. */
  readonly from: number;
  /** Returns the time at a place on the slider, which is a number from 0 to 1. */
  readonly timeAt: (place: number) => number;
  /** Moves the playhead. A key can ask for a time beyond the slider's ends. */
  readonly seek: (time: number) => Promise<void>;
}

/**
 * Returns handlers that move the playhead by dragging or by keyboard. Playback pauses during a drag and resumes on
 * release.
 */
export function useTimeSlider({ from, timeAt, seek }: TimeSlider) {
  const lab = useLab();
  const pointerTime = (event: PointerEvent<HTMLElement>): number => {
    const box = event.currentTarget.getBoundingClientRect();
    return timeAt(Math.min(1, Math.max(0, (event.clientX - box.left) / box.width)));
  };
  const wasPlaying = useRef(false);
  useEffect(() => () => lab.page.setState({ scrubbing: false }), [lab]);
  return {
    onPointerDown(event: PointerEvent<HTMLElement>) {
      if (event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      wasPlaying.current = lab.playbackControls.playing;
      lab.playbackControls.pause();
      lab.page.setState({ scrubbing: true });
      void seek(pointerTime(event));
    },
    onPointerMove(event: PointerEvent<HTMLElement>) {
      if (event.currentTarget.hasPointerCapture(event.pointerId)) void seek(pointerTime(event));
    },
    // This also fires when the browser cancels the drag.
    onLostPointerCapture: () => lab.page.setState({ scrubbing: false }),
    onPointerUp() {
      if (wasPlaying.current) lab.playbackControls.play();
      wasPlaying.current = false;
    },
    onKeyDown(event: KeyboardEvent) {
      const { end } = lab.live.getState();
      const time = lab.playbackControls.destination;
      const by = KEYS[event.key];
      const next = event.key === "Home" ? from : event.key === "End" ? end : by && time + by;
      if (next === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
      event.preventDefault();
      void seek(next);
    },
  };
}
