import { SECOND, workloadTraffic, writeThenRead, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Some friends each write down where you and your aunt will meet. You can call any of them to ask or to change the plan.",
    student:
      "The [replicas](term:replica) each keep a copy of the same data, and two clients read and write it. When the network splits, the store can stay consistent or stay available, but not both.",
  },
  mainSetting: { parameter: "mode", captions: { CP: "consistent", AP: "available" } },
  traffic: workloadTraffic,
  requests: writeThenRead("x"),
  window: 4 * SECOND,
  stuckAfter: 1 * SECOND,
  metrics: [
    { type: "count", events: ["stale"], label: "stale reads", bad: true },
    { type: "latency" },
  ],
  explanations: [
    {
      settings: { mode: "CP" },
      down: "replica",
      text: {
        five: "More than half of the friends have to be awake and talking. If the friend you call is asleep, you wait a while and then call another.",
        student:
          "In CP mode, each request needs a [majority](term:majority) of the replicas. A client whose own replica is down has to time out before it tries another.",
      },
    },
    {
      settings: { mode: "AP" },
      down: "replica",
      text: {
        five: "Any friend who’s awake answers right away, even with an old plan. If your friend is asleep, you wait a while and then call another.",
        student:
          "In AP mode, any running replica answers from its own copy, even if it’s stale. A client whose own replica is down has to time out before it tries another.",
      },
    },
    {
      settings: { mode: "CP" },
      text: {
        five: "These friends are careful. They only answer after more than half of them have talked it over.",
        student:
          "In CP mode, a replica answers only after it hears from a [majority](term:majority). If it can’t reach that many, it refuses, and its client soon tries another replica.",
      },
    },
    {
      settings: { mode: "AP" },
      text: {
        five: "These friends answer right away and tell each other later. A friend who missed the news gives you the old plan.",
        student:
          "In AP mode, each replica answers from its own copy and updates the others later. A replica that has missed a write returns stale data.",
      },
    },
    {
      settings: { silence: "stop" },
      text: {
        five: "These friends want everyone to know every plan. If one doesn’t pick up the phone, they all stop.",
        student:
          "In CA mode, the [primary](term:primary) waits for every replica, so one unreachable replica stops the whole store.",
      },
    },
    {
      text: {
        five: "These friends go on without anyone who doesn’t pick up. Two groups can end up with two different plans.",
        student:
          "In this CA mode, replicas assume that a silent peer has crashed. After a partition, each side has its own primary, which is called [split brain](term:split-brain).",
      },
    },
  ],
  suggestions: [
    {
      done: "partition",
      text: {
        five: "Draw a line between the friends. Who still gets an answer?",
        student:
          "Draw a line that separates n1, n2, and c1 from the rest. Which client is still served?",
      },
    },
    {
      done: "set mode AP",
      text: {
        five: "With a line between the friends, switch to AP. Does everyone hear the newest plan?",
        student: "With the network split, switch to AP and watch the stale reads.",
      },
    },
    {
      done: "heal",
      text: {
        five: "Use “Heal all” and watch the friends catch up.",
        student: "Use “Heal all” and watch the replicas converge. Which writes survive?",
      },
    },
    {
      done: "crash",
      text: {
        five: "Switch to CP and put friends to sleep, one at a time. How many have to stay awake?",
        student: "Switch to CP and crash replicas one at a time. How many can the store lose?",
      },
    },
  ],
};
