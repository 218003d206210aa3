/** The words of causal broadcast, in English. */
import type { Term } from "#sdk";

const TOPIC = "Time and order";

export const terms: readonly Term[] = [
  {
    id: "causal-broadcast",
    term: "causal broadcast",
    also: ["CBCAST"],
    about: TOPIC,
    eli5: "Everybody gets every card, and nobody sees an answer before its question.",
    expert:
      "A broadcast in which every member delivers m before m′ if the sending of m happened before the sending of m′. Concurrent messages may be delivered in different orders.",
    related: ["causal-delivery", "hold-back-queue", "total-order-broadcast", "vector-clock"],
  },
  {
    id: "hold-back-queue",
    term: "hold-back queue",
    also: ["delay queue"],
    about: TOPIC,
    eli5: "A drawer for cards that have come too early.",
    expert:
      "Where a message waits between being received from the network and being delivered to the application, until the messages that must come before it are delivered.",
    related: ["causal-broadcast"],
  },
  {
    id: "stable-message",
    term: "stable message",
    about: TOPIC,
    eli5: "A card that all the friends have. Nobody needs to keep a spare copy.",
    expert:
      "A message that every member is known to have. Until then members keep it, so that they can send it again if its sender fails.",
    related: ["causal-broadcast"],
  },
];
