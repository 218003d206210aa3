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
  /** The marks that a press snaps to, each with its place and the time that it stands for. A drag doesn't snap. */
  readonly marks?: readonly { readonly place: number; readonly time: number }[];
}

/** How far a mark reaches from its center, in CSS pixels. */
const MARK_RADIUS = 10;
/** A press that moves less than this isn't a drag yet, in CSS pixels. */
const MIN_DRAG = 3;

/**
 * Returns handlers that move the playhead by dragging or by keyboard. Playback pauses during a drag and resumes on
 * release.
 */
export function useTimeSlider({ from, timeAt, seek, marks = [] }: TimeSlider) {
  const lab = useLab();
  const pointerTime = (event: PointerEvent<HTMLElement>): number => {
    const box = event.currentTarget.getBoundingClientRect();
    return timeAt(Math.min(1, Math.max(0, (event.clientX - box.left) / box.width)));
  };
  const wasPlaying = useRef(false);
  /** Where the pointer pressed a mark, until it moves away. */
  const snappedAt = useRef<number | null>(null);
  useEffect(() => () => lab.page.setState({ scrubbing: false }), [lab]);
  return {
    onPointerDown(event: PointerEvent<HTMLElement>) {
      if (event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      wasPlaying.current = lab.playbackControls.playing;
      lab.playbackControls.pause();
      lab.page.setState({ scrubbing: true });
      const { left, width } = event.currentTarget.getBoundingClientRect();
      const mark = marks.findLast(
        ({ place }) => Math.abs(left + place * width - event.clientX) <= MARK_RADIUS,
      );
      snappedAt.current = mark ? event.clientX : null;
      void seek(mark?.time ?? pointerTime(event));
    },
    onPointerMove(event: PointerEvent<HTMLElement>) {
      if (!event.currentTarget.hasPointerCapture(event.pointerId)) return;
      if (Math.abs(event.clientX - (snappedAt.current ?? Infinity)) < MIN_DRAG) return;
      snappedAt.current = null;
      void seek(pointerTime(event));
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
