/** The rule for how many finished menus lie on the manager's table. */
import type { TaskState } from "../../../../protocols/agents/messages.ts";

/** Counts the menus to draw. A single menu appears only when its report arrives, but a duplicate always shows. */
export const countMenus = (charges: number, heard: TaskState | null) =>
  charges > 1 || heard === "completed" ? Math.min(charges, 2) : 0;
