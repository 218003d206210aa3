/** Words a menu's actions for a child. */
import type { MenuAction } from "./menu-actions.ts";

/** What a child calls each type of action. */
export const CHILD_LABELS: Partial<Record<MenuAction["type"], string>> = {
  crash: "Send to bed",
  restart: "Wake up",
  pause: "Freeze",
  resume: "Unfreeze",
  isolate: "Snip all their lines",
  cut: "Snip this line",
  heal: "Fix this line",
  stall: "Make messages wait",
  release: "Let the messages go",
  reset: "Make it normal again",
  deliver: "Make it arrive now",
  drop: "Make it disappear",
  duplicate: "Copy it",
};

/** The actions that need more explaining than a label can do. A lab's own actions, such as lying, stay. */
const FOR_OLDER_LEARNERS = new Set(["wipe", "stall", "hold", "overtake", "back"]);

const describeLie = (label: string): string =>
  label.replace("Make Byzantine", "Fibber").replace("equivocates", "tells different stories");

/**
 * Returns the actions that a child's context menu offers, in the words of the stories. It leaves out timers, and any
 * cut or repair of only one direction of a link.
 */
export function actionsForChild(actions: readonly MenuAction[]): readonly MenuAction[] {
  return actions.flatMap(({ type, label, line }, i) => {
    const isTimer = label.startsWith("Fire ");
    // A link's first action applies to both of its directions.
    const isOneWay = (type === "cut" || type === "heal") && i > 0;
    if (FOR_OLDER_LEARNERS.has(type) || isTimer || isOneWay) return [];
    return { type, line, label: CHILD_LABELS[type] ?? describeLie(label) };
  });
}
