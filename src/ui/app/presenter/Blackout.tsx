import { useEffect } from "react";
import { useLab } from "../../components/lab-context.ts";
import styles from "./Presenter.module.css";

/** Nothing to look at: the lecturer speaks. The run waits; any key or a click brings everything back. */
export function Blackout({ onEnd }: { readonly onEnd: () => void }) {
  const lab = useLab();
  useEffect(() => {
    // A scene's beat that is interrupted goes to its end by itself, and must stay there.
    const playing = lab.transport.playing && lab.transport.end === null;
    lab.transport.pause();
    const end = (event: Event): void => {
      event.preventDefault();
      event.stopPropagation();
      onEnd();
    };
    // Before everybody else: the key that brings the picture back does nothing besides.
    window.addEventListener("keydown", end, true);
    window.addEventListener("pointerdown", end, true);
    return () => {
      window.removeEventListener("keydown", end, true);
      window.removeEventListener("pointerdown", end, true);
      if (playing) lab.transport.play();
    };
  }, [lab, onEnd]);
  return (
    <div role="status" className={styles.black}>
      <span className="hidden">The screen is blank. Press any key to bring it back.</span>
    </div>
  );
}
