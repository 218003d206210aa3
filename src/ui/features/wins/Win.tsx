import { useEffect } from "react";
import { useRun } from "../../components/lab-context.ts";
import { StarBurst } from "../scenes/Stars.tsx";
import { useIsChildTrack, useLessonPlayer } from "../scenes/use-lesson-player.ts";
import { Confetti } from "../../illustrations/kit/Confetti.tsx";
import { photoKey, takePhoto } from "./photos.ts";

/** The canvas paints after React renders, so a photo is taken again after this many wall ms. */
const RETAKE_DELAY = 300;

interface WinProps {
  /** When the goal was reached, in simulated µs. */
  readonly at?: number;
}

/** Celebrates a solved exercise or role-play, and photographs it for the summary's album. */
export function Win({ at = 0 }: WinProps) {
  const player = useLessonPlayer();
  const isChild = useIsChildTrack();
  const run = useRun((shown) => shown);
  // The run plays on after a win, so the photo follows it. “Try again” rewinds the run before the win is cleared.
  useEffect(() => {
    const { id, scene } = player.state.getState();
    if (run.time < at) return;
    const key = photoKey(id, scene, isChild);
    takePhoto(key);
    const retake = setTimeout(() => takePhoto(key), RETAKE_DELAY);
    return () => clearTimeout(retake);
  }, [player, isChild, run, at]);
  return (
    <>
      <StarBurst />
      <Confetti pieces={70} />
    </>
  );
}
