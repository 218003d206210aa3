import { useStore } from "zustand";
import type { Challenge } from "../../../workshop/challenges/challenge.ts";
import { challengeWithId } from "../../../workshop/challenges/challenges.ts";
import { useLab } from "../../components/lab-context.ts";
import type { WorkshopState } from "../../store/workshop/state.ts";
import { getWorkshop, type Workshop } from "../../store/workshop/workshop.ts";

export function useWorkshop(): Workshop {
  return getWorkshop(useLab());
}

/** Selects part of the Workshop's state. The selector must return the same object as long as nothing has changed. */
export function useWorkshopState<T>(select: (state: WorkshopState) => T): T {
  return useStore(useWorkshop().store, select);
}

/** Returns the open challenge, or null in free play. */
export function useChallenge(): Challenge | null {
  return useWorkshopState(({ challenge }) => challengeWithId(challenge));
}
