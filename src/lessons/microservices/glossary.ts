import type { Term } from "#sdk";

export const terms: readonly Term[] = [
  {
    id: "microservices",
    term: "microservices",
    also: ["microservice"],
    about: "Resilience",
    eli5: "A big job gets split up, and each helper does one part.",
    expert:
      "An application built from small services that own their data, are deployed separately, and call each other over the network.",
    related: ["service-bus", "cascading-failure"],
  },
  {
    id: "graceful-degradation",
    term: "graceful degradation",
    also: ["fallback"],
    about: "Resilience",
    eli5: "If there aren’t any balloons, you get a sticker instead.",
    expert: "Returning a simpler response, called a fallback, when an optional dependency fails.",
    related: ["circuit-breaker", "bulkhead"],
  },
  {
    id: "cascading-failure",
    term: "cascading failure",
    about: "Resilience",
    eli5: "One helper gets stuck, and soon everyone who’s waiting for that helper is stuck too.",
    expert:
      "A failure that spreads to healthy components, such as when callers run out of threads while waiting for a slow service.",
    related: ["bulkhead", "littles-law"],
  },
  {
    id: "bulkhead",
    term: "bulkhead",
    about: "Resilience",
    eli5: "Only a few waiters can wait in the same line.",
    expert:
      "A limit on the threads or connections that one dependency can hold, so that the rest stay available if it fails (Nygard 2007).",
    related: ["cascading-failure", "circuit-breaker"],
  },
  {
    id: "load-shedding",
    term: "load shedding",
    about: "Resilience",
    eli5: "Telling a few kids, “Sorry, not now,” so that everyone else gets lunch on time.",
    expert:
      "Rejecting excess requests early and cheaply, so that goodput stays near capacity under overload.",
    related: ["goodput", "backpressure"],
  },
  {
    id: "service-bus",
    term: "enterprise service bus",
    also: ["ESB", "SOA", "service-oriented architecture"],
    about: "Resilience",
    eli5: "One runner carries everyone’s orders.",
    expert:
      "Central middleware that routes and translates messages between services. It’s common in service-oriented architectures.",
    related: ["microservices", "availability"],
  },
];
