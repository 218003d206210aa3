/** Pictures of examples, which take no facts from the run. */
import { fixedPicture } from "#sdk";

export const examples = [
  fixedPicture("stubs", { name: "client-server/stubs", title: "Behind the Buy button" }),
  fixedPicture("pointer", { name: "client-server/pointer", title: "Two computers, two memories" }),
  fixedPicture("pestering", { name: "client-server/pestering", title: "Are you open yet?" }),
  fixedPicture("backoff", { name: "client-server/backoff", title: "Outlast the outage" }),
  fixedPicture("jitter", { name: "client-server/jitter", title: "Eight retries, one box office" }),
  fixedPicture("ledger", { name: "client-server/ledger", title: "You’re the box office" }),
];
