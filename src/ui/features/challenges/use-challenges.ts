import { getChallenges, type Challenges } from "../../store/challenges.ts";
import { useLab } from "../../components/lab-context.ts";

/** Returns the controller for the lab's challenges. */
export function useChallenges(): Challenges {
  return getChallenges(useLab());
}
