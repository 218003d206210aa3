import { SECOND, workloadTraffic, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "You want a cake. You ask three bakers what it costs, order from the cheapest one, and wait until it’s ready.",
    student:
      "A manager, c1, hands out translation jobs using the [contract net](term:contract-net) protocol. Agents with that skill bid on each job, and the lowest bidder does the work. Agent b2 only draws.",
  },
  mainSetting: { rule: "one-award" },
  traffic: workloadTraffic,
  requests: { "*": ["delegate"] },
  window: 4 * SECOND,
  stuckAfter: 4 * SECOND,
  metrics: [
    { type: "latency" },
    { type: "count", events: ["timed-out"], label: "timeouts", bad: true },
  ],
  explanations: [
    {
      down: "client",
      text: {
        five: "You’re taking a nap, so nobody orders a new cake. Your last order is written in your notebook.",
        student:
          "Only the manager starts jobs. It keeps its current contract on disk, so it can follow up with the same agent when it comes back.",
      },
    },
    {
      fault: "none",
      text: {
        five: "The cheapest baker gets your order. Baking takes lots of steps, and one little mistake can spoil a cake that looks fine.",
        student:
          "The manager awards each job to the lowest bid that arrives before the deadline. A completed task counts as a success here, even if one of its steps was wrong.",
      },
    },
    {
      settings: { "one-award": "on" },
      text: {
        five: "You only order from a baker who answers. Once you’ve ordered, you keep calling that same baker, however long it takes.",
        student:
          "An unreachable agent can’t bid, so it gets no new jobs. If it already has the job, the manager keeps asking it, because a second agent might repeat the work.",
      },
    },
    {
      text: {
        five: "If your baker stops answering, you ask for new offers. But the first baker might still be baking, so you could get two cakes.",
        student:
          "After 2 seconds of silence, the manager takes new bids for the same job. The first agent may still be working, so the job can be done twice.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash",
      text: {
        five: "Click the baker who’s baking your cake. Do you order from someone else?",
        student: "Crash the agent that’s working on a task. Does c1 give the job to another agent?",
      },
    },
    {
      done: "rule one-award off",
      text: {
        five: "Turn off “one award.” Who bakes your cake now?",
        student: "Turn off “one award” while that agent is down. Who gets the job now?",
      },
    },
    {
      done: "cut",
      text: {
        five: "Cut the line to a baker who’s baking. How many cakes get made?",
        student: "Cut the link to an agent while it’s working. How many times is the job done?",
      },
    },
  ],
};
