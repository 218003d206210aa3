import type { Term } from "#sdk";

const TOPIC = "Resilience";

export const terms: readonly Term[] = [
  {
    id: "api-gateway",
    term: "API gateway",
    about: TOPIC,
    eli5: "One door for the whole house, with a doorkeeper who shows you the way.",
    expert:
      "A reverse proxy in front of several services. It routes requests and does what all services need, such as authentication and rate limiting.",
    related: ["microservices", "rate-limit"],
  },
  {
    id: "rate-limit",
    term: "rate limit",
    also: ["throttling", "fixed window", "sliding log"],
    about: TOPIC,
    eli5: "You may only come so many times a minute.",
    expert:
      "A bound on a client’s requests per unit of time. A fixed window counts by the clock’s intervals. A sliding log counts back from each request.",
    related: ["token-bucket"],
  },
  {
    id: "token-bucket",
    term: "token bucket",
    about: TOPIC,
    eli5: "Each visit costs a coin from your jar. New coins drop in slowly.",
    expert:
      "A rate limiter that holds up to b tokens and gains r a second. Each request takes one, so at most b + r·t requests pass in t seconds.",
    related: ["rate-limit"],
  },
  {
    id: "canary-release",
    term: "canary release",
    about: TOPIC,
    eli5: "A few guests try the new thing first.",
    expert:
      "A new version gets a small share of real requests. Its results are compared with the old version’s before it gets more.",
    related: ["api-gateway"],
  },
];
