import { SECOND, type LabGuide } from "#sdk";

/** The lab's first screen: its main control, headline metrics, explanations, and things to try. */
export const lab: LabGuide = {
  about: {
    five: "A weather station sends messengers to two boards with the latest forecast.",
    student:
      "A weather station (w) sends numbered bulletins to two boards (a and b). Messages can be [lost or reordered](term:loss-duplication-reordering) on the way.",
  },
  mainSetting: { rule: "newest-only" },
  start: ["fire w nextBulletin"],
  window: 4 * SECOND,
  // The lab shows a built-in metric first (here, the share of messages delivered). Add up to two more.
  metrics: [{ type: "count", events: ["shown"], label: "bulletins shown" }],
  explanations: [
    {
      settings: { "newest-only": "off" },
      text: {
        five: "A board shows whatever comes last, even if it’s old news.",
        student:
          "A board shows whichever bulletin arrives last, so a delayed one can replace a newer one.",
      },
    },
    {
      text: {
        five: "Each forecast has a number, and a board only takes a higher one.",
        student:
          "A board only accepts a higher sequence number. Lost bulletins aren’t resent, because each new one replaces all the earlier ones.",
      },
    },
  ],
  suggestions: [
    {
      done: "cut",
      text: {
        five: "Click the road from w to a to close it. What does that board show?",
        student: "Click the link between w and a to cut it. What does a show?",
      },
    },
    {
      done: "heal",
      text: {
        five: "Open the road again. Does the board catch up?",
        student: "Click the link again to heal it. Does a ever get the bulletins that it missed?",
      },
    },
    {
      done: "rule newest-only off",
      text: {
        five: "Turn off “newest only,” and hold up one messenger. What does the board show when he arrives?",
        student:
          "Turn off “newest only,” and delay one bulletin until the next has arrived. What does the board show?",
      },
    },
  ],
};
