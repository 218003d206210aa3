import { SECOND, workloadTraffic, writeThenRead, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Your friends keep your books, and a rule tells you who has each one. When a friend comes or goes, some books have to move.",
    student:
      "Each key lives on one node, and clients hash the key to find it. [Consistent hashing](term:consistent-hashing) moves only a few keys when a node joins or leaves.",
  },
  mainSetting: { parameter: "placement" },
  traffic: workloadTraffic,
  requests: writeThenRead("k1"),
  window: 4 * SECOND,
  stuckAfter: 2 * SECOND,
  metrics: [
    { type: "gauge", metric: "moved", label: "keys last moved" },
    { type: "gauge", metric: "fullest", label: "max load ÷ mean" },
  ],
  explanations: [
    {
      down: "membership",
      text: {
        five: "The friend with the guest list is asleep, so nobody can come or go. You can still work out who has each book.",
        student:
          "Clients compute each key’s owner themselves, so requests don’t go through m1. Without that membership service, no node can join or leave.",
      },
    },
    {
      down: "node",
      text: {
        five: "Each book is at just one friend’s house. If that friend is asleep, you have to wait for it.",
        student:
          "Keys aren’t replicated here, so a crashed node’s keys are unavailable until it restarts. A crash doesn’t remove the node from the [membership view](term:membership-view).",
      },
    },
    {
      fault: "network",
      text: {
        five: "You have to reach the one friend who has your book. Books can’t move along a cut line, either.",
        student:
          "A client must reach the one node that owns the key. A cut can also stall a [handoff](term:handoff), and the next membership change waits for that to finish.",
      },
    },
    {
      settings: { placement: "mod" },
      text: {
        five: "You find each book with a counting rhyme. With one more friend, the rhymes end somewhere else, so most books move.",
        student:
          "With [mod N](term:mod-n), a key’s owner is its hash modulo the number of nodes. Changing N changes the owner of most keys.",
      },
    },
    {
      settings: { placement: "ring" },
      text: {
        five: "Your friends sit at a round table. A new friend takes only the books next to their seats, and the rest stay put.",
        student:
          "A key belongs to the first node clockwise on the [hash ring](term:hash-ring). A new node takes over only the arcs that end at its positions.",
      },
    },
    {
      text: {
        five: "This rule gives a new friend a fair pile of books and tries to leave the others where they are.",
        student:
          "Like the ring, this placement aims to give a new node its fair share, about 1/(N + 1) of the keys, and leave the rest in place.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash",
      text: {
        five: "Click s1 to put that friend to sleep. Can you still get every book?",
        student: "Click s1 to crash it. What happens when a client needs one of its keys?",
      },
    },
    {
      done: "set placement mod",
      text: {
        five: "Use “Heal all,” then switch to Mod N. How many books move when a friend comes or goes?",
        student:
          "Use “Heal all,” then switch to Mod N. How many keys move each time a node joins or leaves?",
      },
    },
    {
      done: "set virtual 1",
      text: {
        five: "Go back to Hash ring. Under “More tools,” set “Virtual nodes” to 1. Are the piles still fair?",
        student:
          "Go back to Hash ring and set “Virtual nodes” to 1 under “More tools.” How uneven does the load get?",
      },
    },
  ],
};
