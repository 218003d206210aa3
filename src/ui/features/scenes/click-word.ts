/** The verb for instructions: “Tap” on a touch screen, and “Click” everywhere else. */
export function clickWord(): "Tap" | "Click" {
  return window.matchMedia("(pointer: coarse)").matches ? "Tap" : "Click";
}
