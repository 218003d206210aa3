import { SECOND, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Campers check who’s still awake, using phones made of cups and string. Each one calls just one friend at a time and passes along any news about the others.",
    student:
      "The players’ computers run SWIM. Each pings one other member per [protocol period](term:protocol-period), and news about failures rides along. Normally, a suspect can object by raising its incarnation number, which starts at #0. A player who’s declared failed pays $20 to rejoin.",
  },
  picture: "group",
  mainSetting: { rule: "indirect-probe" },
  window: 5 * SECOND,
  metrics: [
    { type: "count", events: ["suspects"], label: "new suspicions" },
    { type: "count", events: ["asks-others"], label: "indirect probes" },
  ],
  explanations: [
    {
      settings: { suspicion: "off" },
      text: {
        five: "These friends don’t use question marks. If nobody can reach you on the first try, you’re crossed off the list.",
        student:
          "With suspicion off, one failed probe is enough to declare a member failed. A member that’s only slow gets no chance to object first.",
        expert:
          "This is basic SWIM (§3). A failed probe is confirmed immediately, and Confirm overrides every incarnation, so one late ack removes a live member.",
      },
    },
    {
      settings: { incarnation: "off" },
      text: {
        five: "These friends don’t number their news. Once you have a question mark, no one believes you when you say, “I’m awake!”",
        student:
          "Without [incarnation numbers](term:incarnation-number), a suspect can’t show that its “alive” is newer than the suspicion, so it has no way to refute it.",
        expert:
          "Alive overrides Suspect only with a higher incarnation number. Without one, every suspicion runs to its timeout and is confirmed.",
      },
    },
    {
      fault: "crash",
      text: {
        five: "A friend who doesn’t answer gets a question mark, and the news spreads. If nobody hears from that friend for a long time, everyone crosses them off.",
        student:
          "A member that fails a probe becomes a [suspect](term:suspicion), and the news spreads by gossip. Unless it refutes the suspicion in time, it’s declared failed.",
        expert:
          "Detection takes a period or two, and dissemination takes O(log n) periods. Most of the delay is the suspicion timeout, which is λ⌈log₂(n + 1)⌉ periods.",
      },
    },
    {
      settings: { "indirect-probe": "on" },
      fault: "network",
      text: {
        five: "If a friend doesn’t answer, you ask others to try. You only worry when they can’t bring back an answer either.",
        student:
          "After an unanswered ping, a member asks others to ping for it. This [indirect probe](term:indirect-probe) can route around a cut link, but not across a partition.",
        expert:
          "A probe fails only if all k + 1 paths do. SWIM has no quorum, so in a long partition, each side declares the other failed.",
      },
    },
    {
      fault: "network",
      text: {
        five: "Nobody asks for help with a call. One broken string is enough to give a friend a question mark.",
        student:
          "Without indirect probes, one unanswered ping makes a member a suspect. A single cut link can cast suspicion on a healthy member again and again.",
        expert:
          "With k = 0, a probe has only one path. The two ends of a cut link keep suspecting each other and refuting through other members, so both flap.",
      },
    },
    {
      text: {
        five: "Everyone makes one call at a time, however big the group gets. Sooner or later, every friend gets a call.",
        student:
          "Each member starts one probe per period, however large the group is. Updates piggyback on pings and acks, so spreading them takes no extra messages.",
        expert:
          "The expected load is one ping and one ack per member per period. Each member piggybacks an update at most 3⌈log₂(n + 1)⌉ times, least-sent updates first.",
      },
    },
  ],
  suggestions: [
    {
      done: "cut",
      text: {
        five: "Snip the string between two friends. What happens when one calls the other?",
        student: "Cut a link and wait for one end to ping the other. How does it get an answer?",
      },
    },
    {
      done: "rule indirect-probe off",
      text: {
        five: "Turn off “ask for help” with the string still snipped. Who gets a question mark?",
        student: "Turn off “indirect probe” with the link still cut. Who gets suspected?",
      },
    },
    {
      done: "crash",
      text: {
        five: "Click a friend to send them to bed. Watch the news spread.",
        student:
          "Crash a member and watch the suspicion spread. How long until it’s declared failed?",
      },
    },
    {
      done: "partition",
      text: {
        five: "Draw a line through the middle of the group. What does each side think happened?",
        student:
          "Draw a line that splits the group in half. What does each side conclude about the other?",
      },
    },
  ],
};
