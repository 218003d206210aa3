import { useSyncExternalStore } from "react";

/** Whether a media query holds, now and from then on. */
export function useMedia(query: string): boolean {
  return useSyncExternalStore(
    (listener) => {
      const list = window.matchMedia(query);
      list.addEventListener("change", listener);
      return () => list.removeEventListener("change", listener);
    },
    () => window.matchMedia(query).matches,
  );
}

/** A window in which the laboratory has the layout of a phone. */
export const PHONE = "(max-width: 760px)";
