import type { Term } from "#sdk";

const TOPIC = "Scaling out";

export const terms: readonly Term[] = [
  {
    id: "scatter-gather",
    term: "scatter-gather",
    about: TOPIC,
    eli5: "Ask many helpers at once, then put their answers together.",
    expert:
      "A root sends a query to many leaves in parallel and merges their answers. A complete result takes as long as the slowest leaf.",
    related: ["straggler", "partial-result"],
  },
  {
    id: "straggler",
    term: "straggler",
    about: TOPIC,
    eli5: "The one slow helper for whom everybody waits.",
    expert:
      "A server that takes much longer for its part of a parallel job than the others, and so delays the whole job.",
    related: ["hedged-request", "percentile"],
  },
  {
    id: "hedged-request",
    term: "hedged request",
    also: ["backup request"],
    about: TOPIC,
    eli5: "If one helper takes long, ask a second one too, and take the first answer.",
    expert:
      "A copy of a request, sent to another replica after a short delay while the original is still open. The first answer is used. The request must be idempotent.",
    related: ["straggler", "retry", "idempotent"],
  },
  {
    id: "partial-result",
    term: "partial result",
    about: TOPIC,
    eli5: "What has been found when time is up.",
    expert:
      "A result from the shards that have answered by the deadline. It should say how many are missing.",
    related: ["scatter-gather", "timeout"],
  },
];
