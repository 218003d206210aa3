import { SECOND, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "You and two friends order pancakes by passing notes to the kitchen. The cook has one pan and makes them one at a time.",
    student:
      "Three clients call a server that handles one request at a time. When no response arrives, a client can use a [timeout](term:timeout) to stop waiting and a [retry](term:retry) to ask again.",
  },
  mainSetting: { rule: "retry" },
  traffic: { parameter: "load", unit: "load", values: ["none", "30%", "50%", "60%", "90%"] },
  start: ["client c1 request"],
  requests: { "*": ["request"] },
  window: 8 * SECOND,
  stuckAfter: 4 * SECOND,
  metrics: [{ type: "count", events: ["asked-again"], label: "retries" }, { type: "latency" }],
  explanations: [
    {
      down: "server",
      text: {
        five: "A sleeping cook can’t tell you about the nap. All you know is that your pancake hasn’t come.",
        student:
          "There’s only one server, and it can’t announce that it’s down. To a client, a crash looks the same as a lost message or a long queue.",
      },
    },
    {
      settings: { retry: "on" },
      fault: "network",
      text: {
        five: "Did your note get lost, or your pancake? You can’t tell. If you send a second note, the cook might make two.",
        student:
          "A client can’t tell whether its request or the response was lost. It retries once after a timeout, so the server may do the work twice.",
      },
    },
    {
      fault: "network",
      text: {
        five: "You only send one note. If the note or the pancake gets lost, you go hungry.",
        student:
          "Without retries, one lost message leaves a call unanswered. The client can’t tell whether the server did the work.",
      },
    },
    {
      text: {
        five: "Notes wait in line for the pan. When lots of kids are hungry, a pancake can be late even though nothing got lost.",
        student:
          "Requests wait in the server’s queue, so latency grows with load. A call can time out without any fault, and the server still does the work.",
      },
    },
  ],
  suggestions: [
    {
      done: "cut",
      text: {
        five: "Cut the line between c1 and the kitchen, then click c1. What happens when no pancake comes?",
        student:
          "Cut the link between c1 and s1, then click c1. What does it do when no response arrives?",
      },
    },
    {
      done: "crash s1",
      text: {
        five: "Click the cook, s1, to start a nap. Can the kids tell that from a lost note?",
        student: "Crash s1. Can the clients tell a crash from a cut link?",
      },
    },
    {
      done: "set load 90%",
      text: {
        five: "Use “Heal all” and slide Traffic all the way up. Do second notes help?",
        student: "Use “Heal all” and turn Traffic all the way up. Do the retries help or hurt?",
      },
    },
    {
      done: "rule retry off",
      text: {
        five: "Turn off “retry.” Does the cook start to catch up?",
        student: "Turn off “retry” and watch the server’s queue. Does it keep growing?",
      },
    },
  ],
};
