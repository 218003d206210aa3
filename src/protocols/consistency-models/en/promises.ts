/** What each promise is called, and what is said when it is broken. */
import { plural } from "../../../text/plural.ts";

export const invariantInfo = {
  sequential: {
    title: "Sequential consistency",
    eli5: "Everybody sees the same story, though perhaps late.",
    source: "Lamport 1979",
  },
  causal: {
    title: "Causal consistency",
    eli5: "Nobody sees an effect without its cause.",
    source: "Ahamad et al. 1995; Bouajjani et al. 2017",
  },
};

export const verdicts = {
  notCausal: (told: string, count: number) => ({
    eli5: `Somebody saw what came of something, and then not the thing itself: ${told}.`,
    expert: `A read returns what its causal past has overwritten. ${plural(count, "{n} operation proves", "{n} operations prove")} it, each client’s in its order: ${told}.`,
  }),
  notSequential: (told: string, count: number) => ({
    eli5: `No single story fits what everybody saw: ${told}.`,
    expert: `No order of all operations that keeps each client’s own explains the answers. ${plural(count, "{n} operation proves", "{n} operations prove")} it: ${told}.`,
  }),
};
