/**
 * Tracks which canvas gestures the user has tried. The hint that teaches the gestures fades once they have all been
 * used.
 */
import { createStore } from "zustand/vanilla";
import { remember, remembered } from "./preferences.ts";

/** Each gesture is named after the script command that it produces. */
export type Gesture = "crash" | "cut" | "partition";
const GESTURES: readonly Gesture[] = ["crash", "cut", "partition"];

export const gesturesUsed = createStore<readonly Gesture[]>(() =>
  GESTURES.filter((gesture) => remembered(`used.${gesture}`, ["yes"], "") === "yes"),
);

/** Marks a gesture as used, given the script command that it produced, such as `crash n1`. Ignores other commands. */
export function recordGesture(line: string): void {
  const gesture = GESTURES.find((name) => line.startsWith(`${name} `));
  if (!gesture || gesturesUsed.getState().includes(gesture)) return;
  remember(`used.${gesture}`, "yes");
  gesturesUsed.setState([...gesturesUsed.getState(), gesture], true);
}
