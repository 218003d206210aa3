import { SECOND, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Some friends are picking a game by mail, soccer or tag. The mail carrier never loses a letter, but he gets to decide which ones come late.",
    student:
      "The nodes vote in rounds to reach [consensus](term:consensus) on 0 or 1. A scheduler decides how long each message is delayed, and the nodes can’t tell a slow peer from a crashed one.",
  },
  mainSetting: { parameter: "scheduler" },
  window: 4 * SECOND,
  metrics: [
    { type: "count", events: ["decided", "learned"], label: "node decisions" },
    { type: "count", events: ["fellBack", "tossed"], label: "fallback votes" },
  ],
  explanations: [
    {
      fault: "crash",
      text: {
        five: "You can’t wait forever for a friend who might be sick. You go on once you have enough letters, but not before.",
        student:
          "Each node waits to hear from n − f nodes, including itself, so the protocol tolerates f crashes. If more nodes than that are down, no round can finish.",
      },
    },
    {
      fault: "network",
      text: {
        five: "A friend who doesn’t get enough letters keeps waiting and writes again. Lost letters look just like slow ones.",
        student:
          "A node has to hear from n − f nodes, including itself, to finish a round. A node that can’t reach that many keeps waiting and resends its messages.",
      },
    },
    {
      settings: { scheduler: "hostile", fallback: "coin" },
      text: {
        five: "The mail carrier tries to keep you from agreeing, but he can’t guess a coin toss. He can’t be lucky forever.",
        student:
          "The scheduler delays messages to keep the votes split, but it can’t predict a coin flip. Sooner or later, enough coins match and the nodes decide.",
      },
    },
    {
      settings: { scheduler: "hostile" },
      text: {
        five: "The mail carrier knows your rules. He holds back just the letters that would help you agree.",
        student:
          "The [adversarial scheduler](term:adversarial-scheduler) delays exactly the messages that would settle the vote. [FLP](term:flp) says that with unbounded delays, every deterministic protocol that tolerates a crash has a run that never decides.",
      },
    },
    {
      text: {
        five: "This mail carrier isn’t trying to trick anyone. Once enough letters say the same thing, you go out and play.",
        student:
          "This scheduler isn’t working against the nodes. [FLP](term:flp) only says that a run without a decision exists, not that it’s likely.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash",
      text: {
        five: "Click a friend to make that friend sick. Can the other two still pick a game?",
        student: "Click a node to crash it. Can the other two still decide?",
      },
    },
    {
      done: "set scheduler hostile",
      text: {
        five: "Use “Heal all” and pick “Hostile.” Nobody is sick, but do the friends ever agree?",
        student:
          "Use “Heal all” and switch to “Hostile.” Nothing has failed, but does anyone decide?",
      },
    },
    {
      done: "set fallback coin",
      text: {
        five: "Under “More tools,” set the fallback value to “Coin flip.” Can the mail carrier still win?",
        student:
          "Under “More tools,” set the fallback value to “Coin flip.” Can the scheduler still prevent a decision?",
      },
    },
  ],
};
