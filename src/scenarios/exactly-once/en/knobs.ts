/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "mode",
    label: "Guarantee",
    help: "How often a transfer may be done. Each keeps the guarantee under which it was asked for.",
    values: [
      {
        value: "effectively-once",
        label: "Effectively once",
        help: "Clients ask until they are answered, always with the same id; the bank recognises copies.",
      },
      {
        value: "at-least-once",
        label: "At least once",
        help: "Clients ask until they are answered, without an id: a copy is done like any other request.",
      },
      {
        value: "at-most-once",
        label: "At most once",
        help: "Clients ask once, with an id. A client that hears nothing does not know what became of its request.",
      },
    ],
  },
  {
    id: "resend",
    label: "Retry timeout",
    help: "How long a client waits before it asks again.",
    values: [
      {
        value: "900ms",
        label: "0.9 s",
        help: "Longer than a request and its answer take when nothing is wrong.",
      },
      {
        value: "400ms",
        label: "0.4 s",
        help: "Shorter: they ask again though nothing is lost.",
      },
    ],
  },
  workloadParameter,
];
