import { useLayoutEffect, useReducer } from "react";
import { useStore } from "zustand";
import type { RoundResult } from "../../../worker/messages/plan.ts";
import { useRun } from "../../components/lab-context.ts";
import type { ChallengePlayer } from "../../store/challenge-player.ts";
import { copyStage, type Photo } from "../wins/photos.ts";

/** The photos outlive their cards, which a change of layout replaces. */
const photos = new WeakMap<RoundResult, Photo | null>();

/** Returns a photo of how a round ended with the current plan, or null if the stage hasn't shown that. */
export function useRoundPhoto(player: ChallengePlayer, index: number): Photo | null {
  const { round, results, isStaging } = useStore(player.state);
  const result = results[index];
  const isAtEnd = useRun((run) => run.time === result?.stops);
  const shown = isAtEnd && round === index && !isStaging ? result : undefined;
  const [, rerender] = useReducer((count: number) => count + 1, 0);
  useLayoutEffect(() => {
    if (!shown) return;
    const take = (): void => {
      photos.set(shown, copyStage());
      rerender();
    };
    // The picture can lag behind the clock, or its drawing can still be loading.
    const observer = new MutationObserver(take);
    const changes = { subtree: true, childList: true, attributes: true, characterData: true };
    observer.observe(document.querySelector("#stage")!, changes);
    take();
    return () => observer.disconnect();
  }, [shown]);
  return (result && photos.get(result)) ?? null;
}
