import { SECOND, workloadTraffic, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Mia wants a cake. She asks three bakers what it costs, orders from the cheapest one, and waits until it’s ready.",
    student:
      "Alice, the manager, assigns translation jobs using the [contract net](term:contract-net) protocol. Agents with that skill bid on each job, and she hires the cheapest one that she hears from. Dot only draws.",
    expert:
      "The manager allocates each job with a [contract net](term:contract-net) auction, and then tracks it as an A2A task until it reaches a [terminal state](term:terminal-state). Each step of the work can go wrong independently.",
  },
  picture: "free-play",
  mainSetting: { rule: "one-award" },
  traffic: workloadTraffic,
  requests: { "*": ["delegate"] },
  window: 4 * SECOND,
  stuckAfter: 4 * SECOND,
  metrics: [
    { type: "count", events: ["wrong"], label: "wrong results", bad: true },
    { type: "count", events: ["timed-out"], label: "timeouts", bad: true },
  ],
  explanations: [
    {
      down: "client",
      text: {
        five: "Mia is taking a nap, so nobody orders a new cake. Her last order is written in her notebook.",
        student:
          "Only the manager starts jobs. It keeps its current contract on disk, so it can follow up with the same agent when it comes back.",
        expert:
          "The award is persisted before it’s sent, so a restarted manager resends the same message ID or polls the same task instead of holding another auction.",
      },
    },
    {
      fault: "none",
      text: {
        five: "The cheapest baker gets Mia’s order. Baking takes lots of steps, and one little mistake can ruin a cake that looks fine.",
        student:
          "The manager awards each job to the lowest bid that arrives before the deadline. A task can complete even though one of its steps was wrong, and the manager can’t tell.",
        expert:
          "The protocol guarantees a terminal state, not a correct result. Without checks, a job is correct only if all of its independent steps are.",
      },
    },
    {
      settings: { "one-award": "on" },
      text: {
        five: "Mia orders only from a baker who answers. After that, she keeps calling the same baker, no matter how long it takes.",
        student:
          "An unreachable agent can’t bid, so it gets no new jobs. If it already has the job, the manager keeps asking it, because a second agent might repeat the work.",
        expert:
          "Awarding once gives at-most-once execution at the cost of liveness: the manager polls an unreachable contractor indefinitely.",
      },
    },
    {
      text: {
        five: "If her baker stops answering, Mia finds another one. But the first baker might still be baking, so she could get two cakes.",
        student:
          "After 2 seconds of silence, the manager takes new bids for the same job. The first agent may still be working, so the job can be done twice.",
        expert:
          "Awarding again after a timeout gives at-least-once execution. Agents don’t share message IDs, so deduplication can’t prevent the repeat.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash",
      text: {
        five: "Click the baker who’s baking Mia’s cake. Does she order from someone else?",
        student:
          "Crash the agent that’s working on a task. Does Alice give the job to another agent?",
      },
    },
    {
      done: "rule one-award off",
      text: {
        five: "Turn off “Stick with one baker.” Who bakes the cake now?",
        student: "Turn off “award only once” while that agent is down. Who gets the job now?",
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
