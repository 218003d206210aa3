import { useEffect, useRef, useState } from "react";
import styles from "./PictureLegend.module.css";

/** Marks the end of the legend. While the pane's edge cuts that off, a button at the edge scrolls to it. */
export function MoreBelow() {
  const end = useRef<HTMLDivElement>(null);
  const [isCut, setIsCut] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver((changes) =>
      setIsCut(!changes.at(-1)!.isIntersecting),
    );
    observer.observe(end.current!);
    return () => observer.disconnect();
  }, []);
  return (
    <>
      <div className={styles.more} hidden={!isCut}>
        {/* The keyboard needs no button, because it scrolls to each entry that it focuses. */}
        <button
          type="button"
          tabIndex={-1}
          onClick={() => end.current!.scrollIntoView({ block: "nearest" })}
        >
          More symbols <span aria-hidden="true">↓</span>
        </button>
      </div>
      <div ref={end} className={styles.end} />
    </>
  );
}
