import type { Lab } from "../../store/lab.ts";

/**
 * Registers the service worker that makes the app work offline. A new version waits until the user accepts it, so the
 * page never reloads in the middle of a run.
 */
export async function registerServiceWorker(lab: Lab): Promise<void> {
  if (!("serviceWorker" in navigator)) return;
  const { serviceWorker } = navigator;
  const first = serviceWorker.controller === null;
  let registration: ServiceWorkerRegistration;
  try {
    registration = await serviceWorker.register("./sw.js");
  } catch {
    // Registration can fail in a private window or on a full disk. The app still works online.
    return;
  }
  const offer = (): void => {
    if (registration.waiting && serviceWorker.controller) lab.page.setState({ update: true });
  };
  offer();
  registration.addEventListener("updatefound", () => {
    const next = registration.installing;
    next?.addEventListener("statechange", () => {
      if (next.state === "installed") offer();
    });
  });
  // Check for a new version of the app explicitly, because some browsers wait hours to do so. Skip the check if a new
  // version is already waiting, because checking again can keep it from activating.
  const checkForUpdate = (): void => {
    if (!registration.waiting) registration.update().catch(() => undefined);
  };
  if (!first) checkForUpdate();
  document.addEventListener("visibilitychange", () => {
    if (document.visibilityState === "visible") checkForUpdate();
  });
}
