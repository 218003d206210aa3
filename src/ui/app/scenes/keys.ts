/** The keys of a lesson's scenes: space, arrows and a clicker lead on; digits answer. */
import type { Lab } from "../../store/lab.ts";
import type { LessonPlayer } from "../../store/lesson-player.ts";
import { isOperated, isTyping } from "../keyboard.ts";

const NEXT: ReadonlySet<string> = new Set([" ", "PageDown", "ArrowRight"]);
const BACK: ReadonlySet<string> = new Set(["PageUp", "ArrowLeft"]);

/** Returns what ends it. */
export function listenToSceneKeys(lab: Lab, reading: LessonPlayer): () => void {
  const stop = new AbortController();
  window.addEventListener(
    "keydown",
    (event) => {
      if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
      if (isTyping(event.target) || document.querySelector("dialog[open]")) return;
      const { overlay } = lab.page.getState();
      if (overlay !== null) return;
      const { target } = event;
      const key = event.key.length === 1 ? event.key.toLowerCase() : event.key;
      // A button that the keyboard stands on does what it says; arrows choose among several.
      if (key === " " && isOperated(target)) return;
      if (key.startsWith("Arrow") && target instanceof HTMLInputElement) return;
      const { turn, settled } = reading.state.getState();
      // A stray key must not throw away a turn that is under way.
      const trying = turn !== null && !turn.standing?.met;
      if (trying && key.startsWith("Arrow")) return;
      const acts: Readonly<Record<string, () => void>> = {
        a: () => void reading.again(),
        f: () => lab.page.setState({ presenter: true, selected: null }),
        ...(settled && { t: () => void reading.takeTurn() }),
        ...(trying && { " ": () => void reading.toggleTurn() }),
      };
      const act = Object.hasOwn(acts, key) ? acts[key] : undefined;
      if (act) act();
      else if (NEXT.has(key)) void reading.next();
      else if (BACK.has(key)) void reading.back();
      else if (/^[1-9]$/.test(key)) reading.choose(Number(key) - 1);
      else return;
      event.preventDefault();
    },
    { signal: stop.signal },
  );
  return () => stop.abort();
}
