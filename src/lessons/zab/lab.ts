import { SECOND, workloadTraffic, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Some friends each build the same tower. The captain calls out one block at a time, and each block has to sit on the one before it.",
    student:
      "A box office replicates a counter with [Zab](term:zab), ZooKeeper’s protocol. Each increment sells the next seat and builds on the previous one, so the order matters.",
    expert:
      "With every rule on, this is Zab as published in 2011: primary order broadcast of state changes over FIFO links, with several proposals in flight. Reads are local.",
  },
  picture: "latest-sales",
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
        five: "A friend who missed a block takes the next one anyway. Now the tower has a hole!",
        student:
          "Followers store any later proposal, even if they missed the one before it. A server can then deliver a change without the change that it builds on.",
        expert:
          "An ACK covers every earlier zxid, so a follower with a gap also acknowledges proposals that it never stored. Local primary order no longer holds.",
      },
    },
    {
      settings: { "latest-history": "off" },
      text: {
        five: "A new captain doesn’t look at the other towers, so a glued block can get lost.",
        student:
          "A new leader keeps its own history. If it missed a committed change, it erases that change and reuses its number.",
        expert:
          "Discovery ignores the histories in ACK-E, so quorum intersection no longer carries committed transactions into the new epoch. Primary integrity can be violated.",
      },
    },
    {
      settings: { "sync-before-broadcast": "off" },
      text: {
        five: "A new captain starts calling out blocks before the towers match.",
        student:
          "A new leader starts broadcasting without sending its history, so a follower can add new changes to a different history.",
        expert:
          "The first zxid of an epoch doesn’t identify its predecessor, so a follower can’t detect a gap between epochs. Pings repair it, but a proposal can arrive first.",
      },
    },
    {
      fault: "network",
      text: {
        five: "A block gets glued when more than half of the friends have it. A friend who missed a block won’t take the next one until the hole is filled.",
        student:
          "The leader commits a change once a [majority](term:majority) stores it. A follower that missed a proposal doesn’t store later ones until it catches up, so its history has no gaps. To increment, a client has to reach the leader.",
        expert:
          "A follower gives up on its leader after 2 s of silence, and a leader steps down after a 2.5 s check without a quorum. A follower that detects a gap sends CEPOCH and gets the leader’s history.",
      },
    },
    {
      down: "server",
      text: {
        five: "More than half of the friends have to be awake to glue a block. If the captain falls asleep, the building stops until there’s a new captain.",
        student:
          "Zab needs a [majority](term:majority) of the servers. If the leader is down, increments wait until a new leader has established a new [epoch](term:epoch).",
        expert:
          "Epochs and histories are on disk. A new leader adopts the history with the highest (epoch, zxid) in a quorum, and a restarted server discards any uncommitted proposals that this history lacks.",
      },
    },
    {
      text: {
        five: "The captain numbers every block. When more than half of the friends have it, the captain says, “Glue it!”",
        student:
          "The leader gives each change a [zxid](term:zxid) and commits it once a majority stores it. Any server can answer reads, so a read may lag behind the leader.",
        expert:
          "A write takes one round trip to a quorum, and proposals are pipelined. Reads aren’t linearizable, but a server that’s behind the client’s last zxid won’t answer one.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash",
      text: {
        five: "Click the captain to send that friend to bed. What does the new captain do before building?",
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
        five: "Turn off “no holes.” Cut the captain’s line to a friend, then fix it after two seconds. Is a block missing?",
        student:
          "Turn off “refuse gaps,” and cut a link between the leader and a follower for two seconds. Does the follower skip changes?",
      },
    },
  ],
};
