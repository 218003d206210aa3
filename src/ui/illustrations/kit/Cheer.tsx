/** Rewards a puzzle that is solved inside a picture. It isn't in the kit's index, because a first visit doesn't need it. */
import { useEffect, useEffectEvent, useRef, useState } from "react";
import { createPortal } from "react-dom";
import { useIsPointerDown } from "../../components/use-is-pointer-down.ts";
import { Confetti } from "./Confetti.tsx";
import { useEnvironment } from "./drawing.ts";

/** How long a puzzle must stay solved, in wall ms, so that stepping past the answer doesn't count. */
const HOLD = 500;

/**
 * Throws confetti and awards the star when `when` becomes true and stays so, and tells screen readers. A drag counts only
 * once the learner lets go. The puzzle must start unsolved.
 */
export function Cheer({ when }: { readonly when: boolean }) {
  const { onSolved } = useEnvironment();
  const isDragging = useIsPointerDown();
  // A learner who leaves right after solving the puzzle still earns its star.
  const unclaimed = useRef<typeof onSolved>(undefined);
  const remember = useEffectEvent(() => void (unclaimed.current = when ? onSolved : undefined));
  useEffect(() => remember(), [when]);
  useEffect(() => () => unclaimed.current?.(), []);
  return (
    <g data-puzzle={when ? "solved" : "unsolved"}>
      {when && <Celebration isDragging={isDragging} />}
    </g>
  );
}

function Celebration({ isDragging }: { readonly isDragging: boolean }) {
  const [hasHeld, setHeld] = useState(false);
  const { onSolved } = useEnvironment();
  const celebrate = useEffectEvent(() => {
    setHeld(true);
    onSolved?.();
  });
  useEffect(() => {
    if (isDragging || hasHeld) return;
    const timer = setTimeout(() => celebrate(), HOLD);
    return () => clearTimeout(timer);
  }, [isDragging, hasHeld]);
  if (!hasHeld) return null;
  return createPortal(
    <p role="alert" className="hidden">
      Solved!
      <Confetti pieces={50} />
    </p>,
    document.body,
  );
}
