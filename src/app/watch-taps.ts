import type { Taps } from "../store/taps.ts";

/** Tells the store of taps. A mouse's button and keys need no such care: their one event is the whole press. */
export function watchTaps(taps: Taps): void {
  // The next press must find everything done that the one before it asked for.
  for (const type of ["pointerdown", "keydown"])
    window.addEventListener(type, () => taps.end(), true);
  window.addEventListener(
    "pointerup",
    ({ pointerType }) => pointerType === "touch" && taps.lifted(),
    true,
  );
  window.addEventListener("click", () => taps.clicked(), true);
}
