import { SECOND, workloadTraffic, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "The animals keep notes with two addresses: a home city and an office. You tell a few animals when you move, and your friends ask a few.",
    student:
      "Each key is stored on N nodes (3 by default). A write waits for W of them (2 by default), and a read waits for R. Strict [quorums overlap](term:quorum-intersection) if R + W > N. The picture follows one key, the city.",
    expert:
      "A leaderless, Dynamo-style store with last-write-wins timestamps. Any of a key’s N replicas can coordinate a request, and strict [quorums intersect](term:quorum-intersection) if R + W > N.",
  },
  picture: "lab-store",
  mainSetting: { parameter: "r" },
  traffic: workloadTraffic,
  requests: {
    c1: ["write x Oslo", "read x", "write x Paris", "read x"],
    c2: ["write x Lima", "read x", "write x Cairo", "read x"],
    c3: ["write x Rome", "read x", "write x Tokyo", "read x"],
  },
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
        five: "If the usual animals don’t pick up, their neighbors take a message. Ben might ask animals who never heard it.",
        student:
          "With a [sloppy quorum](term:sloppy-quorum), other nodes stand in for unreachable replicas. More requests can succeed, but a read and a write no longer have to share a node.",
        expert:
          "A [sloppy quorum](term:sloppy-quorum) falls back to later nodes on the preference list after 0.6 s. An acknowledged write is on W disks, but a read can miss it until [hinted handoff](term:hinted-handoff) finishes.",
      },
    },
    {
      settings: { "newest-response": "off" },
      text: {
        five: "The animals vote instead of checking which note is newest. Two old notes can beat a new one.",
        student:
          "A read returns the most common of its R responses. Overlap guarantees only one up-to-date response, so stale replicas can outvote it.",
        expert:
          "A read returns the most common version, or the newer one in a tie. The quorums are guaranteed to share only R + W − N replicas, which can be a minority of the responses.",
      },
    },
    {
      settings: { n: "3", r: "3" },
      down: "replica",
      text: {
        five: "Three animals keep each address, and the kids want to hear from all three. One sleepy animal can stop the whole thing.",
        student:
          "With R = N, a read needs every one of the key’s replicas, so one crashed node blocks reads of all the keys that it stores. A write still needs W replicas.",
      },
    },
    {
      down: "replica",
      text: {
        five: "The kids don’t need every animal, just enough of them. But if they call one who’s asleep, nobody picks up.",
        student:
          "A read needs R of the key’s N replicas, and a write needs W. A request also fails if it’s sent to a crashed node, because clients don’t retry.",
        expert:
          "Reads tolerate N − R crashed replicas, and writes tolerate N − W. Coordinators keep hints for a crashed replica. Clients don’t retry, because a repeated write would get a new timestamp.",
      },
    },
    {
      settings: { r: "1" },
      cut: ["replica", "replica"],
      text: {
        five: "An animal whose phone lines are down misses the news. If you ask only that animal, you can get an old address.",
        student:
          "With R = 1, a replica that’s cut off still answers reads from its own copy, which can be [stale](term:stale-read). A write still has to reach W replicas.",
        expert:
          "With R = 1, an isolated replica is a read quorum by itself. Unless W = N, writes can complete without it, so its staleness is unbounded.",
      },
    },
    {
      cut: ["replica", "replica"],
      text: {
        five: "The animal you call has to reach enough other animals. If too many phone lines are down, that animal gives up.",
        student:
          "The node that coordinates a request must reach R of the key’s replicas for a read, or W for a write. Otherwise, the request times out.",
        expert:
          "A coordinator gives up after 1.5 s without a quorum. A write that times out isn’t rolled back, so [read repair](term:read-repair) or a hint can still spread it.",
      },
    },
    {
      cut: ["client", "replica"],
      text: {
        five: "If a kid calls on a broken line, nobody picks up. Next time, the kid calls a different animal.",
        student:
          "A client sends each request to one of the key’s replicas. If that link is cut, the request times out, and the client avoids that replica for a while.",
        expert:
          "Any replica can coordinate, so the client routes its next few requests elsewhere. It doesn’t retry, because a repeated write would get a new timestamp.",
      },
    },
    {
      settings: { r: "1" },
      text: {
        five: "The kids believe the first animal who answers. That’s quick, but that animal might have an old address.",
        student:
          "With R = 1, a read returns the first response. Unless W = N, that replica might have missed the latest write, which causes a [stale read](term:stale-read).",
        expert:
          "With R = 1, a coordinator that’s a replica can respond from its own disk. Unless W = N, that’s a [partial quorum](term:partial-quorum), and staleness has only a probabilistic bound.",
      },
    },
    {
      text: {
        five: "The kids wait for a few animals and believe the newest note. Asking more animals is safer, but it takes longer.",
        student:
          "A read waits for R responses and returns the newest value. A larger R makes stale reads less likely, but the read has to wait for slower replicas.",
        expert:
          "A read returns the highest timestamp among the first R responses. R + W > N guarantees an overlap with every acknowledged write, but not [linearizability](term:linearizability).",
      },
    },
  ],
  suggestions: [
    {
      done: "crash n3",
      text: {
        five: "Click n3 to start a nap. Are enough animals still awake?",
        student: "Click n3 to crash it. Can the remaining replicas still form quorums?",
      },
    },
    {
      done: "set r 3",
      text: {
        five: "Set “How many to ask” to 3 while n3 sleeps. Does Ben get an answer?",
        student: "With n3 down, set R to 3. Which requests fail now?",
      },
    },
    {
      done: "restart then set r 1",
      text: {
        five: "Use “Heal all” and set “How many to ask” to 1. How fast are the answers now?",
        student: "Use “Heal all” and set R to 1. What happens to latency?",
      },
    },
    {
      done: "set w 1",
      text: {
        five: "Open “More tools” and “Settings,” and set “How many to tell” to 1. Does Mia hear “Got it!” sooner?",
        student:
          "Open “More tools” and “Settings,” and set W to 1 too. Do the quorums still have to overlap?",
      },
    },
    {
      done: "cut then cut",
      text: {
        five: "Snip the lines from n3 to n1 and n2. Does anyone hear an old address?",
        student: "With R = W = 1, cut n3’s links to n1 and n2, and watch for a stale read.",
      },
    },
    {
      done: "set r 2",
      text: {
        five: "With both lines snipped, wait for an old address. Then set “How many to ask” to 2. Does that help?",
        student:
          "With both links cut, wait for a stale read. Then set R to 2. What happens to reads at n3 now?",
      },
    },
  ],
};
