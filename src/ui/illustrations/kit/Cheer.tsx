/** Rewards a puzzle that is solved inside a picture. It isn't in the kit's index, because a first visit doesn't need it. */
import { useEffect, useState } from "react";
import { createPortal } from "react-dom";
import { Confetti } from "./Confetti.tsx";

/** How long a puzzle must stay solved, in wall ms, so that dragging past the answer doesn't count. */
const HOLD = 500;

/** Throws confetti when `when` becomes true and stays so, and tells screen readers. The puzzle must start unsolved. */
export function Cheer({ when }: { readonly when: boolean }) {
  return <g data-puzzle={when ? "solved" : "unsolved"}>{when && <Celebration />}</g>;
}

function Celebration() {
  const [hasHeld, setHeld] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setHeld(true), HOLD);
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
