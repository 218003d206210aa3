import type { Lab } from "../store/lab.ts";

const DARK = "(prefers-color-scheme: dark)";
const FORCED = "(forced-colors: active)";
const REDUCED = "(prefers-reduced-motion: reduce)";

export function isDark(): boolean {
  return window.matchMedia(DARK).matches;
}

export function isReduced(): boolean {
  return window.matchMedia(REDUCED).matches;
}

/** A page that waits for its worker is idle, but not open yet. That may take so long on a slow phone, in wall ms. */
const OPENS = 2_500;

/** Once the page is open and has nothing to do, as far as the browser tells. */
export function whenIdle(act: () => void): void {
  const idle = (): void => {
    if ("requestIdleCallback" in window) window.requestIdleCallback(act, { timeout: 10_000 });
    else act();
  };
  const wait = (): void => void setTimeout(idle, OPENS);
  if (document.readyState === "complete") wait();
  else window.addEventListener("load", wait, { once: true });
}

/** Keeps the page in the colours and the motion that its reader's system, or its reader, wants. */
export function followSystem(lab: Lab): void {
  const color = (): void => {
    // A frame is as its page wants it, whatever its reader has chosen elsewhere.
    const { theme: chosen, embed } = lab.page.getState();
    const theme = window.matchMedia(FORCED).matches ? "auto" : (embed?.theme ?? chosen);
    lab.page.setState({ dark: theme === "auto" ? isDark() : theme === "dark" });
    if (theme === "auto") delete document.documentElement.dataset["theme"];
    else document.documentElement.dataset["theme"] = theme;
  };
  color();
  lab.page.subscribe((page, before) => {
    if (page.theme !== before.theme || page.embed !== before.embed) color();
  });
  for (const query of [DARK, FORCED]) window.matchMedia(query).addEventListener("change", color);
  window.matchMedia(REDUCED).addEventListener("change", () => {
    lab.page.setState({ reducedMotion: isReduced() });
  });
}
