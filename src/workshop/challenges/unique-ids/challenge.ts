import type { Challenge } from "../challenge.ts";

const OPTIONS = {
  workload: "unique-ids",
  nodes: 3,
  rate: 10,
  availability: "total",
  seeds: 6,
  searchSteps: 4_000,
} as const;

export const uniqueIds: Challenge = {
  id: "unique-ids",
  title: "Unique IDs",
  summary: "Generate IDs that never repeat, even across partitions and crashes.",
  task: [
    "Every order in an online store needs its own ID, and three nodes hand them out. Each node runs a separate copy of your program, with its own variables.",
    "Reply to each `generate` request with an `id` that no node has ever returned before. It can be a number or a string.",
    "Your nodes must keep answering during a **partition**, when they can’t reach each other. They also have to survive a **crash**, which restarts the program and erases its variables.",
  ],
  messages: [{ request: { type: "generate" }, reply: { type: "generate_ok", id: 123 } }],
  hints: [
    "All three nodes count 1, 2, 3, and so on. What does each node have that the other two don’t?",
    "`node.id` is the node’s name, such as `n0`. An ID that combines the name with the counter can’t collide with another node’s IDs.",
    "A crash resets the counter to 0. Save it with `disk.set` before you reply, and load it with `disk.get` when the program starts.",
  ],
  lesson: "system-models",
  tests: [
    { title: "Healthy network", options: OPTIONS },
    { title: "With partitions", options: { ...OPTIONS, nemesis: ["partition"] } },
    {
      title: "With crashes",
      options: { ...OPTIONS, availability: "any", nemesis: ["crash"] },
      firstHint: 3,
    },
  ],
  watch: { rate: 2 },
};
