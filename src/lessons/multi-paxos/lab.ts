import { SECOND, workloadTraffic, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Each helper keeps a copy of the same list, and every line has a number. The head helper calls out each new line, and everyone follows the lines in order.",
    student:
      "Alice and Bob keep reassigning two seats. Each request gets a [slot](term:slot) in the log, and a seat’s latest booking wins. The leader runs phase 1 once, and then only phase 2 for each command.",
  },
  phoneHeight: 630,
  picture: "latest-slots",
  mainSetting: { parameter: "quorum" },
  traffic: workloadTraffic,
  requests: {
    c1: ["write 12F Alice", "read 12F", "write 30D Alice", "read 30D"],
    c2: ["write 30D Bob", "read 30D", "write 12F Bob", "read 12F"],
  },
  window: 4 * SECOND,
  stuckAfter: 2 * SECOND,
  metrics: [{ type: "latency" }, { type: "count", events: ["leading"], label: "leaders elected" }],
  explanations: [
    {
      settings: { "phase-1-on-takeover": "off" },
      text: {
        five: "A new head helper doesn’t ask what’s on the other lists, so a settled line can get erased.",
        student:
          "A new leader skips phase 1 and trusts its own log. If it missed a chosen command, it overwrites that slot.",
        expert:
          "Acceptors compare only ballots, so they let the new leader replace a chosen value. Only phase 1 forces a higher ballot to carry the same value.",
      },
    },
    {
      settings: { quorum: "all" },
      text: {
        five: "A line is settled only when every helper has it. If even one helper can’t hear, everyone has to wait.",
        student:
          "Every server must accept a command, so one unreachable server blocks all new commands. In exchange, a new leader needs only its own promise.",
        expert:
          "Q₂ = N and Q₁ = 1. Every server holds every chosen value, so a new leader doesn’t have to ask anyone, but phase 2 can’t tolerate a single failure.",
      },
    },
    {
      settings: { "quorums-intersect": "off" },
      text: {
        five: "A new head helper doesn’t ask enough helpers and might not hear about a settled line.",
        student:
          "The phase 1 quorum is too small to overlap every phase 2 quorum, so a new leader can miss a chosen command.",
        expert:
          "With Q₁ + Q₂ ≤ N, a phase 1 quorum can miss every acceptor of a chosen value, so a second value can be chosen for that slot.",
      },
    },
    {
      settings: { "fill-gaps": "off" },
      text: {
        five: "A new head helper leaves blank lines blank, so everyone after a blank line has to wait.",
        student:
          "A new leader proposes nothing for a slot that no one reports. If that leaves a gap, every later command waits behind it.",
        expert:
          "A new leader skips the unreported slots instead of proposing no-ops. Later slots are still chosen, but none of them can be applied.",
      },
    },
    {
      settings: { "answer-in-order": "off" },
      text: {
        five: "The head helper answers without finishing the earlier lines, so the answer might be wrong.",
        student:
          "The leader responds as soon as a request’s slot is chosen. If an earlier slot is still open, a read can miss a confirmed booking.",
        expert:
          "Behind a gap, the leader responds before it has applied the earlier slots. The logs still agree, but the history might not be linearizable.",
      },
    },
    {
      settings: { quorum: "1" },
      text: {
        five: "The head helper can settle a line alone. But a new head helper has to ask around a lot more to find out what’s been settled.",
        student:
          "The leader chooses commands by itself, so it doesn’t need its followers. In exchange, a new leader needs a promise from every server.",
        expert:
          "Q₂ = 1 and Q₁ = N. A chosen value may exist only on the leader’s disk, so no server can take over while the leader is unreachable.",
      },
    },
    {
      settings: { quorum: "majority" },
      noMajority: "server",
      text: {
        five: "Too many helpers are asleep to settle a new line. The old lines are still safe. Wake someone up!",
        student:
          "Without a [majority](term:majority) of the servers, no new command can be chosen. Confirmed bookings are safe on disk. Restart a server.",
        expert:
          "No phase 2 quorum is left, so the log can’t grow. Promises and accepted entries are durable, so a later phase 1 recovers every chosen command.",
      },
    },
    {
      cut: ["server", "server"],
      text: {
        five: "A head helper has to reach enough helpers to settle a line, and the kids have to reach the head helper. A helper who hears nothing tries to take over.",
        student:
          "The leader needs a phase 2 quorum to choose each command, and it steps down without one. A server that stops hearing from the leader tries to take over, and a client has to reach the current leader.",
        expert:
          "The leader resends accepts every 500 ms. Every 2.4 s, it checks that it has heard from a phase 2 quorum, and steps down if it hasn’t. An isolated server can depose a healthy leader when it returns with a higher ballot.",
      },
    },
    {
      down: "server",
      text: {
        five: "The head helper only needs enough helpers to be awake. If the head helper falls asleep, another helper tries to take over.",
        student:
          "The leader only needs enough servers for a phase 2 quorum. If the leader is down, requests wait while another server tries to take over with a higher ballot.",
        expert:
          "After 1.5 to 3 s without a leader, a server runs phase 1 for all the slots that it hasn’t applied. For each slot, it re-proposes the value with the highest ballot, and it fills gaps with no-ops.",
      },
    },
    {
      cut: ["client", "server"],
      text: {
        five: "Only the head helper can add a line. The other helpers can only tell you who that is.",
        student:
          "Followers only redirect, so a client needs its own link to the leader. Losing that link doesn’t trigger an election.",
        expert:
          "Followers redirect requests instead of forwarding them. Heartbeats still flow between the servers, so the leader stays in charge even if a client can’t reach it.",
      },
    },
    {
      text: {
        five: "The head helper doesn’t ask for permission each time. A line is settled as soon as enough helpers have it.",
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
        five: "Click the head helper to send that helper to bed. Who takes over?",
        student: "Click the leader to crash it. Who takes over, and how long do the clients wait?",
      },
    },
    {
      done: "restart",
      text: {
        five: "Click the sleeping helper again. How does that helper get the missing lines?",
        student:
          "Click the crashed server to restart it, and watch it fill in the slots that it missed.",
      },
    },
    {
      done: "set quorum all then crash",
      text: {
        five: "Pick “All,” and send any helper to bed. Can the others settle a line?",
        student:
          "Set the phase 2 quorum to “All,” and crash one server. Can any new command be chosen?",
      },
    },
  ],
};
