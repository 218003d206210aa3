/** Rewards a puzzle that is solved inside a picture. It isn't in the kit's index, because a first visit doesn't need it. */
import { useEffect, useEffectEvent, useRef, useState } from "react";
import { createPortal } from "react-dom";
import { Confetti } from "./Confetti.tsx";
import { useEnvironment } from "./drawing.ts";

/** How long a puzzle must stay solved, in wall ms, so that dragging past the answer doesn't count. */
const HOLD = 500;

/** Throws confetti and awards the star when `when` becomes true and stays so, and tells screen readers. The puzzle must start unsolved. */
export function Cheer({ when }: { readonly when: boolean }) {
  const { onSolved } = useEnvironment();
  // A learner who leaves right after solving the puzzle still earns its star.
  const unclaimed = useRef<typeof onSolved>(undefined);
  const remember = useEffectEvent(() => void (unclaimed.current = when ? onSolved : undefined));
  useEffect(() => remember(), [when]);
  useEffect(() => () => unclaimed.current?.(), []);
  return <g data-puzzle={when ? "solved" : "unsolved"}>{when && <Celebration />}</g>;
}

function Celebration() {
  const [hasHeld, setHeld] = useState(false);
  const { onSolved } = useEnvironment();
  const celebrate = useEffectEvent(() => {
    setHeld(true);
    onSolved?.();
  });
  useEffect(() => {
    const timer = setTimeout(() => celebrate(), HOLD);
    return () => clearTimeout(timer);
  }, []);
  if (!hasHeld) return null;
  return createPortal(
    <p role="alert" className="hidden">
      Solved!
      <Confetti pieces={50} />
    </p>,
    document.body,
  );
}
