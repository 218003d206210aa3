import { SECOND, workloadTraffic, writeThenRead, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "You tell a few friends where you live, and your aunt asks a few of them. If she asks enough friends, one of them has your new address.",
    student:
      "Each key is stored on N of the nodes. A write waits for W of them, and a read waits for R. Strict [quorums overlap](term:quorum-intersection) if R + W > N.",
  },
  mainSetting: { parameter: "r" },
  traffic: workloadTraffic,
  requests: writeThenRead("x"),
  window: 3 * SECOND,
  stuckAfter: 1 * SECOND,
  metrics: [
    { type: "count", events: ["stale"], label: "stale reads", bad: true },
    { type: "latency" },
  ],
  explanations: [
    {
      settings: { "strict-quorum": "off" },
      text: {
        five: "If the usual friends don’t pick up, their neighbors take the message. Your aunt might ask friends who never heard it.",
        student:
          "With a [sloppy quorum](term:sloppy-quorum), other nodes stand in for unreachable replicas. More requests can succeed, but a read and a write no longer have to share a node.",
      },
    },
    {
      down: "replica",
      text: {
        five: "You don’t need every friend, just enough of them. If you call one who’s asleep, that call goes unanswered.",
        student:
          "A read needs R of the key’s N replicas, and a write needs W. A request also fails if it’s sent to a crashed node, because clients don’t retry.",
      },
    },
    {
      fault: "network",
      text: {
        five: "The friend you call has to reach enough other friends. If too many phone lines are cut, that friend gives up.",
        student:
          "The node that coordinates a request must reach R of the key’s replicas for a read, or W for a write. Otherwise the request times out.",
      },
    },
    {
      settings: { r: "1" },
      text: {
        five: "Your aunt believes the first friend who answers. That’s quick, but that friend might have your old address.",
        student:
          "With R = 1, a read returns the first response. Unless W = N, that replica might have missed the latest write, which causes a [stale read](term:stale-read).",
      },
    },
    {
      text: {
        five: "Your aunt waits for several friends and believes the newest note. Asking more friends is safer, but it takes longer.",
        student:
          "A read waits for R responses and returns the newest value. A larger R makes stale reads less likely, but the read has to wait for slower replicas.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash n3",
      text: {
        five: "Click n3 to put that friend to sleep. Are there still enough friends?",
        student: "Click n3 to crash it. Can the remaining replicas still form quorums?",
      },
    },
    {
      done: "set r 3",
      text: {
        five: "Set the read quorum to 3 while n3 sleeps. Does your aunt get an answer?",
        student: "With n3 down, set R to 3. Which requests fail now?",
      },
    },
    {
      done: "set r 1",
      text: {
        five: "Use “Heal all” and set the read quorum to 1. How fast are the answers now?",
        student: "Use “Heal all” and set R to 1. What happens to latency?",
      },
    },
    {
      done: "partition",
      text: {
        five: "Draw a line around n3 and c3. Does anyone hear an old address?",
        student: "With R = 1, separate n3 and c3 from the rest, and watch the stale reads.",
      },
    },
  ],
};
