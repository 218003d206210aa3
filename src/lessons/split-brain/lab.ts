import { SECOND, workloadTraffic, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Several animals can be the album keeper, but only one should do it at a time. That animal sends each photo to Grandpa, who glues it in.",
    student:
      "The servers share a disk, and only the [primary](term:primary) should write to it. If a standby takes over while the old primary is still running, you have [split brain](term:split-brain).",
    expert:
      "Shared-disk failover. A majority vote gives each epoch at most one primary, and fencing makes the disk reject epochs below the highest that it has seen. With both rules on, several servers can act as the primary, but only one is effective.",
  },
  picture: "lab-album",
  mainSetting: { rule: "fencing" },
  traffic: workloadTraffic,
  requests: {
    c1: ["write x Wedding", "read x", "write x Cake", "read x"],
    c2: ["write x Beach", "read x", "write x Puppy", "read x"],
  },
  window: 4 * SECOND,
  stuckAfter: 1.5 * SECOND,
  metrics: [
    { type: "gauge", metric: "believers", label: "acting primaries" },
    { type: "count", events: ["refused"], label: "fenced requests" },
  ],
  alarms: [
    {
      metric: "believers",
      atLeast: 2,
      outcome: "degraded",
      headline: {
        five: "There’s more than one keeper!",
        student: "More than one node is acting as the primary",
      },
    },
  ],
  explanations: [
    {
      down: "disk",
      text: {
        five: "Grandpa has the only album. While he’s asleep, nobody can add a photo.",
        student:
          "All the data lives on the [shared disk](term:shared-disk), so no primary can serve requests without it. Failover doesn’t help, because every server uses the same disk.",
        expert:
          "The servers are redundant, but the storage isn’t. A candidate can still win a vote, but it can’t serve until the disk accepts its claim.",
      },
    },
    {
      settings: { fencing: "off" },
      text: {
        five: "Grandpa glues in whatever anyone sends him. If two animals both think they’re in charge, one photo can cover another.",
        student:
          "The disk accepts writes from any server. An old primary that doesn’t know it’s been replaced can overwrite data that the new primary has acknowledged.",
        expert:
          "The election alone doesn’t provide mutual exclusion at the disk. A deposed primary, or one of its delayed writes, can reuse a block that its successor has filled.",
      },
    },
    {
      settings: { majority: "off" },
      text: {
        five: "Any animal who can’t hear the keeper takes over without asking. Two animals can pick the same number, and then Grandpa can’t tell them apart.",
        student:
          "A standby that hears no heartbeat takes over without a vote. Two servers can pick the same [epoch](term:epoch), and then fencing can’t tell them apart.",
        expert:
          "Fencing assumes that epochs are unique. Without intersecting quorums, two servers can claim the same epoch, and the disk accepts both.",
      },
    },
    {
      fault: "network",
      text: {
        five: "It takes most of the animals to pick a new keeper, who gets a higher number. After that, Grandpa says “Too late!” to the old one.",
        student:
          "A standby needs a majority of the votes and access to the disk to take over. The old primary may still be running, so the disk rejects its older epoch. That’s called [fencing](term:fencing). Cutting only a client off from the primary causes no failover.",
        expert:
          "Safety doesn’t depend on the timeout. The claim is the point of takeover: the disk accepts the old epoch until then and rejects it afterward.",
      },
    },
    {
      text: {
        five: "The keeper keeps calling, “I’m here!” If the calls stop, it takes most of the animals to pick a new one.",
        student:
          "The primary sends [heartbeats](term:heartbeat). If they stop, a standby needs a majority of the votes to take over, and requests wait until it has claimed the disk.",
        expert:
          "A server votes no while it still hears a primary, so one bad link can’t force a failover. An outage lasts for the timeout, a round of votes, and the claim.",
      },
    },
  ],
  suggestions: [
    {
      done: "cut",
      text: {
        five: "Cut both lines from Owl to the other two animals. How many animals think they’re in charge?",
        student: "Cut A’s links to B and C. How does A find out that it’s been replaced?",
      },
    },
    {
      done: "rule fencing off",
      text: {
        five: "Use “Heal all,” turn off “Checking,” and cut the keeper off from both animals again. Who stops the old keeper?",
        student:
          "Use “Heal all,” turn off fencing, and cut the primary off from both standbys again. How many primaries are there?",
      },
    },
    {
      done: "crash",
      text: {
        five: "Use “Heal all,” and send the keeper to bed. Can the others tell that from a snowstorm?",
        student:
          "Use “Heal all,” and crash the primary. Can the standbys tell a crash from a cut link?",
      },
    },
  ],
};
