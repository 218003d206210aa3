import { SECOND, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "You want fig jam and your sister wants kiwi, but there’s only one pot. You both send numbered notes to the cooks, who have to settle on one fruit.",
    student:
      "Each [proposer](term:proposer) wants its own value. A value is [chosen](term:chosen) once a majority of the acceptors accept it with the same ballot number, and the learners then find out which value won.",
  },
  mainSetting: { rule: "adopt-highest-accepted" },
  start: ["fire p1 begin", "fire p1 again"],
  window: 8 * SECOND,
  metrics: [
    { type: "count", events: ["round-begun"], label: "rounds started" },
    { type: "count", events: ["round-completed"], label: "rounds completed" },
  ],
  explanations: [
    {
      settings: { "adopt-highest-accepted": "off" },
      text: {
        five: "Now you ask for your own fruit no matter what’s on the cooks’ slates. Figs and kiwis can end up in the same pot!",
        student:
          "Proposers ignore what the acceptors have already accepted and always propose their own value. A later round can then choose a second value.",
      },
    },
    {
      down: "acceptor",
      text: {
        five: "You need an answer from more than half of the cooks. If too many are asleep, you try again with a higher number.",
        student:
          "Each phase needs responses from a [majority](term:majority) of the acceptors. With fewer than that, the round times out and the proposer retries with a higher ballot number.",
      },
    },
    {
      down: "proposer",
      text: {
        five: "Anyone who’s awake can finish the job. They ask what’s on the slates, and go with the newest fruit they hear about.",
        student:
          "Paxos doesn’t depend on any one proposer. Another proposer can start a round, and it adopts the value with the highest ballot number that the acceptors report.",
      },
    },
    {
      fault: "network",
      text: {
        five: "Your notes have to reach more than half of the cooks. If they don’t, you try again with a higher number.",
        student:
          "A proposer can finish a round only if it can reach a [majority](term:majority) of the acceptors. Otherwise it times out and retries with a higher ballot number.",
      },
    },
    {
      text: {
        five: "First you ask the cooks what’s on their slates. If they’ve written down a fruit, you ask for that one, even if it isn’t your favorite.",
        student:
          "A proposer first collects [promises](term:promise) from a majority. If they report accepted values, it proposes the one with the highest ballot number. Learners only listen, so no round depends on them.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash",
      text: {
        five: "Click a cook (a1) to put that cook to sleep. How many cooks have to stay awake?",
        student:
          "Click acceptors to crash them, one at a time. How many can be down before rounds stop completing?",
      },
    },
    {
      done: "restart",
      text: {
        five: "Use “Heal all” and wait for the next note. Does the fruit change?",
        student: "Use “Heal all” and wait for the next round. Does the chosen value change?",
      },
    },
    {
      done: "rule adopt-highest-accepted off",
      text: {
        five: "Turn off “adopt the highest accepted,” and wait. What ends up in the pot?",
        student:
          "Turn off “adopt the highest accepted,” and watch the next few rounds. Is there still only one chosen value?",
      },
    },
  ],
};
