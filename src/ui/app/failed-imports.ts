import type { Lab } from "../store/lab.ts";

/** Reports code that fails to load outside any `LazyBoundary`, such as the module that reads a dropped file. */
export function watchFailedImports(lab: Lab): void {
  const failedFetches = new WeakSet<Error>();
  window.addEventListener("vite:preloadError", ({ payload }) => failedFetches.add(payload));
  window.addEventListener("unhandledrejection", (event) => {
    if (!failedFetches.has(event.reason)) return;
    event.preventDefault();
    lab.page.setState({ missing: "Couldn’t load part of the page." });
  });
}
