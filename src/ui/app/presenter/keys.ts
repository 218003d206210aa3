import { useEffect, useRef } from "react";
import { isTyping } from "../keyboard.ts";

/** What a key does when it goes down and, where that matters, when it goes up again. */
export interface KeyAct {
  readonly down: (event: KeyboardEvent) => void;
  readonly up?: (event: KeyboardEvent) => void;
}

/** Keys by their names in lower case; `shift+f` with its modifier. Answers null for a key that is not the presenter's now. */
export type KeyTable = (name: string) => KeyAct | null;

/** The presenter's keys. They come before the page's own, and before those of what has the focus. */
export function usePresenterKeys(table: KeyTable): void {
  const now = useRef(table);
  useEffect(() => {
    now.current = table;
  });
  useEffect(() => {
    let held: { readonly key: string; readonly act: KeyAct } | null = null;
    const down = (event: KeyboardEvent): void => {
      if (event.ctrlKey || event.metaKey || event.altKey) return;
      // A list or a slider that was used last must not take the clicker's keys.
      if (isTyping(event.target) && !event.key.startsWith("Page")) return;
      // Escape closes an open glossary definition before the explanation around it.
      if (event.key === "Escape" && document.querySelector("[data-definition]:popover-open"))
        return;
      const name = `${event.shiftKey ? "shift+" : ""}${event.key.toLowerCase()}`;
      const act = now.current(name);
      if (!act) return;
      event.preventDefault();
      event.stopPropagation();
      if (event.repeat) return;
      held = { key: event.code, act };
      act.down(event);
    };
    const up = (event: KeyboardEvent): void => {
      if (held?.key !== event.code) return;
      held.act.up?.(event);
      held = null;
    };
    window.addEventListener("keydown", down, true);
    window.addEventListener("keyup", up, true);
    return () => {
      window.removeEventListener("keydown", down, true);
      window.removeEventListener("keyup", up, true);
    };
  }, []);
}
