import { useEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { useStore } from "zustand";
import { useLab } from "../../../components/lab-context.ts";
import type { Run } from "../../../store/run.ts";
import { useLessonPlayer } from "../use-lesson-player.ts";

/** A picture rests for this many times as long as it took to render, which leaves time for painting and input. */
const REST_FACTOR = 3;
/** The same factor on a device that can't keep up. */
const SLOW_REST_FACTOR = 6;

/**
 * Returns the state of a run that a picture or its result chips should show. The page takes a `snapshot` only a few times per second, so
 * during playback this returns the frames in between too, as many as the device has time for.
 */
export function useAnimatedRun(snapshot: Run, which: "top" | "bottom"): Run {
  const lab = useLab();
  const second = useStore(useLessonPlayer().state, (state) => state.second?.run.live);
  const live = which === "bottom" ? second : lab.live;
  const [latest, setLatest] = useState<{ readonly after: Run; readonly run: Run } | null>(null);
  const restsUntil = useRef(0);
  useEffect(() => {
    return live?.subscribe((run) => {
      const start = performance.now();
      const isAnimated = lab.playbackControls.playing && !lab.page.getState().reducedMotion;
      // All of a run's states share one list of events, so another list means that another run has opened.
      if (
        !isAnimated ||
        run.rows !== snapshot.rows ||
        lab.taps.answering ||
        start < restsUntil.current
      )
        return;
      flushSync(() => setLatest({ after: snapshot, run }));
      const end = performance.now();
      const factor = lab.playbackControls.lagging ? SLOW_REST_FACTOR : REST_FACTOR;
      restsUntil.current = end + factor * (end - start);
    });
  }, [lab, live, snapshot]);
  return latest?.after === snapshot ? latest.run : snapshot;
}
