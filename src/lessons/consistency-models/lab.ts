import { SECOND, workloadTraffic, writeThenRead, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Some villages each have a bulletin board that says when the party is. Bike riders carry the news between them, and that takes time.",
    student:
      "The replicas each serve one client. The [consistency model](term:consistency-model) decides which values a read can return, and stronger models make clients wait longer.",
  },
  mainSetting: { parameter: "store" },
  traffic: workloadTraffic,
  requests: writeThenRead("x"),
  window: 3 * SECOND,
  stuckAfter: 1 * SECOND,
  metrics: [
    { type: "count", events: ["stale"], label: "stale reads", bad: true },
    { type: "latency" },
  ],
  explanations: [
    {
      settings: { store: "strong", "ordered-reads": "on" },
      text: {
        five: "Every question and every change has to go through village n1. A village that can’t reach n1 has to wait.",
        student:
          "Every read and write gets its place in one order from n1, the [sequencer](term:sequencer). A client is served only if its own replica is up and can reach n1.",
      },
    },
    {
      settings: { store: "strong" },
      text: {
        five: "Changes have to go through village n1, but each village reads from its own board, even if that board is behind.",
        student:
          "Writes need n1, the [sequencer](term:sequencer), but each replica answers reads from its own copy. A replica that can’t reach n1 blocks writes and can return stale data.",
      },
    },
    {
      settings: { store: "sequential" },
      text: {
        five: "Changes have to go through village n1, but each village reads from its own board, even if that board is behind.",
        student:
          "Writes need n1, the [sequencer](term:sequencer), but each replica answers reads from its own copy. A replica that can’t reach n1 blocks writes and can return stale data.",
      },
    },
    {
      settings: { store: "causal", "causal-delivery": "on" },
      text: {
        five: "Each village uses its own board without waiting. If an answer arrives before its question, the village holds it back.",
        student:
          "Each replica answers from its own copy, so a client needs only that replica. For [causal consistency](term:causal-consistency), a remote write waits until the writes it depends on arrive.",
      },
    },
    {
      settings: { store: "eventual", "anti-entropy": "on" },
      text: {
        five: "Each village uses its own board without waiting. Now and then, the villages compare boards to catch up.",
        student:
          "Each replica answers from its own copy, so a client needs only that replica. Replicas compare copies periodically and converge once they can reach each other and writes stop.",
      },
    },
    {
      text: {
        five: "Each village uses its own board and pins up news as it comes. The boards can say different things.",
        student:
          "Each replica answers from its own copy and applies remote writes as they arrive. A client needs only its own replica, but reads can be stale or out of order.",
      },
    },
  ],
  suggestions: [
    {
      done: "partition",
      text: {
        five: "Draw a line around n3 and c3. Does c3 still get answers?",
        student: "Draw a line that separates n3 and c3 from the rest. Is c3 still served?",
      },
    },
    {
      done: "crash n1",
      text: {
        five: "Use “Heal all,” then click n1 to put that village to sleep. Who still gets answers?",
        student:
          "Use “Heal all,” then crash n1. Do the other two replicas keep serving their clients?",
      },
    },
    {
      done: "set store eventual",
      text: {
        five: "Switch to Eventual and try it all again. Who hears old news?",
        student:
          "Switch to Eventual and repeat both faults. What happens to latency and stale reads?",
      },
    },
  ],
};
