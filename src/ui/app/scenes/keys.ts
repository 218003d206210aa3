/**
 * Keyboard shortcuts for lessons. Space, the arrow keys, and a presentation clicker move through the lesson. The digit
 * keys answer questions.
 */
import type { Lab } from "../../store/lab.ts";
import type { LessonPlayer } from "../../store/lesson-player.ts";
import { isKeyboardActivated, isTyping } from "../keyboard.ts";

const NEXT: ReadonlySet<string> = new Set([" ", "PageDown", "ArrowRight"]);
const BACK: ReadonlySet<string> = new Set(["PageUp", "ArrowLeft"]);

/** Installs the lesson's shortcuts. Returns a function that removes them. */
export function listenToSceneKeys(lab: Lab, player: LessonPlayer): () => void {
  const stop = new AbortController();
  window.addEventListener(
    "keydown",
    (event) => {
      if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
      if (isTyping(event.target) || document.querySelector("dialog[open]")) return;
      const { overlay, embed } = lab.page.getState();
      if (overlay !== null) return;
      const { target } = event;
      const key = event.key.length === 1 ? event.key.toLowerCase() : event.key;
      // Don't intercept Space on a focused button or the arrow keys in a focused input.
      if (key === " " && isKeyboardActivated(target)) return;
      if (key.startsWith("Arrow") && target instanceof HTMLInputElement) return;
      const { exercise, challenge, settled } = player.state.getState();
      // A stray arrow key must not discard an exercise in progress.
      const trying = exercise !== null && !exercise.status?.met;
      if ((trying || challenge || player.role?.isUnsolved) && key.startsWith("Arrow")) return;
      const actions: Readonly<Record<string, () => void>> = {
        a: () => void player.again(),
        ...(!embed && { f: () => lab.page.setState({ presenter: true, selected: null }) }),
        ...(settled && { t: () => void player.startTurn() }),
        ...(settled && player.isTurnNext && { " ": () => void player.startTurn() }),
        ...(trying && { " ": () => void player.exercise!.toggle() }),
      };
      const action = Object.hasOwn(actions, key) ? actions[key] : undefined;
      if (action) action();
      else if (NEXT.has(key)) void player.next();
      else if (BACK.has(key)) void player.back();
      else if (/^[1-9]$/.test(key)) player.choose(Number(key) - 1);
      else return;
      event.preventDefault();
    },
    { signal: stop.signal },
  );
  return () => stop.abort();
}
