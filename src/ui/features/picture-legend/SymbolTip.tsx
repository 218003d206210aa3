import { useLayoutEffect, useRef } from "react";
import { createPortal } from "react-dom";
import { positionPopover } from "../../components/position-popover.ts";
import styles from "../../components/Tooltip.module.css";
import { EntryText } from "./EntryText.tsx";

/** Shows a symbol's entry right next to the symbol. On a phone, the legend itself is often out of view. */
export function SymbolTip({ part }: { readonly part: SVGGElement }) {
  const tip = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    tip.current!.showPopover();
    return positionPopover(tip.current!, part);
  }, [part]);
  return createPortal(
    <div ref={tip} role="tooltip" popover="manual" className={styles.bubble}>
      <EntryText entry={part.dataset["legend"]!} />
    </div>,
    document.body,
  );
}
