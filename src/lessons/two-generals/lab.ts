import { SECOND, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "You and your friend want to meet at the seesaw, and it’s no fun alone. You make plans by paper airplane, but some planes land in a tree.",
    student:
      "Two generals must attack together at dawn or not at all. Each night, g1 sends a plan over a link that can lose messages. This is the [two generals problem](term:two-generals-problem).",
  },
  mainSetting: { parameter: "confirmations" },
  window: 4 * SECOND,
  metrics: [
    { type: "count", events: ["attacked"], label: "generals attacked" },
    { type: "count", events: ["stayed"], label: "generals held back" },
  ],
  explanations: [
    {
      settings: { "wait-for-confirmation": "off" },
      text: {
        five: "You go to the seesaw as soon as you know the plan. If the plane with the plan gets lost, you sit there alone.",
        student:
          "A general attacks as soon as it knows the plan, without waiting for confirmation. If the plan doesn’t get through, g1 attacks alone.",
      },
    },
    {
      settings: { confirmations: "0" },
      text: {
        five: "You throw one plane and go to the seesaw. You never find out whether your friend got it.",
        student:
          "With no confirmations, g1 sends the plan and attacks regardless. If the plan doesn’t get through, g1 attacks alone.",
      },
    },
    {
      fault: "crash",
      text: {
        five: "You only go if every plane you’re waiting for arrives. A sleeping friend looks just like a plane stuck in a tree.",
        student:
          "A general attacks only if it has received every message that it expects. To the other general, a crash is [indistinguishable](term:indistinguishable) from a lost message.",
      },
    },
    {
      text: {
        five: "You only go if every plane you’re waiting for arrives. But whoever throws the last plane never finds out if it landed.",
        student:
          "A general attacks only if it has received every message that it expects. The sender of the last message can’t know whether it arrived, so losing that message leaves one general attacking alone.",
      },
    },
  ],
  suggestions: [
    {
      done: "cut",
      text: {
        five: "Click the line just as your friend’s answer is flying back. Who goes to the seesaw?",
        student:
          "Click the link to cut it while g2’s confirmation is in flight. Who attacks at dawn?",
      },
    },
    {
      done: "heal",
      text: {
        five: "Click the line again to fix it. Do you both go the next morning?",
        student: "Click the link again to heal it. Do both generals attack the next morning?",
      },
    },
    {
      done: "set confirmations 2",
      text: {
        five: "Pick 2, and cut the line while the last plane is flying. Who’s alone now?",
        student:
          "Use 2 confirmations, and cut the link while the last one is in flight. Who attacks alone now?",
      },
    },
  ],
};
