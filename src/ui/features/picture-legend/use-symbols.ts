/** Follows the symbols that the pictures on the stage have wrapped in `Explained`. */
import { useEffect, useRef, useState } from "react";
import { chooseEntries } from "./entries.ts";

export interface PictureSymbol {
  readonly entry: string;
  /** Everywhere that the symbol is drawn. This is empty if it has disappeared during playback. */
  readonly parts: readonly SVGGElement[];
}

/** The least time between two updates, in wall ms. */
const INTERVAL = 150;
/** How long a symbol stays listed after it disappears during playback, in wall ms. */
const LINGER = 5_000;

/** Returns the symbols that are visible inside an element. */
export function findParts(stage: Element): SVGGElement[] {
  return [...stage.querySelectorAll<SVGGElement>("[data-legend]")].filter(
    (part) => part.childElementCount > 0 && !part.closest('g[style*="opacity: 0;"]'),
  );
}

/**
 * Returns the symbols to list. While the run is playing, one that disappears lingers, so that the list doesn't flicker.
 *
 * @param step Changes whenever the stage starts to show something else.
 */
export function useSymbols(step: unknown, isPlaying: boolean): readonly PictureSymbol[] {
  const [symbols, setSymbols] = useState<readonly PictureSymbol[]>([]);
  const history = useRef<readonly string[]>([]);
  useEffect(() => {
    const stage = document.querySelector("#stage");
    if (!stage) return;
    const lastSeen = new Map<string, number>();
    let timer: number | undefined;
    const update = (): void => {
      timer = undefined;
      const parts = findParts(stage);
      const drawn = parts.map((part) => part.dataset["legend"]!);
      const now = performance.now();
      for (const entry of drawn) lastSeen.set(entry, now);
      const recent = [...lastSeen.keys()].filter((entry) => now - lastSeen.get(entry)! < LINGER);
      const chosen = chooseEntries(isPlaying ? recent : drawn, history.current);
      history.current = chosen.history;
      setSymbols(
        chosen.listed.map((entry) => ({
          entry,
          parts: parts.filter((_, i) => drawn[i] === entry),
        })),
      );
    };
    const schedule = (): void => void (timer ??= window.setTimeout(update, INTERVAL));
    const observer = new MutationObserver(schedule);
    observer.observe(stage, {
      subtree: true,
      childList: true,
      characterData: true,
      attributeFilter: ["data-legend"],
    });
    stage.addEventListener("transitionend", schedule);
    schedule();
    return () => {
      observer.disconnect();
      stage.removeEventListener("transitionend", schedule);
      clearTimeout(timer);
    };
  }, [step, isPlaying]);
  return symbols;
}
