import { SECOND, workloadTraffic, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Some friends each build the same tower. The captain calls out one block at a time, and each block has to sit on the one before it.",
    student:
      "The servers replicate a counter with [Zab](term:zab), ZooKeeper’s protocol. The leader turns each increment into a state change that builds on the previous one, so the order matters.",
  },
  mainSetting: { rule: "no-gaps" },
  traffic: workloadTraffic,
  requests: { "*": ["increment", "read"] },
  window: 4 * SECOND,
  stuckAfter: 1.5 * SECOND,
  metrics: [
    { type: "latency" },
    { type: "count", events: ["established"], label: "leaders elected" },
  ],
  explanations: [
    {
      settings: { "no-gaps": "off" },
      text: {
        five: "A friend who missed a block takes the next one anyway. That block hangs in thin air!",
        student:
          "Followers store any later proposal, even if they missed the one before it. A server can then deliver a change without the change that it builds on.",
      },
    },
    {
      fault: "network",
      text: {
        five: "A block gets glued when more than half of the friends have it. A friend who missed a block won’t take the next one until the hole is filled.",
        student:
          "The leader commits a change once a [majority](term:majority) stores it. A follower that missed a proposal doesn’t store later ones until it catches up, so its history has no gaps. To increment, a client has to reach the leader.",
      },
    },
    {
      down: "server",
      text: {
        five: "More than half of the friends have to be awake to glue a block. If the captain falls asleep, the building stops until there’s a new captain.",
        student:
          "Zab needs a [majority](term:majority) of the servers. If the leader is down, increments wait until a new leader has established a new [epoch](term:epoch).",
      },
    },
    {
      text: {
        five: "The captain numbers every block. When more than half of the friends have it, the captain says, “Glue it!”",
        student:
          "The leader gives each change a [zxid](term:zxid) and commits it once a majority stores it. Any server can answer reads, so a read may lag behind the leader.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash",
      text: {
        five: "Click the captain to put that friend to sleep. What does the new captain do before building?",
        student:
          "Click the leader to crash it. What does the next leader do before it proposes anything?",
      },
    },
    {
      done: "restart",
      text: {
        five: "Click the sleeping friend again, and watch that tower catch up.",
        student:
          "Click the crashed server to restart it, and watch it synchronize with the leader.",
      },
    },
    {
      done: "rule no-gaps off",
      text: {
        five: "Turn off “no gaps.” Cut the captain’s line to a friend, then fix it after two seconds. Is a block missing?",
        student:
          "Turn off “no gaps,” and cut a link between the leader and a follower for two seconds. Does the follower skip changes?",
      },
    },
  ],
};
