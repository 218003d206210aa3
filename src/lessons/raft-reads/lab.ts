import { SECOND, workloadTraffic, writeThenRead, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Three friends on a soccer team write down where the next game is. You and your aunt call to ask. Will you always hear the newest plan?",
    student:
      "Three Raft servers store a value that two clients mostly read. A follower can lag behind and a leader can be replaced without knowing it, so a careless read can be [stale](term:stale-read).",
  },
  mainSetting: { parameter: "reads" },
  traffic: workloadTraffic,
  start: ["fire n1 electionTimeout"],
  requests: writeThenRead("x"),
  window: 3 * SECOND,
  stuckAfter: 0.5 * SECOND,
  metrics: [
    { type: "count", events: ["stale"], label: "stale reads", bad: true },
    { type: "latency" },
  ],
  explanations: [
    {
      settings: { reads: "follower" },
      text: {
        five: "Any friend answers right away from their own notebook. A friend who missed the captain’s call gives you the old plan.",
        student:
          "Any server answers reads from its own state, even if it’s cut off or behind. That’s fast, but the value can be [stale](term:stale-read). Writes still need a leader and a majority.",
      },
    },
    {
      settings: { reads: "lease" },
      text: {
        five: "The friends promise not to pick a new captain until their egg timers ring. While that promise lasts, the captain answers you right away.",
        student:
          "The leader answers reads by itself while it holds a [lease](term:lease), which a majority renews with each heartbeat. Replacing a lost leader takes an election. Leases rely on bounded clock drift.",
      },
    },
    {
      settings: { reads: "log" },
      text: {
        five: "The captain writes even your question in the notebook. You get an answer once two of the three friends have it.",
        student:
          "Each read goes into the log like a write, so it needs a leader and two of the three servers. Without them, the client gets no response.",
      },
    },
    {
      settings: { "read-index": "off" },
      text: {
        five: "The captain answers without asking, “Am I still your captain?” A captain who’s been replaced can give you the old plan.",
        student:
          "The leader answers reads without checking that it’s still the leader. A [deposed leader](term:deposed-leader) that hasn’t heard about its successor returns stale data.",
      },
    },
    {
      text: {
        five: "Before answering, the captain asks, “Am I still your captain?” If no friend says yes, or if there’s no captain, you don’t get an answer.",
        student:
          "With [ReadIndex](term:readindex), the leader answers a read only after a majority confirms that it’s still the leader. Without a leader that can reach a majority, clients get no response.",
      },
    },
  ],
  suggestions: [
    {
      done: "partition",
      text: {
        five: "Draw a line around the captain and c1. Does c1 still get an answer?",
        student:
          "Draw a line that separates the leader and c1 from the rest. Does c1 still get responses?",
      },
    },
    {
      done: "set reads follower",
      text: {
        five: "Pick “Any server” while the line is there. Does c1 hear the newest plan?",
        student: "Switch to “Any server” during the partition, and watch the stale reads.",
      },
    },
    {
      done: "set reads lease",
      text: {
        five: "Use “Heal all” and pick “Lease.” Does the captain still ask around before answering?",
        student:
          "Use “Heal all” and switch to “Lease.” How does the latency compare with ReadIndex?",
      },
    },
  ],
};
