import { useEffect, useState } from "react";

/** Returns whether a mouse button or a finger is down anywhere on the page, as it is during a drag. */
export function useIsPointerDown(): boolean {
  const [isDown, setIsDown] = useState(false);
  useEffect(() => {
    const stop = new AbortController();
    const options = { signal: stop.signal, capture: true };
    // A secondary button opens a menu, which swallows its release.
    window.addEventListener("pointerdown", ({ button }) => setIsDown(button === 0), options);
    for (const type of ["pointerup", "pointercancel"])
      window.addEventListener(type, () => setIsDown(false), options);
    return () => stop.abort();
  }, []);
  return isDown;
}
