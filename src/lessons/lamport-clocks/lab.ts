import { SECOND, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Friends mail postcards and want their lists in the same order. Their watches don’t match, so they put numbers on the cards instead.",
    student:
      "Processes stamp their updates with [Lamport clocks](term:lamport-clock). Sorting by timestamp, then by process name, gives all of them the same order without using wall clocks.",
  },
  mainSetting: { rule: "merge-on-receive" },
  traffic: { parameter: "workload", values: ["off", "on", "busy"] },
  start: ["fire p nextUpdate"],
  window: 5 * SECOND,
  metrics: [
    { type: "count", events: ["applied"], label: "updates applied" },
    { type: "count", events: ["sent-again"], label: "retransmissions" },
  ],
  explanations: [
    {
      settings: { "wait-for-all": "off" },
      text: {
        five: "The friends add each card to their list right away. A card with a smaller number might still be in the mail.",
        student:
          "Each process applies updates without waiting to hear from the others. Faults don’t block it, but an earlier update can arrive late, so the orders can differ.",
      },
    },
    {
      fault: "crash",
      text: {
        five: "Before a card goes on the list, you have to hear from everyone. A sleeping friend keeps everybody waiting.",
        student:
          "A process applies an update only after it hears a later timestamp from every other process. One crashed process blocks all new updates until it’s back.",
      },
    },
    {
      fault: "network",
      text: {
        five: "You have to hear from each friend yourself. If one friend’s cards can’t reach you, your list has to wait.",
        student:
          "A process needs a later timestamp directly from every other process. One that can’t hear a peer queues new updates, and senders retransmit until the link heals.",
      },
    },
    {
      settings: { "merge-on-receive": "off" },
      text: {
        five: "The friends ignore the numbers on the cards they get. An answer can end up with a smaller number than its question.",
        student:
          "A receiver ignores the message’s timestamp when it advances its clock. An effect can get a lower timestamp than its cause, which violates the [clock condition](term:clock-condition).",
      },
    },
    {
      text: {
        five: "When you get a card, you keep counting from its number or yours, whichever is bigger. That way, answers always come after questions.",
        student:
          "A receiver moves its clock past the message’s timestamp. If one event [happened before](term:happened-before) another, it has the lower timestamp.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash",
      text: {
        five: "Click r to put that friend to sleep. Do the other lists keep growing?",
        student: "Click r to crash it. Can p and q still apply updates?",
      },
    },
    {
      done: "restart",
      text: {
        five: "Wake your friend up. Do all the lists end up in the same order?",
        student:
          "Restart the process and watch the queues drain. Do they all apply the same order?",
      },
    },
    {
      done: "rule merge-on-receive off",
      text: {
        five: "Turn off “merge on receive” and watch the numbers. Does an answer get a smaller number than its question?",
        student:
          "Turn off merge on receive. How long until a message is received at a lower timestamp than it was sent?",
      },
    },
  ],
};
