/** Pictures of examples, which take no facts from the run. */
import { fixedPicture } from "#sdk";

export const examples = [
  fixedPicture("jitter", { name: "client-server/jitter", title: "Eight retries, one box office" }),
  fixedPicture("ledger", { name: "client-server/ledger", title: "You’re the box office" }),
];
