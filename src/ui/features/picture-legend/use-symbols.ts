/** Follows the symbols that the pictures on the stage have wrapped in `Explained`. */
import { useEffect, useRef, useState } from "react";
import { extendEntries, settleEntries, type Entries } from "./entries.ts";
import { sampleOf } from "./sample-of.ts";

export interface PictureSymbol {
  readonly entry: string;
  /** Everywhere that the symbol is drawn. This is empty if it has disappeared during playback. */
  readonly parts: readonly SVGGElement[];
  /** A copy of the first part. It's made when the entry is read, because that part may soon show something else. */
  readonly sample: SVGSVGElement;
}

/** What is remembered of a symbol from the last time that it was drawn. */
interface Sighting extends Pick<PictureSymbol, "sample"> {
  /** The markup of the part that the sample copies. */
  readonly markup: string;
  readonly picture: Element;
  /** The time, in wall ms. */
  readonly at: number;
}

/** The least time between two updates, in wall ms. */
const INTERVAL = 150;
/** How long a symbol holds its place in a full list after it disappears during playback, in wall ms. */
const LINGER = 5_000;

/** Returns the symbols that are visible inside an element. */
export function findParts(stage: Element): SVGGElement[] {
  return [...stage.querySelectorAll<SVGGElement>("[data-legend]")].filter(
    (part) => part.childElementCount > 0 && !part.closest('g[style*="opacity: 0;"]'),
  );
}

/**
 * Returns the symbols to list. While the run is playing, they keep their places and their samples, even if they disappear.
 *
 * @param step Changes whenever the stage starts to show something else.
 */
export function useSymbols(step: unknown, isPlaying: boolean): readonly PictureSymbol[] {
  const [symbols, setSymbols] = useState<readonly PictureSymbol[]>([]);
  const entries = useRef<Entries>({ listed: [], history: [] });
  useEffect(() => {
    const stage = document.querySelector("#stage");
    if (!stage) return;
    const seen = new Map<string, Sighting>();
    let timer: number | undefined;
    const update = (): void => {
      timer = undefined;
      const drawn = new Map<string, SVGGElement[]>();
      for (const part of findParts(stage)) {
        const entry = part.dataset["legend"]!;
        drawn.set(entry, [...(drawn.get(entry) ?? []), part]);
      }
      const now = performance.now();
      // A new step or a new picture starts without the symbols that are gone.
      const isNew =
        seen.size === 0 || [...seen.values()].some(({ picture }) => !picture.isConnected);
      if (isNew) seen.clear();
      for (const [entry, parts] of drawn) {
        const [part, old] = [parts[0]!, seen.get(entry)];
        // Measuring a sample forces a layout, so an unchanged symbol keeps the one that it has.
        const { sample, markup } =
          old && (isPlaying || old.markup === part.innerHTML)
            ? old
            : { sample: sampleOf(part), markup: part.innerHTML };
        seen.set(entry, { sample, markup, picture: part.closest("[data-illustration]")!, at: now });
      }
      const recent = [...seen.keys()].filter((entry) => now - seen.get(entry)!.at < LINGER);
      entries.current =
        isPlaying && !isNew
          ? extendEntries(entries.current, recent)
          : settleEntries(entries.current, [...drawn.keys()]);
      setSymbols(
        entries.current.listed.map((entry) => ({
          entry,
          sample: seen.get(entry)!.sample,
          parts: drawn.get(entry) ?? [],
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
