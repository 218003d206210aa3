import type { Term } from "#sdk";

const TOPIC = "The network, time and faults";

export const terms: readonly Term[] = [
  {
    id: "client-and-server",
    term: "client and server",
    also: ["client", "server", "request and response"],
    about: TOPIC,
    eli5: "The client asks, the server does what it is asked for.",
    expert:
      "Two roles in one exchange: the client sends a request and waits for the response. The same program may be a server to some and a client of others.",
    related: ["timeout", "retry"],
  },
  {
    id: "timeout",
    term: "timeout",
    also: ["deadline"],
    about: TOPIC,
    eli5: "For how long you wait before you do something else.",
    expert:
      "The longest time that a client waits for a response. When it ends, the outcome is unknown: nothing tells a lost message from a slow server.",
    related: ["outcome-unknown", "retry"],
  },
  {
    id: "retry",
    term: "retry",
    also: ["retransmission"],
    about: TOPIC,
    eli5: "To ask once more because no answer has come.",
    expert:
      "The same request, sent again after a timeout or an error. Safe where doing it twice is the same as doing it once; costly where the server is slow because it is overloaded.",
    related: ["idempotent", "timeout"],
  },
];
