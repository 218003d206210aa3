/** Follows which symbol in a picture the learner has clicked or tapped. */
import { useEffect, useState } from "react";
import { findParts } from "./use-symbols.ts";

/** How far outside a symbol a tap still counts, in CSS pixels. */
const REACH = 6;

/** Returns the smallest symbol under the pointer. Symbols let clicks pass through, so they are never the target. */
function partAt({ target, clientX: x, clientY: y }: MouseEvent): SVGGElement | undefined {
  // Any other target inside a picture is a control, which has its own use for the click.
  if (!(target instanceof Element) || !target.matches("#stage [data-illustration]"))
    return undefined;
  return findParts(target)
    .map((part) => ({ part, box: part.getBoundingClientRect() }))
    .filter(
      ({ box }) => Math.max(box.left - x, x - box.right, box.top - y, y - box.bottom) <= REACH,
    )
    .toSorted((a, b) => a.box.width * a.box.height - b.box.width * b.box.height)[0]?.part;
}

/** Returns the tapped symbol, until the next click or key press, the next `step`, or the symbol's disappearance. */
export function useTappedPart(step: unknown): SVGGElement | undefined {
  const [part, setPart] = useState<SVGGElement>();
  useEffect(() => {
    const stop = new AbortController();
    const options = { signal: stop.signal, capture: true };
    const clear = (): void => setPart(undefined);
    const toggle = (event: MouseEvent): void => {
      const tapped = partAt(event);
      setPart((before) => (tapped === before ? undefined : tapped));
    };
    window.addEventListener("click", toggle, options);
    window.addEventListener("keydown", clear, options);
    return () => {
      stop.abort();
      clear();
    };
  }, [step]);
  return part?.isConnected && part.dataset["legend"] !== undefined ? part : undefined;
}
