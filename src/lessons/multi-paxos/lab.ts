import { SECOND, workloadTraffic, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Some cooks each keep a copy of one recipe with numbered lines. The head cook calls out each new line, and everyone cooks the lines in order.",
    student:
      "The servers agree on a log by running Paxos for each [slot](term:slot). A leader runs phase 1 once for all slots, and then each command takes one round trip.",
  },
  mainSetting: { parameter: "quorum" },
  traffic: workloadTraffic,
  requests: {
    c1: ["write x eggs", "read x", "write x honey", "read x"],
    c2: ["write x milk", "read x", "write x flour", "read x"],
  },
  window: 4 * SECOND,
  stuckAfter: 2 * SECOND,
  metrics: [{ type: "latency" }, { type: "count", events: ["leading"], label: "leaders elected" }],
  explanations: [
    {
      settings: { "phase-1-on-takeover": "off" },
      text: {
        five: "A new head cook doesn’t ask what’s on the other cards, so a settled line can get erased.",
        student:
          "A new leader skips phase 1 and trusts its own log. If it missed a chosen command, it overwrites that slot.",
        expert:
          "Acceptors compare only ballots, so they let the new leader replace a chosen value. Only phase 1 forces a higher ballot to carry the same value.",
      },
    },
    {
      settings: { "quorums-intersect": "off" },
      text: {
        five: "A new head cook asks too few cooks, and might not hear about a settled line.",
        student:
          "The phase 1 quorum is too small to overlap every phase 2 quorum, so a new leader can miss a chosen command.",
        expert:
          "With Q₁ + Q₂ ≤ N, a phase 1 quorum can miss every acceptor of a chosen value, so a second value can be chosen for that slot.",
      },
    },
    {
      settings: { quorum: "all" },
      text: {
        five: "A line is settled only when every cook has it. If one cook can’t hear, everyone has to wait.",
        student:
          "Every server must accept a command, so one unreachable server blocks all new commands. In exchange, a new leader needs only its own promise.",
        expert:
          "Q₂ = N and Q₁ = 1. Every server holds every chosen value, so a takeover is local, but replication tolerates no failures.",
      },
    },
    {
      settings: { quorum: "1" },
      text: {
        five: "The head cook can settle a line alone. But a new head cook has to ask around a lot more to find out what’s been settled.",
        student:
          "The leader chooses commands by itself, so it doesn’t need its followers. In exchange, a new leader needs a promise from every server.",
        expert:
          "Q₂ = 1 and Q₁ = N. A chosen value may exist only on the leader’s disk, so no server can take over while the leader is unreachable.",
      },
    },
    {
      fault: "network",
      text: {
        five: "A line is settled once enough cooks have it. If a line gets lost, the lines after it wait until the head cook calls it out again.",
        student:
          "The leader needs a phase 2 quorum to choose each command, and it steps down without one. Followers only redirect, so a client has to reach the leader. Commands are applied in order, so one [gap](term:log-gap) holds up every later slot.",
        expert:
          "The leader resends accepts every 500 ms and steps down after a 2.4 s check without a phase 2 quorum. An isolated server can depose a healthy leader when it returns with a higher ballot.",
      },
    },
    {
      down: "server",
      text: {
        five: "The head cook only needs enough cooks to be awake. If the head cook falls asleep, another cook tries to take over.",
        student:
          "The leader only needs enough servers for a phase 2 quorum. If the leader is down, requests wait while another server tries to take over with a higher ballot.",
        expert:
          "After 1.5 to 3 s without a leader, a server prepares all unapplied slots. It proposes each slot’s highest-ballot value again and fills gaps with no-ops.",
      },
    },
    {
      text: {
        five: "The head cook doesn’t ask for permission each time. A line is settled as soon as enough cooks have it.",
        student:
          "A command is [chosen](term:chosen) once a phase 2 quorum accepts it. The smaller that quorum is, the more promises a new leader needs in phase 1.",
        expert:
          "Phase 1 uses Q₁ = N − Q₂ + 1 promises. Two phase 2 quorums don’t have to intersect, because each ballot has only one proposer.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash",
      text: {
        five: "Click the head cook to send that cook to bed. Who takes over?",
        student: "Click the leader to crash it. Who takes over, and how long do the clients wait?",
      },
    },
    {
      done: "restart",
      text: {
        five: "Click the sleeping cook again. How does that cook get the missing lines?",
        student:
          "Click the crashed server to restart it, and watch it fill in the slots that it missed.",
      },
    },
    {
      done: "set quorum all",
      text: {
        five: "Pick “All,” and send any cook to bed. Can the others settle a line?",
        student:
          "Set the phase 2 quorum to “All,” and crash one server. Can any new command be chosen?",
      },
    },
  ],
};
