import { SECOND, writeThenRead, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Some friends each keep a copy of one wish list. One of them might be fibbing, so they check with each other before they write anything in ink.",
    student:
      "The replicas keep one log even if some of them are [Byzantine](term:byzantine-fault), which means that they can lie. It takes 3f + 1 replicas to tolerate f faulty ones.",
  },
  mainSetting: { rule: "matching-replies" },
  traffic: { parameter: "workload", values: ["off", "on", "busy"] },
  start: ["fire c1 thinkTime"],
  requests: writeThenRead("x"),
  window: 5 * SECOND,
  stuckAfter: 1 * SECOND,
  metrics: [{ type: "latency" }, { type: "count", events: ["timeout"], label: "view timeouts" }],
  explanations: [
    {
      settings: { "matching-replies": "off" },
      text: {
        five: "You believe the first friend who answers. If that friend is fibbing, you’ve been fooled.",
        student:
          "Clients accept the first response without comparing it to any others. One Byzantine replica that responds quickly can give them a false result.",
      },
    },
    {
      down: "replica",
      text: {
        five: "A sleeping friend counts the same as a fibber. If the caller falls asleep, the others wait a bit and try the next caller.",
        student:
          "A crashed replica counts as one of the f faults that PBFT tolerates. If the primary is down, the backups time out and try to move to the next [view](term:pbft-view), which has another primary.",
      },
    },
    {
      fault: "network",
      text: {
        five: "The friends can only go on if most of them can hear each other. Half of them isn’t enough.",
        student:
          "PBFT makes progress with a [quorum](term:byzantine-quorum) of connected replicas, such as three of four or five of seven. A backup that waits too long asks for a new primary, and it stops voting until the view changes, even if its links heal.",
      },
    },
    {
      text: {
        five: "You don’t trust any one friend. You wait until more friends agree than could possibly be fibbing.",
        student:
          "The primary orders each request, and the replicas compare what it told them. A client waits for f + 1 matching responses, so with at most f faulty replicas, one comes from a correct replica.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash r0",
      text: {
        five: "Click the caller, r0, to put that friend to sleep. Who calls out the next line?",
        student: "Click the primary, r0, to crash it. Which replica takes over?",
      },
    },
    {
      done: "traitor",
      text: {
        five: "Use “Heal all.” Right-click r3 and have that friend make things up. Is anyone fooled?",
        student:
          "Use “Heal all,” right-click r3, and make it Byzantine so that it makes things up. Are the clients fooled?",
      },
    },
    {
      done: "rule matching-replies off",
      text: {
        five: "Turn off “matching replies” while r3 is fibbing, and turn up the traffic. What happens when the fibber answers first?",
        student:
          "Turn off “matching replies” while r3 is lying, and turn up the traffic. What happens when r3 answers a read first?",
      },
    },
  ],
};
