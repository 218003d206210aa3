/**
 * The code that makes a picture respond in an exercise, a toy, or a final challenge. The card that explains an activity
 * fetches this code before it appears, so the picture responds as soon as the learner has been told what to do.
 */
import { createStore } from "zustand/vanilla";

/** Returns a store that holds null until its `fetch` method has loaded the module. `fetch` rejects if the file is lost. */
function codeStore<Module extends object>(load: () => Promise<Module>) {
  const store = createStore<Module | null>(() => null);
  return { ...store, fetch: async () => store.setState(await load(), true) };
}

export const movesCode = codeStore(() => import("./picture-moves.tsx"));
export const dialsCode = codeStore(() => import("./dials.ts"));
export const planCode = codeStore(() => import("../../final-challenge/picture-plan.tsx"));
