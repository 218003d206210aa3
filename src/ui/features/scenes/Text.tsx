import { useCallback, useState } from "react";
import { createPortal } from "react-dom";
import type { Html } from "../../../lessons/catalog/lesson-scenes.ts";
import { withTouchVerbs } from "../../components/touch-words.ts";
import { TOUCH, useMedia } from "../../components/use-media.ts";
import { TermLink } from "../explain/TermLink.tsx";
import styles from "./Scenes.module.css";

/**
 * A place in the lesson's HTML where React renders a glossary term. `element` is the emptied container, and `label` is
 * the HTML that it held.
 */
interface TermSlot {
  readonly element: HTMLElement;
  readonly label: Html;
}

/** Shows HTML that the build made from a lesson's Markdown, with a `TermLink` for each glossary term. */
export function Text({ html }: { readonly html: Html }) {
  const [slots, setSlots] = useState<readonly TermSlot[]>([]);
  const isTouch = useMedia(TOUCH);
  const fill = useCallback(
    (root: HTMLElement | null): void => {
      if (!root) return;
      root.innerHTML = isTouch ? withTouchVerbs(html) : html;
      setSlots([...root.querySelectorAll<HTMLElement>("[data-term]")].map(toSlot));
    },
    [html, isTouch],
  );
  return (
    <>
      <div ref={fill} className={styles.text} />
      {slots.map(({ element, label }) =>
        createPortal(
          <TermLink id={element.dataset["term"]!}>
            {/* oxlint-disable-next-line react/no-danger */}
            <span dangerouslySetInnerHTML={{ __html: label }} />
          </TermLink>,
          element,
        ),
      )}
    </>
  );
}

function toSlot(element: HTMLElement): TermSlot {
  const label = element.innerHTML;
  element.replaceChildren();
  return { element, label };
}
