import { MILLISECOND, SECOND, workloadTraffic, writeThenRead, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Some caretakers each have a board that says where the class meets. They write the time on every note, and the latest note wins. But clocks can be wrong!",
    student:
      "The replicas store one value, and the write with the highest timestamp wins. [Clock skew](term:clock-skew) can make an older write look newer.",
  },
  mainSetting: { rule: "hybrid-clock" },
  traffic: workloadTraffic,
  requests: writeThenRead("x"),
  window: 3 * SECOND,
  stuckAfter: 500 * MILLISECOND,
  metrics: [
    { type: "count", events: ["lost", "dropped"], label: "newer writes lost", bad: true },
    { type: "latency" },
  ],
  explanations: [
    {
      down: "replica",
      text: {
        five: "A sleeping caretaker can’t answer anyone. The others don’t wait, and they keep sending their newest note until it’s read.",
        student:
          "Each replica answers on its own, so a crash affects only the requests sent to that replica. The others resend their latest write until it’s acknowledged.",
      },
    },
    {
      fault: "network",
      text: {
        five: "Caretakers who can’t reach each other keep changing their own boards. When their notes get through, only the one with the latest time stays.",
        student:
          "Replicas accept writes without contacting each other. When they reconnect, the highest timestamp wins, and no clock can tell which of two [concurrent](term:concurrent) writes should survive.",
      },
    },
    {
      settings: { "hybrid-clock": "off" },
      text: {
        five: "Each caretaker trusts the clock on the wall. If one clock is fast, its old notes beat everyone’s new ones.",
        student:
          "Timestamps come from each replica’s wall clock alone. A write stamped by a fast clock can beat a later write, which causes a [lost update](term:lost-update).",
      },
    },
    {
      text: {
        five: "Each caretaker remembers the latest time on any note and counts on from there, even if the wall clock is slow.",
        student:
          "A [hybrid logical clock](term:hybrid-logical-clock) continues from the highest timestamp it has seen, so a new write beats every write that its replica already knows about.",
      },
    },
  ],
  suggestions: [
    {
      done: "partition",
      text: {
        five: "Draw a line around n1 and c1. Do all the boards still say the same thing?",
        student: "Draw a line that separates n1 and c1 from the rest. Do the replicas still agree?",
      },
    },
    {
      done: "heal",
      text: {
        five: "Use “Heal all.” Which note stays on the boards?",
        student: "Use “Heal all.” Which side’s write survives?",
      },
    },
    {
      done: "clock",
      text: {
        five: "Open “More tools” and pick “One clock ahead” under Faults. Watch the other caretakers’ times jump.",
        student:
          "Under “More tools,” open Faults and choose “One clock ahead.” Watch the other replicas’ timestamps jump forward.",
      },
    },
    {
      done: "rule hybrid-clock off",
      text: {
        five: "Turn off the hybrid clock while n1’s clock is fast. Whose notes disappear?",
        student:
          "Turn off the hybrid clock while n1’s clock is ahead, and watch newer writes lose to older ones.",
      },
    },
  ],
};
