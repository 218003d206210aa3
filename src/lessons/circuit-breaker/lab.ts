import { SECOND, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Three teachers send pancake orders to one cook on paper planes. When no pancake comes back, throwing more planes can bury the cook.",
    student:
      "Three clients share one server. Retrying failed requests can keep an overloaded server down in a [retry storm](term:retry-storm), so each client can use a [circuit breaker](term:circuit-breaker) to stop calling for a while.",
  },
  mainSetting: { rule: "breaker" },
  traffic: {
    parameter: "load",
    unit: "load",
    values: ["30%", "50%", "60%", "70%", "150%"],
    gate: "workload",
  },
  requests: { "*": ["request"] },
  window: 3 * SECOND,
  stuckAfter: 3 * SECOND,
  metrics: [
    { type: "gauge", metric: "queue", label: "requests at server" },
    { type: "count", events: ["opened", "still-failing"], label: "breaker trips" },
  ],
  explanations: [
    {
      settings: { breaker: "on" },
      down: "server",
      text: {
        five: "When too many planes bring nothing back, a teacher stops throwing them. Every so often, she throws just one to see if the cook is awake.",
        student:
          "A breaker opens when half of its last ten attempts have failed. It then rejects requests immediately and lets one trial request through after 2 seconds.",
      },
    },
    {
      settings: { breaker: "on" },
      fault: "network",
      text: {
        five: "Each teacher counts her own planes. If hers keep getting lost, she takes a break, and the other teachers decide for themselves.",
        student:
          "Each client has its own breaker. To that client, a cut link looks like a failed server, so its timeouts count toward opening the breaker.",
      },
    },
    {
      settings: { breaker: "on" },
      text: {
        five: "If half of her last ten planes bring nothing, a teacher stops for a bit. That gives the cook time to catch up.",
        student:
          "A breaker opens when half of its last ten attempts have failed. Rejecting requests for 2 seconds gives the server time to work through its queue.",
      },
    },
    {
      text: {
        five: "The teachers keep throwing planes no matter what. The cook makes every pancake in the pile, even for kids who have gone home.",
        student:
          "Without a breaker, clients keep calling however many attempts fail. The server works through its queue in order, including requests that have already timed out.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash s1",
      text: {
        five: "Click the cook, s1, to start a nap. When do the teachers stop throwing planes?",
        student:
          "Crash s1 and watch the breakers open. How many requests do the clients still send?",
      },
    },
    {
      done: "restart s1",
      text: {
        five: "Wake the cook up. How do the teachers find out?",
        student: "Restart s1. How do the clients find out that it’s back?",
      },
    },
    {
      done: "set load 150%",
      text: {
        five: "Slide Traffic all the way up. How big does the cook’s pile get?",
        student: "Turn Traffic all the way up. How long does the server’s queue get?",
      },
    },
    {
      done: "rule breaker off",
      text: {
        five: "Turn off “breaker.” What happens to the pile now?",
        student: "Turn off “breaker” while the server is overloaded. What happens to the queue?",
      },
    },
  ],
};
