import { useCallback, useMemo, useSyncExternalStore } from "react";

/** Returns whether a media query matches, and rerenders when that changes. */
export function useMedia(query: string): boolean {
  const list = useMemo(() => window.matchMedia(query), [query]);
  const subscribe = useCallback(
    (listener: () => void) => {
      list.addEventListener("change", listener);
      return () => list.removeEventListener("change", listener);
    },
    [list],
  );
  return useSyncExternalStore(subscribe, () => list.matches);
}

/** The media query for the lab's phone layout. */
export const PHONE = "(max-width: 760px)";

/** The Sandbox also has a palette, so it uses its phone layout on small tablets and on a phone held sideways. */
export const NARROW_SANDBOX = "(max-width: 1000px)";

/** The media query for a device that is mainly used with a finger. */
export const TOUCH = "(pointer: coarse)";
