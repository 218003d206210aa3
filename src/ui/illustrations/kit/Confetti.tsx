import confetti from "canvas-confetti";
import { useEffect } from "react";

/** Throws confetti from the stage's bottom corners when it mounts, unless the learner prefers reduced motion. */
export function Confetti({ pieces }: { readonly pieces: number }) {
  useEffect(() => {
    const stage = document.getElementById("stage")?.getBoundingClientRect();
    if (!stage) return;
    // The library's default instance starts a worker from a blob, which this little drawing doesn't need.
    const fire = confetti.create(undefined, { resize: true, disableForReducedMotion: true });
    for (const x of [stage.left, stage.right])
      void fire({
        particleCount: pieces / 2,
        angle: x === stage.left ? 62 : 118,
        origin: { x: x / innerWidth, y: stage.bottom / innerHeight },
        startVelocity: stage.height / 12,
        ticks: 110,
      });
    return () => fire.reset();
  }, [pieces]);
  return null;
}
