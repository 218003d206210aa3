import type { Term } from "#sdk";

export const terms: readonly Term[] = [
  {
    id: "microservices",
    term: "microservices",
    also: ["microservice"],
    about: "Resilience",
    eli5: "A big job is split among helpers who each do one thing.",
    expert:
      "An application built from small services that own their data, are deployed separately and call each other over the network.",
    related: ["service-bus", "cascading-failure"],
  },
  {
    id: "graceful-degradation",
    term: "graceful degradation",
    also: ["fallback"],
    about: "Resilience",
    eli5: "If there is no balloon, you get a sticker.",
    expert: "Giving a simpler answer, the fallback, when an optional dependency fails.",
    related: ["circuit-breaker", "bulkhead"],
  },
  {
    id: "cascading-failure",
    term: "cascading failure",
    about: "Resilience",
    eli5: "One helper is stuck, and soon everybody who waits for him is stuck too.",
    expert:
      "A failure that spreads to healthy parts, for example through the threads that callers block while they wait.",
    related: ["bulkhead", "littles-law"],
  },
  {
    id: "bulkhead",
    term: "bulkhead",
    about: "Resilience",
    eli5: "Only a few waiters may wait at the same counter.",
    expert:
      "A limit on the threads or connections that one dependency may hold, so that its failure leaves the rest usable (Nygard 2007).",
    related: ["cascading-failure", "circuit-breaker"],
  },
  {
    id: "load-shedding",
    term: "load shedding",
    about: "Resilience",
    eli5: "Saying “no” to some guests, so that the others are served in time.",
    expert:
      "Rejecting excess requests early and cheaply, so that goodput stays near the capacity under overload.",
    related: ["goodput", "backpressure"],
  },
  {
    id: "service-bus",
    term: "enterprise service bus",
    also: ["ESB", "SOA", "service-oriented architecture"],
    about: "Resilience",
    eli5: "One runner carries all slips.",
    expert:
      "Central middleware that routes and translates the messages between services. It is common in service-oriented architectures.",
    related: ["microservices", "availability"],
  },
];
