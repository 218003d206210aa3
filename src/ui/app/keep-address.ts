import type { Lab } from "../store/lab.ts";
import type { Page } from "../store/page.ts";

/** The address follows a run that plays so often, and a paused one so soon, in wall ms. Browsers limit how often it may change. */
const PLAYING = 3_000;
const PAUSED = 350;

const isKept = ({ presenter, compared }: Page): boolean => presenter || compared !== null;

/** While a run is presented or compared, the address follows it: a reload or a bookmark comes back to the same picture. */
export function keepAddress(lab: Lab): void {
  let timer: number | undefined;
  const write = async (): Promise<void> => {
    timer = undefined;
    const shown = location.hash;
    // A run that is too long for a link keeps the last address that it had.
    const hash = await lab.queries.link("lecturer").catch(() => shown);
    const { place, embed } = lab.page.getState();
    const stands = location.hash === shown && lab.playback.phase !== "loading";
    if (stands && place.type === "lesson" && embed === null && hash !== shown)
      lab.opening.replaceAddress(hash);
  };
  const writeSoon = (): void => {
    if (!lab.transport.playing) clearTimeout(timer);
    else if (timer !== undefined) return;
    timer = window.setTimeout(() => void write(), lab.transport.playing ? PLAYING : PAUSED);
  };
  lab.page.subscribe((page, before) => {
    if (page.place.type === "lesson" && (isKept(page) || isKept(before))) writeSoon();
  });
}
