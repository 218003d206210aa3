import { SECOND, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Some animal friends need a captain, and they want the tallest one who’s awake. Can they all agree on who that is?",
    student:
      "Maya’s bank needs exactly one [leader](term:leader) to pay her rent, and its nodes pick the one with the highest ID. The bully algorithm contacts every higher node directly, while the ring algorithm passes candidates around a circle.",
  },
  picture: "either-algorithm",
  mainSetting: { parameter: "algorithm" },
  window: 4 * SECOND,
  metrics: [
    { type: "count", events: ["called"], label: "elections started" },
    { type: "gauge", metric: "leaders", label: "acting leaders" },
  ],
  alarms: [
    {
      metric: "leaders",
      atLeast: 2,
      outcome: "failing",
      headline: {
        five: "There’s more than one captain!",
        student: "Split brain: more than one leader",
      },
    },
  ],
  explanations: [
    {
      settings: { algorithm: "ring" },
      text: {
        five: "A friend who wakes up sends a card around the circle to pick a captain. If anyone is asleep or can’t pass it along, it never makes it back.",
        student:
          "The ring has no heartbeats, so a crash goes unnoticed. A node starts an election when it restarts, and a candidate wins only if its message makes it through every node and link.",
        expert:
          "Chang–Roberts assumes that nodes and links don’t fail. A gap costs liveness but not safety, because no ID can complete a lap.",
      },
    },
    {
      fault: "network",
      text: {
        five: "A friend who can’t hear anyone taller says, “I’m the captain!” With a wall in between, each side gets its own captain.",
        student:
          "A node that gets no response from any higher node declares itself the leader. It doesn’t need a majority, so each side of a [partition](term:partition) elects its own. That’s split brain. The algorithm guarantees only one leader per side.",
        expert:
          "A partition breaks the synchronous model, so a timeout no longer proves a crash. The algorithm guarantees one leader per connected group; one leader overall would take a majority.",
      },
    },
    {
      fault: "crash",
      text: {
        five: "If the captain goes quiet, you ask everyone taller, “Are you there?” If nobody answers, you’re the captain.",
        student:
          "A node that stops hearing the leader contacts every higher node and takes over if none responds. When a higher node comes back, it takes the job back.",
        expert:
          "After the leader crashes, an election takes n − 1 messages if the second-highest node notices first, and O(n²) if the lowest does.",
      },
    },
    {
      text: {
        five: "The captain keeps calling, “I’m still here!” Nobody else tries to be captain unless the calls stop or someone taller shows up.",
        student:
          "The leader sends [heartbeats](term:heartbeat) to the other nodes. An election starts when a node stops hearing them or when a node restarts.",
        expert:
          "A follower waits about 3 s for a heartbeat, and a candidate waits 0.4 s for an OK. Safety depends on every round trip being shorter than that 0.4 s.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash n6",
      text: {
        five: "Click Captain Camel to start a nap. Who takes over?",
        student: "Click the leader, P6, to crash it. Who takes over?",
      },
    },
    {
      done: "restart",
      text: {
        five: "Click again to wake Camel up. Who’s captain now?",
        student:
          "Click P6 again to restart it. What happens to the healthy leader that replaced it?",
      },
    },
    {
      done: "partition",
      text: {
        five: "Draw a wall through the middle. How many captains are there?",
        student: "Draw a line that splits the nodes into two groups. How many leaders are there?",
      },
    },
    {
      done: "set algorithm ring",
      text: {
        five: "Pick “Pass a card,” let two friends nap, and wake one up. Can a card still go all the way around?",
        student:
          "Switch to the ring, crash two nodes, and restart one of them. Can its election finish?",
      },
    },
  ],
};
