import type { Lab } from "../store/lab.ts";

/** Tells of code that could not be fetched where no `Part` stands around it, such as what reads a dropped file. */
export function watchMissingParts(lab: Lab): void {
  const failedFetches = new WeakSet<Error>();
  window.addEventListener("vite:preloadError", ({ payload }) => failedFetches.add(payload));
  window.addEventListener("unhandledrejection", (event) => {
    if (!failedFetches.has(event.reason)) return;
    event.preventDefault();
    lab.page.setState({ missing: "A part of the page could not be loaded." });
  });
}
