import { useEffect, useRef, useState, type RefObject } from "react";
import styles from "./PictureLegend.module.css";

function useIsInView(element: RefObject<Element | null>): boolean {
  const [isInView, setIsInView] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver((changes) =>
      setIsInView(changes.at(-1)!.isIntersecting),
    );
    observer.observe(element.current!);
    return () => observer.disconnect();
  }, [element]);
  return isInView;
}

/** Marks the end of the legend's list. While the pane's edge cuts through the list, a button at the edge scrolls to its end. */
export function MoreBelow({ list }: { readonly list: RefObject<Element | null> }) {
  const end = useRef<HTMLDivElement>(null);
  // The button can't leave the legend, so it would be cut off too if the whole list were below the edge.
  const isListInView = useIsInView(list);
  const isEndInView = useIsInView(end);
  const isCut = isListInView && !isEndInView;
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
