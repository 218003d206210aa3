import type { Term } from "#sdk";

const TOPIC = "Agents";

export const terms: readonly Term[] = [
  {
    id: "agent-card",
    term: "agent card",
    about: TOPIC,
    eli5: "A sign on the door that says what a shop can do.",
    expert:
      "A JSON document in which an Agent2Agent server describes its identity, skills, address and the authentication that it requires.",
    related: ["contract-net"],
  },
  {
    id: "contract-net",
    term: "contract net",
    also: ["task announcement", "bid", "award"],
    about: TOPIC,
    eli5: "You say what you need, others make offers, and you choose one.",
    expert:
      "Task allocation by negotiation (Smith 1980): a manager announces a task, nodes bid, and the manager awards it to a contractor.",
    related: ["agent-card"],
  },
  {
    id: "terminal-state",
    term: "terminal state",
    also: ["final state"],
    about: TOPIC,
    eli5: "How an order has ended. It never changes again.",
    expert:
      "A state that a task never leaves. In Agent2Agent: completed, canceled, failed or rejected. Further work needs a new task.",
    related: ["outcome-unknown"],
  },
];
