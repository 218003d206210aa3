/** Pictures of examples, which take no facts from the run. */
import { fixedPicture } from "#sdk";

export const examples = [
  fixedPicture("contract", { name: "client-server/contract", title: "Where do stubs come from?" }),
  fixedPicture("ledger", { name: "client-server/ledger", title: "You’re the box office" }),
];
