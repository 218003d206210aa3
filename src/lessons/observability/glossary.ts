import type { Term } from "#sdk";

const TOPIC = "Resilience";

export const terms: readonly Term[] = [
  {
    id: "metric",
    term: "metric",
    about: TOPIC,
    eli5: "A number that says how things are going, such as how many pizzas were late.",
    expert:
      "A number aggregated over many events: calls, errors, durations. Its cost does not grow with the traffic, but it says nothing about a single request.",
    related: ["burn-rate", "distributed-trace"],
  },
  {
    id: "burn-rate",
    term: "burn rate",
    also: ["error budget", "service level objective", "SLO"],
    about: TOPIC,
    eli5: "How many times more goes wrong than is allowed.",
    expert:
      "The share of bad requests, divided by the share that the service level objective allows (the error budget). At a burn rate of 1 the budget lasts exactly for the objective’s period.",
    related: ["metric"],
  },
  {
    id: "distributed-trace",
    term: "distributed trace",
    also: ["span", "trace id", "waterfall", "context propagation"],
    about: TOPIC,
    eli5: "All the slips about one pizza: who worked on it, and for how long.",
    expert:
      "The tree of spans of one request. A span is one timed piece of work; it has the trace’s id, its own id and its parent’s.",
    related: ["trace-sampling"],
  },
  {
    id: "trace-sampling",
    term: "sampling of traces",
    also: ["head sampling", "tail sampling"],
    about: TOPIC,
    eli5: "To keep only some of the slips, because there are too many.",
    expert:
      "Keeping a share of the traces. Head sampling decides when a request begins; tail sampling decides after it has ended, and can prefer slow and failed ones.",
    related: ["distributed-trace"],
  },
];
