import { MILLISECOND, SECOND, workloadTraffic, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "The post office has a card for every package. That’s too many for one clerk, so each clerk gets one pile. The manager keeps a list of who has which cards.",
    student:
      "A table is split across [shards](term:shard), and a directory tracks which shard owns each range. If its balancer is on, it can move ranges away from a [hot spot](term:hot-spot).",
  },
  picture: "lobby",
  mainSetting: { parameter: "placement" },
  traffic: workloadTraffic,
  requests: {
    c1: ["write 20 Oslo", "read 20", "write 20 Rome", "read 20"],
    c2: ["write 420 Lima", "read 420", "write 420 Kyiv", "read 420"],
  },
  window: 5 * SECOND,
  stuckAfter: 1_500 * MILLISECOND,
  metrics: [
    { type: "count", events: ["hot"], label: "hot spots found" },
    { type: "count", events: ["moved"], label: "ranges moved" },
  ],
  explanations: [
    {
      down: "shard",
      text: {
        five: "Each card is in just one pile. If that clerk is asleep, you have to wait, but the other clerks keep working.",
        student:
          "Shards aren’t replicated here, so a crashed shard’s keys are unavailable until it restarts. Requests for other keys don’t depend on it, but a move that involves it blocks the balancer.",
        expert:
          "A move is never aborted, so one that involves this shard blocks all later moves. Production systems replicate each shard, usually with consensus.",
      },
    },
    {
      down: "directory",
      text: {
        five: "The manager is asleep. You can still go to a clerk you remember, but nobody can tell you where other cards are.",
        student:
          "Clients cache the ranges they’ve used and contact those shards directly. Without the [directory](term:shard-directory), they can’t look up other ranges, and no new move starts.",
        expert:
          "The directory is off the data path for cached ranges. A stale cache is safe, because the shards themselves check ownership.",
      },
    },
    {
      down: "web",
      text: {
        five: "The visitors have gone home, so the clerks only have Mia and Leo to help.",
        student:
          "The website’s visitors only generate read load. Alice and Bob reach the shards and the directory on their own.",
        expert: "Only the visitors’ reads count toward capacity, so that metric gets no new data.",
      },
    },
    {
      fault: "network",
      text: {
        five: "You have to reach the one clerk who has your card. If you don’t know who that is, you need the manager, too.",
        student:
          "A client must reach the one shard that owns its key. It needs the directory only for a range it hasn’t cached, or after a refusal or a timeout.",
        expert:
          "Single ownership doesn’t depend on timing, because the source fences itself on disk before the handover. If the handover is cut off, the range has no owner until it’s resent.",
      },
    },
    {
      settings: { placement: "hash" },
      text: {
        five: "The cards are shuffled before they go into piles, so cards that were next to each other end up with different clerks.",
        student:
          "Hash sharding scatters neighboring keys across shards. That spreads out a popular range, but not a single [hot key](term:hot-key), and scans touch many shards.",
        expert:
          "With n shards and a fraction h of the reads on one key, the busiest shard gets h + (1 − h)/n. No placement raises the capacity above 1/h.",
      },
    },
    {
      text: {
        five: "The cards go into the piles in order. When everyone asks about the same pile, one clerk gets a very long line.",
        student:
          "Range sharding keeps neighboring keys together. Scans stay cheap, but a popular range overloads one shard until it’s split and moved.",
        expert:
          "If the balancer is on, it looks about every 3 s for a shard with more than 1.5 times the mean load. It splits by past load, so it always lags behind sequential keys.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash",
      text: {
        five: "Click the clerk that c1 is talking to. Can anyone else help c1?",
        student:
          "Click the shard that c1 is using to crash it. Can another shard answer for its keys?",
      },
    },
    {
      done: "crash dir",
      text: {
        five: "Use “Heal all,” then click the manager to start a nap. Can Mia and Leo still find their cards?",
        student:
          "Use “Heal all,” then crash the directory. Do the clients still find their shards?",
      },
    },
    {
      done: "set placement hash",
      text: {
        five: "Switch to “Shuffled.” Does the manager still have to move as many cards?",
        student: "Switch to Hash. Does the balancer still have to move as many ranges?",
      },
    },
  ],
};
