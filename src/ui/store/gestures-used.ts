/** Which of the canvas's gestures this reader has already used. The hint line fades once it has nothing left to teach. */
import { createStore } from "zustand/vanilla";
import { remember, remembered } from "./preferences.ts";

/** Each gesture is named after the script command that it produces. */
export type Gesture = "crash" | "cut" | "partition";
const GESTURES: readonly Gesture[] = ["crash", "cut", "partition"];

export const gesturesUsed = createStore<readonly Gesture[]>(() =>
  GESTURES.filter((gesture) => remembered(`used.${gesture}`, ["yes"], "") === "yes"),
);

/** Records the gesture that produced this script line, if it's one that the hint teaches. */
export function recordGesture(line: string): void {
  const gesture = GESTURES.find((name) => line.startsWith(`${name} `));
  if (!gesture || gesturesUsed.getState().includes(gesture)) return;
  remember(`used.${gesture}`, "yes");
  gesturesUsed.setState([...gesturesUsed.getState(), gesture], true);
}
