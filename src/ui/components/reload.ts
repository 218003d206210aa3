import type { Lab } from "../store/lab.ts";
import type { Page } from "../store/page.ts";

/** So long the host may take to answer, in wall ms. */
const TIMEOUT = 5_000;

/** Loads the page anew, a waiting version if there is one, and opens the present run again at the present moment. */
export async function reloadIntoRun(lab: Lab): Promise<void> {
  // A simulation that answers no more must not keep the page from being loaded again.
  const link = await lab.queries.link("lecturer").catch(() => null);
  const { place, embed, moreTools, panel, drawer, sheet } = lab.page.getState();
  const framed = embed ? `&embed=1&theme=${embed.theme}` : "";
  const hash = link !== null && place.type === "lesson" ? link + framed : location.hash;
  history.replaceState({ panels: { moreTools, panel, drawer, sheet } }, "", hash);
  await dismissServiceWorker();
  location.reload();
}

/** After {@link reloadIntoRun}: the same tabs are open as before. */
export function reopenPanels(lab: Lab): void {
  lab.page.setState((history.state as { readonly panels?: Partial<Page> } | null)?.panels ?? {});
}

/**
 * Where a new version waits, its predecessor is dismissed: the page is then loaded from its host, and the new version
 * is kept from there on. To let the waiting one take over by `skipWaiting` is not safe: Chromium lets it wait, and the
 * reload with it, while the old one is still at work for this page.
 */
async function dismissServiceWorker(): Promise<void> {
  if (!("serviceWorker" in navigator)) return;
  const registration = await navigator.serviceWorker.getRegistration();
  if (registration?.waiting && (await hostAnswers())) await registration.unregister();
}

/** Whether the site can be reached. */
export async function hostAnswers(): Promise<boolean> {
  try {
    // The service worker answers only GET: this reaches the host itself.
    return (
      await fetch(location.pathname, {
        method: "HEAD",
        cache: "no-store",
        signal: AbortSignal.timeout(TIMEOUT),
      })
    ).ok;
  } catch {
    return false;
  }
}
