import { challengesOf, type Challenges } from "../../store/challenges.ts";
import { useLab } from "../../components/lab-context.ts";

/** What a hand can do with the laboratory's challenges. */
export function useChallenges(): Challenges {
  return challengesOf(useLab());
}
