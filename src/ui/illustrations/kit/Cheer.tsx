/** Rewards a puzzle that is solved inside a picture. It isn't in the kit's index, because a first visit doesn't need it. */
import { useState } from "react";
import { createPortal } from "react-dom";
import { Confetti } from "./Confetti.tsx";

/** Throws confetti the first time that `when` is true, and tells screen readers. The puzzle must start unsolved. */
export function Cheer({ when }: { readonly when: boolean }) {
  const [hasWon, setWon] = useState(false);
  if (when && !hasWon) setWon(true);
  return (
    hasWon && (
      <>
        <Confetti pieces={50} />
        {createPortal(
          <p role="alert" className="hidden">
            {when && "Solved!"}
          </p>,
          document.body,
        )}
      </>
    )
  );
}
