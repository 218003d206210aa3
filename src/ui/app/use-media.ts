import { useSyncExternalStore } from "react";

/** Returns whether a media query matches, and rerenders when that changes. */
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

/** The media query for the lab's phone layout. */
export const PHONE = "(max-width: 760px)";

/** The Sandbox also has a palette, so it uses its phone layout on small tablets and on a phone held sideways. */
export const NARROW_SANDBOX = "(max-width: 1000px)";
