/** A puzzle about the race between a slow reader's set and a writer's delete. */
import { fixedPicture } from "#sdk";

export const race = fixedPicture("race", {
  name: "caching/race",
  title: "Which arrives first, the set or the delete?",
});
