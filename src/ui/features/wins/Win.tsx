import { useEffect } from "react";
import { StarBurst } from "../scenes/Stars.tsx";
import { useIsChildTrack, useLessonPlayer } from "../scenes/use-lesson-player.ts";
import { Confetti } from "./Confetti.tsx";
import { photoKey, takePhoto } from "./photos.ts";

/** Celebrates a solved exercise or role-play, and photographs it for the summary's album. */
export function Win() {
  const player = useLessonPlayer();
  const isChild = useIsChildTrack();
  // The run plays on after a win, so the photo is taken as the learner leaves, before React redraws the stage.
  useEffect(() => {
    const { id, scene } = player.state.getState();
    return player.state.subscribe(() => takePhoto(photoKey(id, scene, isChild)));
  }, [player, isChild]);
  return (
    <>
      <StarBurst />
      <Confetti pieces={70} />
    </>
  );
}
