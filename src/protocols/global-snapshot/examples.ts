/** These pictures show examples that the run doesn't simulate, so they have no facts. */
import { fixedPicture } from "#sdk";

export const examples = [
  fixedPicture("deadlock", { name: "global-snapshot/deadlock", title: "Deadlock" }),
  fixedPicture("closing", { name: "global-snapshot/closing", title: "Is all the work done?" }),
];
