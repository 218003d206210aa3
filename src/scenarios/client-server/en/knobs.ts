/** What a learner may set: how much the clients ask, and for how long they wait. */
import type { Parameter } from "../../../kernel/settings.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "load",
    label: "Load",
    help: "How much the clients ask: the share of its time for which the server is busy if each call needs one request.",
    values: [
      { value: "30%", label: "30%" },
      { value: "none", label: "Off", help: "Only you ask." },
      { value: "50%", label: "50%" },
      { value: "60%", label: "60%" },
      { value: "90%", label: "90%" },
    ],
  },
  {
    id: "timeout",
    label: "Timeout",
    help: "How long a client waits for a response. The server needs half a second for a request, on average.",
    values: [
      { value: "4s", label: "4 s" },
      { value: "1s", label: "1 s" },
      { value: "2s", label: "2 s" },
      { value: "20s", label: "20 s" },
    ],
  },
];
