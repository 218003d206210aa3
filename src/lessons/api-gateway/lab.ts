import { SECOND, workloadTraffic, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "The movie club has one door and a doorkeeper. Alice and a pushy robot have real club cards. Eve drew hers with crayons.",
    student:
      "Every request goes through an [API gateway](term:api-gateway), which can check its API key and apply a [rate limit](term:rate-limit) before routing it to a service. Alice and a bot have valid keys, but Eve doesn’t.",
  },
  mainSetting: { rule: "rate-limit" },
  traffic: workloadTraffic,
  start: ["client alice request films"],
  requests: { "*": ["request films", "request tickets"] },
  validRejections: ["401 Unauthorized"],
  window: 10 * SECOND,
  stuckAfter: 1 * SECOND,
  metrics: [
    { type: "count", events: ["throttled"], label: "rate-limited" },
    { type: "count", events: ["unauthorized"], label: "rejected keys" },
  ],
  explanations: [
    {
      down: "gateway",
      text: {
        five: "The doorkeeper is the only way to reach the desks. Nobody gets through a door while its doorkeeper is asleep.",
        student:
          "Clients can only reach the services through a gateway, so a lone gateway is a single point of failure. Its rate limit counters are in memory and reset after a crash.",
      },
    },
    {
      down: "service",
      text: {
        five: "Each question belongs to one desk. If that desk doesn’t answer, the doorkeeper says sorry. The other desks aren’t affected.",
        student:
          "The gateway routes each path to its own service. If that service doesn’t respond within a second, the gateway returns a 504 error. Other paths aren’t affected.",
      },
    },
    {
      fault: "network",
      text: {
        five: "Every question goes to the doorkeeper and then to a desk. There’s no other way around a broken line.",
        student:
          "A request needs two links: client to gateway, and gateway to service. If the second one is cut, the gateway returns a 504 error after a second.",
      },
    },
    {
      settings: { authenticate: "off" },
      text: {
        five: "The doorkeeper isn’t checking cards, so even a crayon card gets in.",
        student:
          "Without authentication, the gateway accepts any API key. The services don’t check keys themselves, so they serve Eve too.",
      },
    },
    {
      settings: { "rate-limit": "off" },
      text: {
        five: "The doorkeeper still turns Eve away, but lets the robot ask as often as it likes. Alice waits in the same line.",
        student:
          "The gateway still rejects Eve’s key with a 401 error. With no rate limit, though, one client can fill a service’s queue and delay everyone else.",
      },
    },
    {
      text: {
        five: "The doorkeeper turns Eve away on purpose, because her card is fake. Guests who ask too often have to wait, too.",
        student:
          "Some requests are meant to fail. The gateway rejects Eve’s invalid key with a 401 error, and any key that’s over its rate limit with a 429.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash tickets",
      text: {
        five: "Click the tickets desk to put it to sleep. Can Alice still ask about movies?",
        student: "Crash the tickets service. Do Alice’s requests for /films still succeed?",
      },
    },
    {
      done: "crash g1",
      text: {
        five: "Put the doorkeeper, g1, to sleep. Can anyone reach a desk?",
        student: "Crash g1. Can anyone reach the services that are still up?",
      },
    },
    {
      done: "rule rate-limit off",
      text: {
        five: "Use “Heal all,” then turn off “rate limit.” Does anyone stop the robot now?",
        student:
          "Use “Heal all,” then turn off “rate limit.” How many of the bot’s requests get through now?",
      },
    },
  ],
};
