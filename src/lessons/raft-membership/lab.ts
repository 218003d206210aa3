import { SECOND, workloadTraffic, writeThenRead, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Friends join and leave a soccer team while it keeps playing. The coach, a1, asks for each change, and the captain writes the new names in the notebook.",
    student:
      "An administrator, a1, adds and removes servers while c1 reads and writes. The list of voters, called the [configuration](term:configuration), is an entry in the Raft log.",
  },
  mainSetting: { parameter: "method" },
  traffic: workloadTraffic,
  start: ["fire n1 electionTimeout"],
  requests: { ...writeThenRead("x"), a1: ["add n4", "add n5", "remove n4", "remove n5"] },
  window: 4 * SECOND,
  stuckAfter: 2 * SECOND,
  metrics: [
    { type: "count", events: ["change-requested"], label: "changes requested" },
    { type: "latency" },
  ],
  explanations: [
    {
      down: "server",
      text: {
        five: "A plan needs more than half of the names on the team’s page. A sleeping friend still counts until the coach crosses out that name.",
        student:
          "Progress takes a [majority](term:majority) of the current voters, and a crashed voter counts until it’s removed. A server outside the configuration doesn’t count, but it has to catch up before it can join.",
      },
    },
    {
      fault: "network",
      text: {
        five: "Only friends on the team’s page get a say. The captain has to reach more than half of them, even to change the page.",
        student:
          "The leader needs a [majority](term:majority) of the current voters to commit anything, including a new configuration. Reaching servers outside the configuration doesn’t help.",
      },
    },
    {
      settings: { method: "joint", "joint-consensus": "off" },
      text: {
        five: "The coach swaps lots of friends in one step. Some have the old page and some have the new one, so there could be two teams.",
        student:
          "Servers switch straight to the new configuration, each at a different time. The old and new voters can form [disjoint majorities](term:disjoint-majorities) and elect two leaders.",
      },
    },
    {
      settings: { method: "joint" },
      text: {
        five: "The coach can swap lots of friends in one step. During the swap, a plan needs more than half of the old team and more than half of the new team.",
        student:
          "With [joint consensus](term:joint-consensus), one change can replace several servers. During the change, every decision needs a majority of the old voters and a majority of the new ones.",
      },
    },
    {
      text: {
        five: "The coach adds or crosses out one name at a time. That way, the old team and the new team are almost the same.",
        student:
          "A [single-server change](term:single-server-change) adds or removes one voter, so every majority of the old configuration overlaps every majority of the new one.",
      },
    },
  ],
  suggestions: [
    {
      done: "client a1",
      text: {
        five: "Click the coach, a1, to invite a friend. What does a new friend do before getting a say?",
        student:
          "Click a1 to request a membership change. What happens before a new server gets to vote?",
      },
    },
    {
      done: "crash",
      text: {
        five: "Put a friend on the team to sleep. Is more than half of the team still awake?",
        student: "Click a voter to crash it. Is a majority of the current configuration still up?",
      },
    },
    {
      done: "set method joint",
      text: {
        five: "Use “Heal all” and pick “Joint consensus.” How many names can change in one step now?",
        student:
          "Use “Heal all” and switch to joint consensus. How many servers can one change replace now?",
      },
    },
  ],
};
